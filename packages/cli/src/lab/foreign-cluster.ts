import { readConnection } from '@wherry/client';
import { nodeMachine } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { allSteps, type Experiment, type Faults, type LabCluster, withoutFaults } from '@wherry/lab';
import type { Context } from '../context/context.ts';
import { runWherry } from './sites/lab-cluster.ts';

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

const NOT_OWN = 'Only daemons that "wherry up" started can be broken: this is another cluster';

const unsupported = (): never => {
  throw new Failure(NOT_OWN);
};

export const noFaults: Faults = withoutFaults(NOT_OWN);

/** Any Kubernetes cluster, reached through its API only. It supports no faults and provides no logs. */
export function foreignCluster(context: Context, kubeconfig: string, folder: string): LabCluster {
  // Read once, because the user may choose another context during the run.
  const connection = readConnection(kubeconfig);
  return {
    name: kubeconfig,
    folder,
    members: async () => [],
    kill: unsupported,
    readdress: unsupported,
    pause: unsupported,
    resume: unsupported,
    start: unsupported,
    killNode: unsupported,
    startNode: unsupported,
    plug: unsupported,
    command: (words) => runWherry(context, [`--kubeconfig=${kubeconfig}`, ...words], {}),
    readSource: (source, recursive) => nodeMachine.readSource(source, recursive, context.environment),
    connection: async () => connection,
    logs: async () => [],
  };
}

/** @throws Failure for an experiment that needs more than the Kubernetes API */
export function requireWorksAnywhere(name: string, experiment: Experiment): void {
  if (!worksAnywhere(experiment)) {
    throw new Failure(
      `"${name}" breaks daemons or looks into them, which works with clusters that "wherry up" made only`,
    );
  }
}
