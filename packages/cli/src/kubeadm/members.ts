// The programs of kubeadm's machines under the names that they have on every other kind of cluster.
import { withoutUndefined } from '@wherry/formats';
import type { DaemonState } from '@wherry/lab';
import type { MachineState } from './installation.ts';
import { isUnit, type MachineProgram, type MachineStatus, nodePrograms, type ProgramStatus } from './observe.ts';

export interface ProgramMember extends DaemonState {
  readonly program: MachineProgram;
  readonly machine: string;
}

export const BALANCER = 'balancer';

export const memberState = (state: MachineState): DaemonState['state'] =>
  state === 'running' || state === 'paused' ? state : 'gone';

/** @param machines the control planes first, so that `store-2` is on `control-plane-2` */
export function membersOf(machines: readonly MachineStatus[]): readonly ProgramMember[] {
  const members = machines.flatMap((machine, index) =>
    machine.programs.map((program) => memberOf(machine, program, index + 1)),
  );
  return members.toSorted((a, b) => order.indexOf(a.program) - order.indexOf(b.program));
}

const order: readonly MachineProgram[] = [
  'etcd',
  'kube-apiserver',
  'kube-scheduler',
  'kube-controller-manager',
  'containerd',
  'kubelet',
  'kube-proxy',
];

function memberOf(machine: MachineStatus, status: ProgramStatus, number: number): ProgramMember {
  const { program, kind, state, addresses, pid, startedAt, backingOff } = status;
  const isOfNode = nodePrograms.includes(program);
  const isControlPlane = machine.programs.some((each) => each.program === 'kube-apiserver');
  return {
    name: `${kind}-${isOfNode ? machine.name : number}`,
    aliases: [status.name, isControlPlane ? 'control-plane' : 'worker'],
    program,
    kind,
    machine: machine.name,
    state,
    addresses,
    restarter: isUnit(program) ? `systemd on ${machine.name}` : `the kubelet of ${machine.name}`,
    ...withoutUndefined({ node: isOfNode ? machine.name : undefined, pid: pid || undefined, startedAt, backingOff }),
  };
}
