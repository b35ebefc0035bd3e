// Mistakes in manifests. kubectl names no line for some of them, and passes over others in silence.
import { readDocuments, readYaml } from '@wherry/client';
import { isObject } from '@wherry/formats';

/** A document with one of these is meant as an object. A patch or a program's configuration has neither. */
const TYPE_KEYS = ['apiVersion', 'kind'];
export const MISSING_SEPARATOR = 'A line "---" is missing before this object, so the one above is lost.';

interface Problem {
  readonly line: number;
  readonly text: string;
}

/** @throws YamlError if the text is no YAML */
export function manifestProblems(text: string): readonly Problem[] {
  readDocuments(text);
  return documentsOf(text).flatMap(documentProblems);
}

interface Document {
  readonly firstLine: number;
  readonly lines: string[];
}

export function documentsOf(text: string): readonly Document[] {
  const documents: Document[] = [{ firstLine: 1, lines: [] }];
  for (const [index, line] of text.split(/\r?\n/).entries()) {
    if (/^---(\s|#|$)/.test(line)) {
      documents.push({ firstLine: index + 1, lines: [line.slice(3)] });
    } else {
      documents.at(-1)?.lines.push(line);
    }
  }
  return documents;
}

function documentProblems({ firstLine, lines }: Document): readonly Problem[] {
  const { value, repeatedKeys = '' } = readYaml(lines.join('\n'), firstLine);
  const repeats = [...repeatedKeys.matchAll(/line (\d+): key "?(.*?)"? already set/g)].map(([, line, key = '']) => ({
    line: Number(line),
    key,
  }));
  const isOnTop = (line: number) => /^\S/.test(lines[line - firstLine] ?? '');
  const nextObject = repeats.find(({ line, key }) => TYPE_KEYS.includes(key) && isOnTop(line));
  if (nextObject !== undefined) {
    return [{ line: nextObject.line, text: MISSING_SEPARATOR }];
  }

  const twice = repeats.map(({ line, key }) => ({ line, text: `"${key}" is given twice, and only this one counts.` }));
  const missing = TYPE_KEYS.filter((key) => isObject(value) && !(key in value));
  if (missing.length !== 1) {
    return twice;
  }
  const line = firstLine + lines.findIndex((each) => /^\s*[^\s#]/.test(each));
  return [{ line, text: `This object has no "${missing[0]}".` }, ...twice];
}
