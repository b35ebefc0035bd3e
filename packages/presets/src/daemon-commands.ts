// What `wherry status` and `wherry daemon` say about daemons, real or simulated. The commands themselves differ: the
// real ones take a cluster's name, send signals and know process IDs.
import { DEFAULT_CLUSTER, hintFor } from './hints.ts';

/** The exit code of `wherry status` if a daemon is not healthy. */
export const NOT_HEALTHY_CODE = 2;

export const statusColumns: readonly string[] = ['NAME', 'KIND', 'PID', 'STATUS', 'LEADER', 'ADDRESSES'];

interface DaemonStatus {
  readonly name: string;
  readonly kind: string;
  readonly healthy: boolean;
  readonly leader?: boolean | undefined;
  readonly addresses: readonly string[];
}

/** @param pid absent for a simulated daemon */
export function statusRow(daemon: DaemonStatus, { isGone, pid }: { isGone: boolean; pid?: number }): string[] {
  const { name, kind, healthy, leader, addresses } = daemon;
  const shownPid = isGone || pid === undefined ? '-' : String(pid);
  const problem = isGone ? 'gone' : 'unhealthy';
  return [name, kind, shownPid, healthy ? 'healthy' : problem, leader ? 'yes' : '', addresses.join(',')];
}

export const notRunningMessage = (name: string, cluster = DEFAULT_CLUSTER): string =>
  `${name} does not run: start it with ${hintFor(cluster, `daemon start ${name}`)}`;

export const noDataMessage = (name: string): string => `${name} has no data to lose: only store members have data`;

export const startMessage = (name: string, wasStarted: boolean): string =>
  `${name} ${wasStarted ? 'started' : 'runs already'}`;
