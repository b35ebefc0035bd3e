import { tmpdir } from 'node:os';
import { Failure } from '@wherry/kubectl/failure';
import type { Experiment, Faults, LabCluster } from '@wherry/lab';
import type { Context } from '../context.ts';
import { connectionOf, runWherry } from './lab-cluster.ts';

/** Commands about what a cluster of ours consists of. */
const OWN = /^(store|daemon|node|pki|up|down)\b/;

/** Whether an experiment asks for nothing but what any Kubernetes has an API for. */
export const worksAnywhere = ({ steps }: Experiment): boolean =>
  steps.every((step) => {
    if (step.kind === 'run') return !OWN.test(step.command);
    if (step.kind !== 'until' && step.kind !== 'holds') return step.kind !== 'fault';
    const { condition } = step;
    return 'run' in condition
      ? !OWN.test(condition.run)
      : !('daemon' in condition || 'leader' in condition || 'event' in condition);
  });

const refuse = (): never => {
  throw new Failure('Only daemons that "wherry up" started can be broken: this is another cluster');
};

export const noFaults: Faults = { begin: refuse, end: async () => undefined };

/** Any other Kubernetes, known by its API alone: nothing of it can be broken, and nobody there tells what he decided. */
export function foreignCluster(context: Context, kubeconfig: string): LabCluster {
  return {
    name: kubeconfig,
    folder: tmpdir(),
    members: async () => [],
    kill: refuse,
    readdress: refuse,
    pause: refuse,
    resume: refuse,
    start: refuse,
    killNode: refuse,
    startNode: refuse,
    plug: refuse,
    inject: refuse,
    withdraw: refuse,
    command: (words) => runWherry(context, words, { KUBECONFIG: kubeconfig }),
    connection: async () => connectionOf(kubeconfig),
    logs: async () => [],
  };
}
