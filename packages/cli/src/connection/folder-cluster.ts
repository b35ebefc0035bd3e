import { dirname } from 'node:path';
import { type ClusterLayout, type Context, EXPERIMENT_STEP } from '@wherry/clusters/home';
import type { Cluster } from '@wherry/lab';
import { apiCluster, runWherry } from './api-cluster.ts';

/** The API of a cluster that has a folder in $WHERRY_HOME. Every command finds it there, not only those of kubectl. */
export function folderCluster(context: Context, { name, folder, kubeconfig }: ClusterLayout): Cluster {
  const environment = {
    ...EXPERIMENT_STEP,
    WHERRY_HOME: dirname(folder),
    WHERRY_CLUSTER: name,
    KUBECONFIG: kubeconfig,
  };
  return {
    ...apiCluster(context, { name, folder, kubeconfig }),
    command: (words) => runWherry(context, words, environment),
  };
}
