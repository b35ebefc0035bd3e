import type { Experiment } from '@wherry/lab';
import { replaceFlags } from '@wherry/presets';

type Step = Experiment['steps'][number];

/**
 * An experiment that can run on any cluster sets the API server's flags in its first step, and resets them in its last.
 * Both restart the server. A lesson has a cluster of its own, which starts with the flags, so it shows only its own outage.
 */
export function withFlagsAtStart(experiment: Experiment): Experiment {
  const { cluster, steps } = experiment;
  const flags = serverFlags(steps[0]);
  if (flags.length === 0 || serverFlags(steps.at(-1)).length === 0) {
    return experiment;
  }

  const kubeApiserverArg = replaceFlags(cluster.kubeApiserverArg ?? [], flags);
  return { ...experiment, cluster: { ...cluster, kubeApiserverArg }, steps: steps.slice(1, -1) };
}

/** Empty unless the step does nothing but change them. */
function serverFlags(step: Step | undefined): readonly string[] {
  if (step?.kind !== 'run' || !/^up( --kube-apiserver-arg \S+)+$/.test(step.command)) {
    return [];
  }
  return step.command.split(' --kube-apiserver-arg ').slice(1);
}
