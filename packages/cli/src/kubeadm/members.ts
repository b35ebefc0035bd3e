// The programs of kubeadm's machines under the names that they have on every other kind of cluster.
import { withoutUndefined } from '@wherry/formats';
import type { DaemonState } from '@wherry/lab';
import type { MachineState } from './installation.ts';
import { isUnit, type MachineProgram, type MachineStatus, nodePrograms, type ProgramStatus } from './observe.ts';

export interface ProgramMember extends DaemonState {
  readonly program: MachineProgram;
  readonly machine: string;
  /**
   * The program's name on its machine, such as `etcd-control-plane-1`. For DNS and the control plane, that is the name
   * of the pod.
   */
  readonly localName: string;
}

export const BALANCER = 'balancer';

export const memberState = (state: MachineState): DaemonState['state'] =>
  state === 'running' || state === 'paused' ? state : 'gone';

/** @param machines the control planes first, so that `store-2` is on `control-plane-2` */
export function membersOf(machines: readonly MachineStatus[]): readonly ProgramMember[] {
  const dns = machines.flatMap(({ programs }) => programs.filter(({ kind }) => kind === 'dns'));
  const members = machines.flatMap((machine, index) =>
    machine.programs.map((status) =>
      memberOf(machine, status, 1 + (status.kind === 'dns' ? dns.indexOf(status) : index)),
    ),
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
  'coredns',
  'hollow-nodes',
];

function memberOf(machine: MachineStatus, status: ProgramStatus, number: number): ProgramMember {
  const { program, kind, state, addresses, pid, startedAt, backingOff } = status;
  const isOfNode = nodePrograms.includes(program);
  const role = machine.programs.some((each) => each.program === 'kube-apiserver') ? 'control-plane' : 'worker';
  return {
    name: nameOf(status, number),
    localName: status.name,
    aliases: [status.name, role, ...(kind === 'dns' ? [`dns-${number}`] : [])],
    program,
    kind,
    machine: machine.name,
    state,
    addresses,
    restarter: isUnit(program) ? `systemd on ${machine.name}` : `the kubelet of ${machine.name}`,
    ...withoutUndefined({ node: isOfNode ? machine.name : undefined, pid: pid || undefined, startedAt, backingOff }),
  };
}

function nameOf({ name, program, kind, node }: ProgramStatus, number: number): string {
  if (program === 'hollow-nodes') {
    return kind;
  }
  // The number of a DNS server changes when another one goes, so it is named by the random end of its pod's name.
  if (program === 'coredns') {
    return `${kind}-${name.split('-').at(-1)}`;
  }
  return `${kind}-${nodePrograms.includes(program) ? node : number}`;
}
