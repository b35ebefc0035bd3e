import { basename, dirname, resolve } from 'node:path';
import { Failure } from '@wherry/kubectl/failure';
import { type ClusterLayout, clusterLayout } from './layout.ts';

/**
 * The cluster whose folder contains this kubeconfig.
 * @returns undefined if the folder's name is not a valid cluster name
 */
export function layoutOfKubeconfig(kubeconfig: string): ClusterLayout | undefined {
  const folder = dirname(resolve(kubeconfig));
  try {
    return clusterLayout(dirname(folder), basename(folder));
  } catch (error) {
    if (error instanceof Failure) return undefined;
    throw error;
  }
}
