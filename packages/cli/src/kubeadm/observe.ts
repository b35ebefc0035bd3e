// What runs on a machine, found without the API: from its processes and their health endpoints.

import { standIns, type UpstreamProgram } from '@wherry/clusters/home';
import { describeError } from '@wherry/kubectl/failure';
import type { Host, MachineState } from './installation.ts';
import { forEachContainer } from './pod-shims.ts';

export type MachineProgram = UpstreamProgram | keyof typeof otherKinds;

/** The programs in whose place `--official` puts nothing, and their kinds. */
const otherKinds = { containerd: 'containerd', coredns: 'dns', 'hollow-nodes': 'hollow-nodes' } as const;
const kinds: Readonly<Record<MachineProgram, string>> = { ...standIns, ...otherKinds };

export const isUpstreamProgram = (program: string): program is UpstreamProgram => Object.hasOwn(standIns, program);

export interface ProgramStatus {
  /** For the control plane and DNS this is the name of the pod, such as `etcd-control-plane-1`. */
  readonly name: string;
  readonly program: MachineProgram;
  /** The kinds are the same as on other clusters: `store` for etcd, `apiserver` for kube-apiserver. */
  readonly kind: string;
  readonly node: string;
  readonly state: 'running' | 'paused' | 'gone';
  /** The PID on the program's machine. It is 0 if the program is not running, or the machine is paused. */
  readonly pid: number;
  /** The start time, in the format of RFC 3339. */
  readonly startedAt?: string;
  /** The program is a pod that has no process, and that its kubelet will start. */
  readonly backingOff?: true;
  /** Only `examine` determines `healthy` and `leader`. */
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
export const listeners: Readonly<Record<UpstreamProgram, { readonly address: string; readonly health: string }>> = {
  etcd: { address: ':2379', health: 'http://127.0.0.1:2381/health' },
  'kube-apiserver': { address: ':6443', health: 'https://127.0.0.1:6443/readyz' },
  'kube-scheduler': { address: '127.0.0.1:10259', health: 'https://127.0.0.1:10259/healthz' },
  'kube-controller-manager': { address: '127.0.0.1:10257', health: 'https://127.0.0.1:10257/healthz' },
  kubelet: { address: ':10250', health: 'http://127.0.0.1:10248/healthz' },
  'kube-proxy': { address: ':10256', health: 'http://127.0.0.1:10256/healthz' },
};

/** The others are pods. */
export const isUnit = (program: string): boolean => ['kubelet', 'containerd', 'hollow-nodes'].includes(program);

export const nodePrograms: readonly MachineProgram[] = ['containerd', 'kubelet', 'kube-proxy'];
export const controlPlanePrograms: readonly MachineProgram[] = [
  'etcd',
  'kube-apiserver',
  'kube-scheduler',
  'kube-controller-manager',
];

/** Has a file for each outage that is in force on a machine. */
export const OUTAGES = '/var/lib/wherry-outages';

export const HOLLOW_UNIT = '/etc/systemd/system/hollow-nodes.service';
export const HOLLOW_HEALTH_PORT = 10_261;

const PS = 'LC_ALL=C TZ=UTC ps --sort start_time -o pid=,state=,comm=,lstart=';
const DNS_PODS = forEachContainer(
  'coredns-[a-z0-9-]+',
  `echo "pod $pod"; [ $type = sandbox ] || ${PS} -p $pid | sed "s/^ */$pod /"`,
);

/** A pod of a user's may run a program of the same name, but not in the machine's network namespace. */
const PROCESSES = `
${HAS_KUBEADM_FILES} || echo bare
[ ! -e /etc/kubernetes/pki/apiserver.crt ] || echo control-plane
for file in /etc/kubernetes/manifests/* ${OUTAGES}/* ${HOLLOW_UNIT}; do [ ! -e "$file" ] || echo "file \${file##*/}"; done
${DNS_PODS}
pids=$(pgrep --delimiter , --ns 1 --nslist net '^(etcd|kube.*|containerd|hollow-nodes)$') || exit 0
${PS} -p "$pids" | sed 's/^ */process /'`;

const PROBE_SECONDS = 3;
const SCRIPT_MS_MAX = 20_000;

const PROBES = String.raw`
curl --silent --no-progress-meter --insecure --noproxy '*' --parallel --parallel-immediate --max-time ${PROBE_SECONDS} \
  --write-out '\nanswer %{url} %{http_code}\n' "$@" http://127.0.0.1:2381/metrics | grep -E '^(answer|etcd_server_)'`;

/** The name of a program's process, which the kernel cuts to 15 characters. */
export const processName = (program: string): string => program.slice(0, 15);

/** Looks at a machine's processes, and asks each for its health. */
export function examine(host: Host): Promise<MachineStatus> {
  const probes = Object.values(listeners).flatMap(({ health }) => ['--output', '/dev/null', health]);
  return observe(host, `(${PROCESSES})${PROBES}`, probes);
}

/** Observes a machine by looking only at its processes. */
export function glance(host: Host): Promise<MachineStatus> {
  return observe(host, PROCESSES, []);
}

async function observe(host: Host, script: string, args: readonly string[]): Promise<MachineStatus> {
  const state = await host.state();
  try {
    const output = state === 'running' ? await host.shells.text(script, args, SCRIPT_MS_MAX) : '';
    return readStatus(host, state, host.isControlPlane, output);
  } catch (error) {
    const unseen = readStatus(host, await host.state(), host.isControlPlane, '');
    return unseen.state === 'running' ? { ...unseen, problem: describeError(error) } : unseen;
  }
}

/** @param output that of the script; empty if it did not run */
export function readStatus(
  { name, address }: Pick<Host, 'name' | 'address'>,
  state: MachineState,
  isControlPlane: boolean,
  output: string,
): MachineStatus {
  const lines = output.split('\n');
  if (lines.includes('file halt')) {
    return readStatus({ name, address }, 'stopped', isControlPlane, '');
  }
  const rows = lines.map((line) => line.split(/ +/));
  const statusOf = (program: MachineProgram, pod?: string): ProgramStatus => {
    const isIt = ([tag, , , command]: readonly string[]): boolean =>
      pod === undefined ? tag === 'process' && command === processName(program) : tag === pod;
    const [, pid = '0', code, , ...started] = rows.find((fields) => isIt(fields) && fields[2] !== 'Z') ?? [];
    const isWanted = pod !== undefined || lines.includes(`file ${program}.yaml`);
    const isHeld = lines.includes(`file kill-${pod ?? program}`);
    const isPaused = state === 'paused' || code === 'T';
    const isRunning = code !== undefined && !isPaused;
    const listener = isUpstreamProgram(program) ? listeners[program] : undefined;
    const otherState = isPaused ? 'paused' : 'gone';
    return {
      name: pod ?? `${program}-${name}`,
      program,
      kind: kinds[program],
      node: name,
      state: isRunning ? 'running' : otherState,
      pid: Number(pid),
      ...(started.length > 0 && { startedAt: new Date(`${started.join(' ')} UTC`).toISOString() }),
      ...(code === undefined && isWanted && !isHeld && { backingOff: true }),
      healthy: isRunning && (listener === undefined || lines.includes(`answer ${listener.health} 200`)),
      leader: program === 'etcd' && lines.includes('etcd_server_is_leader 1'),
      addresses: listener === undefined ? [] : [listener.address.replace(/^:/, `${address}:`)],
    };
  };
  const bare = lines.includes('bare');
  const installed: readonly MachineProgram[] = [
    ...nodePrograms,
    ...(isControlPlane || lines.includes('control-plane') ? controlPlanePrograms : []),
    ...(lines.includes('file hollow-nodes.service') ? (['hollow-nodes'] as const) : []),
  ];
  const pods = new Set(rows.flatMap(([tag, pod = '']) => (tag === 'pod' ? pod : [])));
  const dns = [...pods].toSorted().map((pod) => statusOf('coredns', pod));
  const programs = bare ? [statusOf('containerd')] : [...installed.map((program) => statusOf(program)), ...dns];
  const etcdMetrics = lines.filter((line) => line.startsWith('etcd_server_')).join('\n');
  return { name, address, state, bare, programs, etcdMetrics };
}

const programProblems = { running: 'is not healthy', paused: 'is paused', gone: 'does not run' } as const;

/** Returns one clause for each thing that is wrong with the machine. */
export function problemsOf({ name, state, problem, programs }: MachineStatus): readonly string[] {
  if (state !== 'running') {
    return [`${name} is ${state}`];
  }
  if (problem !== undefined) {
    return [`${name} cannot be examined: ${problem}`];
  }
  return programs
    .filter(({ healthy }) => !healthy)
    .map((status) => `${status.program} on ${name} ${programProblems[status.state]}`);
}
