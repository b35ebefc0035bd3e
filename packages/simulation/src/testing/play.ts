import { systemClock } from '@wherry/daemon';
import { type Experiment, type RunResult, readExperiment } from '@wherry/lab';
import { textFiles } from '../commands/text-files.ts';
import { simulate } from '../lab/simulate.ts';

/** Simulates an experiment file with the seed 1. */
export function play(
  file: string,
  values: Readonly<Record<string, string>> = {},
  files: Readonly<Record<string, string>> = {},
): Promise<RunResult> {
  return playRead(readExperiment('test', file, true, values), files);
}

export function playRead(
  experiment: Experiment,
  files: Readonly<Record<string, string>>,
  seed = 1,
): Promise<RunResult> {
  const { signal } = new AbortController();
  const options = { seed, profile: 'upstream', command: '', node: '', signal, onStep() {} } as const;
  const nextTurn = (fn: () => void) => systemClock.setTimer(0, fn);
  return simulate(experiment, { ...options, nextTurn, files: textFiles(files) });
}
