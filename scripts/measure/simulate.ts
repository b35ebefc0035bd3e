import type { Experiment, RunResult } from '@wherry/lab';
import { nodeFiles, simulate } from '@wherry/simulation/cli';
import { whyNotSimulated } from '@wherry/simulation/lab';

export const canBeSimulated = (experiment: Experiment): boolean => whyNotSimulated(experiment) === undefined;

/** As `wherry lab run --simulate`, in this process, which saves a second for each run. */
export function playSimulated(experiment: Experiment, seed: number): Promise<RunResult> {
  return simulate(experiment, {
    seed,
    profile: 'upstream',
    command: `wherry lab run ${experiment.name} --simulate --seed ${seed}`,
    node: process.version,
    signal: new AbortController().signal,
    onStep: () => undefined,
    nextTurn: setImmediate,
    files: nodeFiles,
  });
}
