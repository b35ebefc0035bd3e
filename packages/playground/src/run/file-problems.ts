// The mistakes that the editor marks. kubectl names no line for some of them, and passes over others in silence.
import { readDocuments, readYaml, YamlError } from '@wherry/client';
import { isObject } from '@wherry/formats';
import { BadExperiment, readExperiment } from '@wherry/lab';
import { isExperiment } from '../files/file-names.ts';
import type { FileProblem } from '../protocol/calls.ts';

const PROBLEMS_MAX = 20;
/** A document with one of these is meant as an object. A patch or a program's configuration has neither. */
const TYPE_KEYS = ['apiVersion', 'kind'];

export function fileProblems(name: string, text: string): readonly FileProblem[] {
  if (!/\.ya?ml$/i.test(name)) return [];
  try {
    if (isExperiment(text)) {
      readExperiment('file', text, true);
      return [];
    }
    readDocuments(text);
    return documentsOf(text).flatMap(documentProblems).slice(0, PROBLEMS_MAX);
  } catch (error) {
    if (!(error instanceof YamlError || error instanceof BadExperiment)) throw error;
    const [, line = '1', problem = error.message] = /line (\d+): (.*)/s.exec(error.message) ?? [];
    return [{ line: Number(line), text: problem }];
  }
}

interface Document {
  readonly firstLine: number;
  readonly lines: string[];
}

function documentsOf(text: string): readonly Document[] {
  const documents: Document[] = [{ firstLine: 1, lines: [] }];
  for (const [index, line] of text.split(/\r?\n/).entries()) {
    if (/^---(\s|#|$)/.test(line)) documents.push({ firstLine: index + 1, lines: [line.slice(3)] });
    else documents.at(-1)?.lines.push(line);
  }
  return documents;
}

function documentProblems({ firstLine, lines }: Document): readonly FileProblem[] {
  const { value, repeatedKeys = '' } = readYaml(lines.join('\n'), firstLine);
  const repeats = [...repeatedKeys.matchAll(/line (\d+): key "?(.*?)"? already set/g)].map(([, line, key = '']) => ({
    line: Number(line),
    key,
  }));
  const isOnTop = (line: number) => /^\S/.test(lines[line - firstLine] ?? '');
  const nextObject = repeats.find(({ line, key }) => TYPE_KEYS.includes(key) && isOnTop(line));
  if (nextObject !== undefined) {
    return [{ line: nextObject.line, text: 'A line "---" is missing before this object, so the one above is lost.' }];
  }

  const twice = repeats.map(({ line, key }) => ({ line, text: `"${key}" is given twice, and only this one counts.` }));
  const missing = TYPE_KEYS.filter((key) => isObject(value) && !(key in value));
  if (missing.length !== 1) return twice;
  const line = firstLine + lines.findIndex((each) => /^\s*[^\s#]/.test(each));
  return [{ line, text: `This object has no "${missing[0]}".` }, ...twice];
}
