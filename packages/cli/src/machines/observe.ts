// What runs on a machine, found without the API: from its processes and their health endpoints.
import { withTimeout } from '@wherry/client';
import { describeError } from '@wherry/kubectl/failure';
import { standIns, type UpstreamProgram } from '../daemons/stand-ins.ts';
import type { Machine, MachineState } from './machine.ts';
import type { MachineCluster } from './machine-cluster.ts';

export type MachineProgram = UpstreamProgram | 'containerd';

export interface ProgramStatus {
  /** For the control plane this is the name of the mirror pod, such as `etcd-control-plane-1`. */
  readonly name: string;
  readonly program: MachineProgram;
  /** As on other clusters: `store` for etcd, `apiserver` for kube-apiserver. */
  readonly kind: string;
  readonly node: string;
  readonly state: 'running' | 'paused' | 'gone';
  /** On its machine; 0 if it is not running, or the machine is paused. */
  readonly pid: number;
  readonly healthy: boolean;
  readonly leader: boolean;
  readonly addresses: readonly string[];
}

export interface MachineStatus {
  readonly name: string;
  readonly address: string;
  readonly state: MachineState;
  /** kubeadm has not run on it. */
  readonly bare: boolean;
  /** Why a running machine could not be examined. */
  readonly problem?: string;
  readonly programs: readonly ProgramStatus[];
  /** The `etcd_server_*` metrics of its member. */
  readonly etcdMetrics: string;
}

/** A shell condition. `kubeadm reset` removes all of these files. */
export const HAS_KUBEADM_FILES =
  '[ -e /etc/kubernetes/kubelet.conf ] || [ -e /etc/kubernetes/pki/ca.crt ] || [ -e /var/lib/kubelet/config.yaml ]';

/** Where each program serves with kubeadm's settings. Without a host it is the machine's address. */
const listeners: Readonly<Record<UpstreamProgram, { readonly address: string; readonly health: string }>> = {
  etcd: { address: ':2379', health: 'http://127.0.0.1:2381/health' },
  'kube-apiserver': { address: ':6443', health: 'https://127.0.0.1:6443/readyz' },
  'kube-scheduler': { address: '127.0.0.1:10259', health: 'https://127.0.0.1:10259/healthz' },
  'kube-controller-manager': { address: '127.0.0.1:10257', health: 'https://127.0.0.1:10257/healthz' },
  kubelet: { address: ':10250', health: 'http://127.0.0.1:10248/healthz' },
  'kube-proxy': { address: ':10256', health: 'http://127.0.0.1:10256/healthz' },
};

/** The others are pods. */
export const isUnit = (program: string): boolean => program === 'kubelet' || program === 'containerd';

export const nodePrograms: readonly MachineProgram[] = ['containerd', 'kubelet', 'kube-proxy'];
const controlPlanePrograms: readonly MachineProgram[] = [
  'etcd',
  'kube-apiserver',
  'kube-scheduler',
  'kube-controller-manager',
];

const PROBE_SECONDS = 3;
const SCRIPT_MS_MAX = 12_000;

const SCRIPT = String.raw`
${HAS_KUBEADM_FILES} || echo bare
[ ! -e /etc/kubernetes/pki/apiserver.crt ] || echo control-plane
ps -e -o pid=,state=,comm= | sed 's/^ */process /'
curl --silent --no-progress-meter --insecure --noproxy '*' --parallel --parallel-immediate --max-time ${PROBE_SECONDS} \
  --write-out '\nanswer %{url} %{http_code}\n' "$@" http://127.0.0.1:2381/metrics | grep -E '^(answer|etcd_server_)'`;

/** The name of a program's process, which the kernel cuts to 15 characters. */
export const processName = (program: string): string => program.slice(0, 15);

export async function observeMachine(cluster: MachineCluster, machine: Machine): Promise<MachineStatus> {
  const isControlPlane = cluster.controlPlanes.includes(machine);
  const state = await machine.state();
  if (state !== 'running') return readStatus(machine, state, isControlPlane, '');
  const probes = Object.values(listeners).flatMap(({ health }) => ['--output', '/dev/null', health]);
  try {
    const { clock } = cluster.context;
    const output = await withTimeout(clock, SCRIPT_MS_MAX, (signal) => machine.shell(SCRIPT, probes, { signal }));
    // On bare machines, the user decides which become control planes.
    return readStatus(machine, state, isControlPlane && !cluster.record.bare, output);
  } catch (error) {
    cluster.context.signal.throwIfAborted();
    return { ...readStatus(machine, await machine.state(), isControlPlane, ''), problem: describeError(error) };
  }
}

/** @param output that of the script; empty if it did not run */
export function readStatus(
  { name, address }: Pick<Machine, 'name' | 'address'>,
  state: MachineState,
  isControlPlane: boolean,
  output: string,
): MachineStatus {
  const lines = output.split('\n');
  const processes = lines.filter((line) => line.startsWith('process ')).map((line) => line.split(/ +/));
  const statusOf = (program: MachineProgram): ProgramStatus => {
    const [, pid = '0', code] =
      processes.find((fields) => fields[3] === processName(program) && fields[2] !== 'Z') ?? [];
    const isPaused = state === 'paused' || code === 'T';
    const isRunning = code !== undefined && !isPaused;
    const listener = program === 'containerd' ? undefined : listeners[program];
    const otherState = isPaused ? 'paused' : 'gone';
    return {
      name: `${program}-${name}`,
      program,
      kind: program === 'containerd' ? program : standIns[program],
      node: name,
      state: isRunning ? 'running' : otherState,
      pid: Number(pid),
      healthy: isRunning && (listener === undefined || lines.includes(`answer ${listener.health} 200`)),
      leader: program === 'etcd' && lines.includes('etcd_server_is_leader 1'),
      addresses: listener === undefined ? [] : [listener.address.replace(/^:/, `${address}:`)],
    };
  };
  const bare = lines.includes('bare');
  const installed = [
    ...nodePrograms,
    ...(isControlPlane || lines.includes('control-plane') ? controlPlanePrograms : []),
  ];
  const programs = bare ? [statusOf('containerd')] : installed.map(statusOf);
  const etcdMetrics = lines.filter((line) => line.startsWith('etcd_server_')).join('\n');
  return { name, address, state, bare, programs, etcdMetrics };
}

const programProblems = { running: 'is not healthy', paused: 'is paused', gone: 'does not run' } as const;

/** One clause for each thing that is wrong. */
export function problemsOf({ name, state, problem, programs }: MachineStatus): readonly string[] {
  if (state !== 'running') return [`${name} is ${state}`];
  if (problem !== undefined) return [`${name} cannot be examined: ${problem}`];
  return programs
    .filter(({ healthy }) => !healthy)
    .map((status) => `${status.program} on ${name} ${programProblems[status.state]}`);
}
