// The mistakes that the editor marks.
import { YamlError } from '@wherry/client';
import { BadExperiment, readExperiment } from '@wherry/lab';
import { manifestProblems } from '../course/manifest-problems.ts';
import { isExperiment } from '../files/file-names.ts';
import type { FileProblem } from '../protocol/calls.ts';

const PROBLEMS_MAX = 20;

export function fileProblems(name: string, text: string): readonly FileProblem[] {
  if (!/\.ya?ml$/i.test(name)) return [];
  try {
    if (isExperiment(text)) {
      readExperiment('file', text, true);
      return [];
    }
    return manifestProblems(text).slice(0, PROBLEMS_MAX);
  } catch (error) {
    if (!(error instanceof YamlError || error instanceof BadExperiment)) throw error;
    const [, line = '1', problem = error.message] = /line (\d+): (.*)/s.exec(error.message) ?? [];
    return [{ line: Number(line), text: problem }];
  }
}
