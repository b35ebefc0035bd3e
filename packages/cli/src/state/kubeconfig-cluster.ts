import { basename, dirname, join, resolve } from 'node:path';
import { type ClusterLayout, clusterLayout, hasAnyRecord, namesIn } from '@wherry/clusters/home';
import { byBytes, didYouMean } from '@wherry/formats';
import { Failure } from '@wherry/kubectl/failure';

/**
 * The cluster whose folder contains this kubeconfig.
 * @returns undefined if the folder's name is not a valid cluster name
 */
export function layoutOfKubeconfig(kubeconfig: string): ClusterLayout | undefined {
  const folder = dirname(resolve(kubeconfig));
  try {
    return clusterLayout(dirname(folder), basename(folder));
  } catch (error) {
    if (error instanceof Failure) {
      return undefined;
    }
    throw error;
  }
}

/** The folders in $WHERRY_HOME that may be clusters', by name. One that has a second name through a link counts once. */
export function layoutsIn(home: string): readonly ClusterLayout[] {
  const layouts = namesIn(home).flatMap((name) => layoutOfKubeconfig(join(home, name, 'kubeconfig')) ?? []);
  const byFolder = new Map(layouts.map((layout) => [layout.folder, layout]));
  return [...byFolder.values()].sort((a, b) => byBytes(a.name, b.name));
}

/** Ends a message about a cluster that does not exist. It is empty unless one beside it has a similar name. */
export function similarCluster({ name, folder }: ClusterLayout): string {
  const others = layoutsIn(dirname(folder)).filter((other) => other.name !== name && hasAnyRecord(other));
  const names = others.map((other) => other.name);
  return didYouMean(name, names) ?? '';
}
