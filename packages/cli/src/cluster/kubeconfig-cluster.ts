import { basename, dirname, resolve } from 'node:path';
import { Failure } from '@wherry/kubectl/failure';
import { type ClusterLayout, clusterLayout } from './layout.ts';

/** A kubeconfig that `wherry up` wrote lies in the folder of its cluster. @returns undefined where no cluster can be */
export function layoutOfKubeconfig(kubeconfig: string): ClusterLayout | undefined {
  const folder = dirname(resolve(kubeconfig));
  try {
    return clusterLayout(dirname(folder), basename(folder));
  } catch (error) {
    if (error instanceof Failure) return undefined;
    throw error;
  }
}
