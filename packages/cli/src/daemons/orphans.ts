import { daemonKindAt } from '../bundles/programs.ts';
import type { ClusterLayout } from '../cluster/layout.ts';
import { identify, type ProcessIdentity } from './process-identity.ts';
import { listProcesses } from './process-list.ts';
import { observeDaemons } from './records.ts';

/**
 * Daemons of this cluster that nobody remembers: the command that started them was killed before it could write down
 * which process they are. They hold ports and data, so they must be ended before others take their place. Found by
 * their command lines, which name the cluster's folder; call it only while holding the cluster's lock.
 */
export function findOrphans(layout: ClusterLayout): readonly ProcessIdentity[] {
  const known = new Set(observeDaemons(layout).map(({ record }) => record.process.pid));
  return listProcesses()
    .filter(({ pid, command }) => !known.has(pid) && isDaemonOf(layout, command))
    .map(({ pid }) => identify(pid))
    .filter((identity) => identity !== undefined);
}

export function isDaemonOf(layout: Pick<ClusterLayout, 'folder'>, command: readonly string[]): boolean {
  const runsBundle = command.some((word) => daemonKindAt(word) !== undefined);
  return runsBundle && command.some((word) => word.startsWith('--') && word.includes(`=${layout.folder}/`));
}
