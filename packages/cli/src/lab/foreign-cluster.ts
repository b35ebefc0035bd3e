import { readConnection } from '@wherry/client';
import { Failure } from '@wherry/kubectl/failure';
import { allSteps, type Cluster, type Experiment } from '@wherry/lab';
import { apiCluster } from '../connection/api-cluster.ts';
import type { Context } from '../context/context.ts';

/** Commands that work only on a cluster managed by wherry. */
const WHERRY_ONLY = /^(store|daemon|node|pki|up|down)\b/;

/** Whether an experiment needs only the Kubernetes API. */
export const worksAnywhere = ({ steps }: Experiment): boolean =>
  allSteps(steps).every((step) => {
    if (step.kind === 'run') return !WHERRY_ONLY.test(step.command);
    if (step.kind !== 'until' && step.kind !== 'assert') return step.kind !== 'fault';
    const { condition } = step;
    return 'run' in condition
      ? !WHERRY_ONLY.test(condition.run)
      : !('daemon' in condition || 'leader' in condition || 'event' in condition);
  });

/** Any Kubernetes cluster, reached through its API only. */
export function foreignCluster(context: Context, kubeconfig: string, folder: string): Cluster {
  // Read once, because the user may choose another context during the run.
  const connection = readConnection(kubeconfig);
  return apiCluster(context, { name: kubeconfig, folder, kubeconfig, connection: () => connection });
}

/** @throws Failure for an experiment that needs more than the Kubernetes API */
export function requireWorksAnywhere(name: string, experiment: Experiment): void {
  if (!worksAnywhere(experiment)) {
    throw new Failure(
      `"${name}" breaks daemons or looks into them, which works with clusters that "wherry up" made only`,
    );
  }
}
