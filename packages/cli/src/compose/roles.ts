// What the roles of deploy/entrypoint.sh run, and where those daemons listen.
import type { DaemonState } from '@wherry/lab';
import { leaderProbes } from '../faults/leader-probes.ts';
import type { Probe } from '../state/daemon-spec.ts';

export const API_PORT = 6443;
export const STORE_PORT = 2379;
export const PEER_PORT = 2380;
/** A store member's peer port after the fault `change-address`. */
export const OTHER_PEER_PORTS = [2382, 2383] as const;
export const SCHEDULER_PORT = 10259;

interface Listeners {
  /** The ports to which other daemons connect. */
  readonly ports: readonly number[];
  /** The probe's address is valid inside the daemon's container. */
  readonly probe: Probe | undefined;
  /** If that is not the probe's port. */
  readonly metricsPort?: number;
}

const http = (port: number): Probe => ({ scheme: 'http', host: '127.0.0.1', port });
const https = (port: number): Probe => ({ ...http(port), scheme: 'https' });

/** The keys are the kinds of daemons, in the order in which listings show them. */
export const listeners: Readonly<Record<string, Listeners>> = {
  store: { ports: [STORE_PORT, PEER_PORT], probe: leaderProbes['store'] },
  apiserver: { ports: [API_PORT], probe: https(API_PORT) },
  balancer: { ports: [API_PORT], probe: http(10261) },
  scheduler: { ports: [SCHEDULER_PORT], probe: leaderProbes['scheduler'] },
  'controller-manager': { ports: [10257], probe: leaderProbes['controller-manager'] },
  dns: { ports: [10053], probe: http(10054) },
  'metrics-server': { ports: [4443], probe: https(4443) },
  kubelet: { ports: [10250], probe: http(10248) },
  proxy: { ports: [10256], probe: http(10256), metricsPort: 10249 },
  'local-path': { ports: [], probe: http(10262) },
  'hollow-nodes': { ports: [10250], probe: http(10248) },
};

export type Daemon = Pick<DaemonState, 'name' | 'kind' | 'node' | 'addresses'>;

/** The daemons in the container of a service. Their addresses have its name, which is how they dial each other. */
export function daemonsOf(service: string, role: string): readonly Daemon[] {
  const addressesOf = (kind: string) => listeners[kind]?.ports.map((port) => `${service}:${port}`) ?? [];
  if (role === 'worker') {
    const kinds = ['kubelet', 'proxy', 'local-path'];
    return kinds.map((kind) => ({ name: `${kind}-${service}`, kind, node: service, addresses: addressesOf(kind) }));
  }
  return Object.hasOwn(listeners, role) ? [{ name: service, kind: role, addresses: addressesOf(role) }] : [];
}

/**
 * What `report` of deploy/keep.sh says of a daemon.
 * @param restartsByDocker how often its container was started again
 */
export function readReport(daemon: Daemon, report: string, restartsByDocker: number): DaemonState {
  const line = report.split('\n').find((each) => each.startsWith(`${daemon.name} `)) ?? '';
  const [, pid, isBackingOff, ownRestarts = '0', startedAt = '-', letter = 'X', kibibytes] = line.split(' ');
  const restarts = Number(ownRestarts) + restartsByDocker;
  const backingOff = isBackingOff === 'yes';
  const history = {
    ...(startedAt !== '-' && { startedAt }),
    ...((restarts > 0 || backingOff) && { restarts, backingOff }),
  };
  if (letter === 'X' || letter === 'Z') {
    return { ...daemon, state: 'gone', ...history };
  }
  const process = { pid: Number(pid), memoryBytes: Number(kibibytes) * 1024 };
  return { ...daemon, state: letter === 'T' ? 'paused' : 'running', ...process, ...history };
}
