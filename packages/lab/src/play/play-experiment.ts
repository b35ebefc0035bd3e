import { withEffects } from '../effects/with-effects.ts';
import type { Experiment } from '../experiments/experiment.ts';
import { explainRun } from '../explain/explain-run.ts';
import type { RunResult } from '../run/result.ts';
import { type RunOptions, runExperiment } from '../run/run-experiment.ts';

/** Runs an experiment on a healthy cluster, and explains what the run has recorded. */
export async function playExperiment(experiment: Experiment, options: RunOptions): Promise<RunResult> {
  const played = await runExperiment(experiment, options);
  return withEffects({ ...played, result: explainRun(played) });
}
