import type { FailureMode } from '@wherry/daemon';
import type { Experiment, RunResult } from '@wherry/lab';
import { changeFailures } from '@wherry/presets';
import { nodeFiles, simulate } from '@wherry/simulation/cli';
import { whyNotSimulated } from '@wherry/simulation/lab';

export const canBeSimulated = (experiment: Experiment): boolean => whyNotSimulated(experiment) === undefined;

/** As `wherry lab run --simulate`, in this process, which saves a second for each run. */
export function playSimulated(experiment: Experiment, mode: FailureMode, seed: number): Promise<RunResult> {
  const { failures, mitigations } = changeFailures(experiment.cluster, { failures: mode });
  const changed = { ...experiment, cluster: { ...experiment.cluster, failures, mitigations } };
  return simulate(changed, {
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
