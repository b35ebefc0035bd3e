import { readlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import {
  type ClusterLayout,
  identify,
  isSameFolder,
  type ListedProcess,
  listProcesses,
  type ProcessIdentity,
  shellWord,
  UNREACHABLE,
  unlessCode,
} from '@wherry/clusters/home';
import { Failure } from '@wherry/kubectl/failure';
import { commandFor } from '@wherry/presets';
import { daemonKindAt } from '../bundles/programs.ts';
import { layoutOfKubeconfig } from '../state/kubeconfig-cluster.ts';
import { observeDaemons } from './records.ts';
import { isRestarter } from './restarter.ts';

/**
 * Finds daemons of this cluster that have no record, because the command that started them was killed before writing
 * it. They hold ports and data, so they must be killed before replacements start. They are recognized by the cluster's
 * folder in their command line. The caller must hold the cluster's lock.
 */
export function findOrphans(layout: ClusterLayout): readonly ProcessIdentity[] {
  return listOrphans(layout).flatMap(({ pid }) => identify(pid) ?? []);
}

/** Unless the caller holds the cluster's lock, the list may include a daemon whose record is about to be written. */
export function listOrphans(layout: ClusterLayout): readonly ListedProcess[] {
  const known = new Set(observeDaemons(layout).map(({ record }) => record.process.pid));
  return listProcesses().filter(({ pid, command }) => !known.has(pid) && isDaemonOf(layout, command));
}

/**
 * The daemons of a folder that was moved away from this path still name it. On Linux their working directory tells.
 * @throws Failure if this process is one of those, and so no orphan
 */
export function rejectMovedDaemon(layout: ClusterLayout, { pid }: ProcessIdentity): void {
  const folder = unlessCode([...UNREACHABLE, 'ESRCH'], () => readlinkSync(`/proc/${pid}/cwd`));
  if (folder === undefined || isSameFolder(folder, layout.folder)) {
    return;
  }
  const moved = layoutOfKubeconfig(join(folder, 'kubeconfig'));
  if (moved === undefined || !observeDaemons(moved).some(({ record }) => record.process.pid === pid)) {
    return;
  }
  throw new Failure(
    `The cluster of ${layout.folder} was moved to ${folder}, and its daemons still use the old path: stop them with "WHERRY_HOME=${shellWord(dirname(moved.folder))} ${commandFor(moved, 'down')}"`,
  );
}

export function isDaemonOf(layout: Pick<ClusterLayout, 'folder'>, command: readonly string[]): boolean {
  if (isRestarter(command)) {
    return false;
  }
  // Only by a directory of its own, because a user may start one of these by hand with the cluster's kubeconfig.
  if (/\/(etcd|kube-[a-z-]+)$/.test(command[0] ?? '')) {
    return command.some((argument) =>
      argument.replace(/^--(cert|data)-dir=/, '=').startsWith(`=${layout.folder}/data/`),
    );
  }
  if (command[0] === 'containerd') {
    return command[1]?.startsWith(`--config=${layout.folder}/containerd/`) === true;
  }
  const runsBundle = command.some((argument) => daemonKindAt(argument) !== undefined);
  return runsBundle && command.some((argument) => argument.startsWith('--') && argument.includes(`=${layout.folder}/`));
}
