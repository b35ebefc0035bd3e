import { withEffects } from '../effects/with-effects.ts';
import type { Experiment } from '../experiments/experiment.ts';
import { explainRun } from '../explain/explain-run.ts';
import type { RunResult } from '../run/result.ts';
import { type RunOptions, runExperiment } from '../run/run-experiment.ts';
import { learningCluster } from '../secrets/learning-cluster.ts';
import { SecretValues } from '../secrets/secret-values.ts';

export interface PlayedOptions extends RunOptions {
  /** For a caller that knows more values, such as those in the files that commands apply. */
  readonly secrets?: SecretValues;
}

/**
 * Runs an experiment on a healthy cluster, and explains what the run has recorded. Neither the result nor the progress
 * has the value of a Secret.
 */
export async function playExperiment(experiment: Experiment, options: PlayedOptions): Promise<RunResult> {
  const { secrets = new SecretValues(), onWait } = options;
  secrets.learn(experiment.steps);
  const played = await runExperiment(experiment, {
    ...options,
    cluster: learningCluster(options.cluster, secrets),
    onStep: (step) => options.onStep(secrets.hideInStep(step)),
    ...(onWait && { onWait: (what, waitedMs) => onWait(secrets.hideInDescription(what), waitedMs) }),
  });
  return secrets.hideInRun(withEffects({ ...played, result: explainRun(played) }));
}
