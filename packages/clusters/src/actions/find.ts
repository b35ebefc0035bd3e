import { didYouMean } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';
import type { DaemonState } from '@wherry/lab';
import type { NamedCluster } from '@wherry/presets';

/**
 * Finds a daemon by name or kind.
 * @throws Failure if none or several match
 */
export function findDaemon<T extends Pick<DaemonState, 'name' | 'kind' | 'aliases'>>(
  daemons: readonly T[],
  name: string,
  cluster: NamedCluster,
): T {
  const ofKind = daemons.filter(({ kind, aliases }) => kind === name || aliases?.includes(name));
  const found = daemons.find((daemon) => daemon.name === name) ?? (ofKind.length === 1 ? ofKind[0] : undefined);
  if (found !== undefined) {
    return found;
  }
  if (ofKind.length > 1) {
    const names = ofKind.map((daemon) => daemon.name).join(', ');
    throw new Failure(`Cluster "${cluster.name}" has several of kind "${name}": name one of ${names}`);
  }
  const names = daemons.map((daemon) => daemon.name);
  const guess = didYouMean(name, [...names, ...daemons.map(({ kind }) => kind)]);
  throw new Failure(`Cluster "${cluster.name}" has no daemon "${name}"${guess ?? whatItHas(names, daemons)}`);
}

/**
 * @returns the daemons on a node, or on a machine of the control plane
 * @throws Failure if the cluster has no such node
 */
export function daemonsOnNode(
  daemons: readonly DaemonState[],
  node: string,
  cluster: NamedCluster,
): readonly DaemonState[] {
  const found = daemons.filter((daemon) => (daemon.node ?? daemon.machine) === node);
  if (found.length > 0) {
    return found;
  }
  const names = [...new Set(daemons.flatMap((daemon) => daemon.node ?? daemon.machine ?? []))];
  throw new Failure(
    `Cluster "${cluster.name}" has no node "${node}"${didYouMean(node, names) ?? whatItHas(names, daemons)}`,
  );
}

function whatItHas(names: readonly string[], daemons: readonly unknown[]): string {
  if (daemons.length === 0) {
    return ': it is down';
  }
  return names.length === 0 ? '' : `: it has ${names.join(', ')}`;
}
