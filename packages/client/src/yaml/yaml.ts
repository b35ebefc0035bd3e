// The reader for all YAML and JSON files and request bodies. js-yaml parses; the values match sigs.k8s.io/yaml.
import { type Event, parseEvents, YAMLException } from 'js-yaml';
import { toYaml12 } from './dialect.ts';
import { decodeText, type Source } from './encoding.ts';
import { DocumentValue, YAML_DEPTH_MAX } from './values.ts';

/** The first line of upstream's error for duplicate keys. One line per key follows. */
export const YAML_STRICT_ERRORS = 'yaml: unmarshal errors:\n';

/** Invalid YAML. The message is complete and has upstream's form. */
export class YamlError extends Error {
  override readonly name = 'YamlError';
}

export interface YamlDocument {
  /** A JSON value; null for an empty document. The last of duplicate keys wins. */
  readonly value: unknown;
  /** The strict-mode error for duplicate keys; undefined when there are none. */
  readonly repeatedKeys: string | undefined;
}

/**
 * The first document of a text, as upstream reads request bodies, kubeconfigs and configuration files.
 * @param firstLine number of the text's first line in its file, for messages
 * @throws YamlError
 */
export function readYaml(source: Source, firstLine = 1): YamlDocument {
  let input = '';
  try {
    input = decodeText(source, 'refused');
    const { text, events } = parseYaml(input);
    const { value, repeatedKeys } = new DocumentValue(text, events);
    const lines = repeatedKeys.map(
      ({ key, position }) => `  line ${firstLine + lineBreaksBefore(text, position)}: key ${key} already set in map`,
    );
    return { value, repeatedKeys: lines.length === 0 ? undefined : YAML_STRICT_ERRORS + lines.join('\n') };
  } catch (cause) {
    if (!(cause instanceof YAMLException)) {
      throw new YamlError(`yaml: ${yamlProblem(cause)}`, { cause });
    }
    const line = cause.mark === undefined ? '' : `line ${firstLine + cause.mark.line}: `;
    throw new YamlError(`yaml: ${line}${cause.reason}${noBreakSpaceHint(input, firstLine)}`, { cause });
  }
}

/**
 * Parses into events. Their offsets refer to the returned text, which may be rewritten but keeps the input's line
 * numbers.
 */
export function parseYaml(input: string): { readonly text: string; readonly events: readonly Event[] } {
  const parsed = (text: string) => ({ text, events: parseEvents(text, { maxDepth: YAML_DEPTH_MAX }) });
  try {
    return parsed(input);
  } catch (error) {
    if (!(error instanceof YAMLException)) {
      throw error;
    }
    return parsed(toYaml12(input));
  }
}

/**
 * A text from a web page may have them where YAML needs a space, and looks right in an editor. They are valid inside a text,
 * so this is only for a file that has been refused.
 * @returns the end of a message, or nothing
 */
export function noBreakSpaceHint(text: string, firstLine = 1): string {
  const position = text.search(/^[ -]*(?:[^\s#]+:)? *\u00a0/m);
  return position === -1
    ? ''
    : `; line ${firstLine + lineBreaksBefore(text, position)} has a no-break space (U+00A0) where YAML needs a space`;
}

export function lineBreaksBefore(text: string, position: number): number {
  let count = 0;
  for (let at = text.indexOf('\n'); at !== -1 && at < position; at = text.indexOf('\n', at + 1)) {
    count++;
  }
  return count;
}

/** The message of a parse error. */
export function yamlProblem(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
