// Splits a file into documents.
// Upstream: k8s.io/apimachinery/pkg/util/yaml/decoder.go, YAMLOrJSONDecoder.
import { parseJson } from '@wherry/formats';
import { decodeText, type Source } from './encoding.ts';
import { lineBreaksBefore, readYaml, type YamlDocument, YamlError } from './yaml.ts';

/**
 * The values of a manifest file: a stream of JSON objects, or YAML documents between `---` lines. Empty documents are
 * skipped.
 * @throws YamlError
 */
export function readDocuments(source: Source): readonly unknown[] {
  const text = decodeText(source);
  const { values, end } = leadingJsonObjects(text);
  const firstLine = 1 + lineBreaksBefore(text, end);
  // One JSON object may be the first document of a YAML file. Two or more are a JSON stream.
  if (values.length > 1 && text.slice(end).trim() !== '') {
    throw new YamlError(`json: line ${firstLine}: what follows object ${values.length} is not a JSON object`);
  }
  const documents = yamlDocuments(text.slice(end), firstLine);
  return [...values, ...documents.map(({ value }) => value).filter((value) => value !== null)];
}

function yamlDocuments(text: string, firstLine: number): readonly YamlDocument[] {
  const documents: YamlDocument[] = [];
  let lines: string[] = [];
  let line = firstLine;
  const endDocument = (): void => {
    if (lines.length > 0) {
      documents.push(readYaml(`${lines.join('\n')}\n`, line - lines.length));
    }
    lines = [];
  };
  for (const current of text === '' ? [] : text.replace(/\r?\n$/, '').split(/\r?\n/)) {
    const isMarker = /^(?:---|\.\.\.)(?:\s|#|$)/.test(current);
    // kubectl rejects directives, and content on a marker's line. Both are unambiguous YAML, so they are accepted here.
    const followsDirectives = isMarker && lines.find((before) => !/^\s*(?:#|$)/.test(before))?.startsWith('%') === true;
    if (followsDirectives && !lines.some((before) => before.startsWith('---'))) {
      lines.push(current);
    } else {
      if (isMarker) {
        endDocument();
      }
      if (!isMarker || !/^...\s*(?:#|$)/.test(current)) {
        lines.push(current);
      }
    }
    line++;
  }
  endDocument();
  return documents;
}

/** The JSON objects at the start of a text, and where the last one ends. */
function leadingJsonObjects(text: string): { readonly values: readonly unknown[]; readonly end: number } {
  const values: unknown[] = [];
  for (let end = 0; ;) {
    const next = jsonObjectEnd(text, end);
    if (next === undefined) {
      return { values, end };
    }
    try {
      values.push(parseJson(text.slice(end, next)));
    } catch (error) {
      // The text may still be a YAML flow mapping.
      if (error instanceof SyntaxError) {
        return { values, end };
      }
      throw error;
    }
    end = next;
  }
}

/** The end of the object that starts at `start`, after whitespace; undefined if there is none or it is not closed. */
function jsonObjectEnd(text: string, start: number): number | undefined {
  let depth = 0;
  let inString = false;
  for (let at = start; at < text.length; at++) {
    const character = text[at];
    if (inString) {
      if (character === '\\') {
        at++;
      } else if (character === '"') {
        inString = false;
      }
    } else if (character === '{') {
      depth++;
    } else if (depth === 0) {
      if (!/\s/.test(character ?? '')) {
        return undefined;
      }
    } else if (character === '"') {
      inString = true;
    } else if (character === '}' && --depth === 0) {
      return at + 1;
    }
  }
  return undefined;
}
