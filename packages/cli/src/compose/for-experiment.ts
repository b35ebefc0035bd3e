import { Failure } from '@wherry/kubectl/failure';
import type { Context } from '../context/context.ts';
import type { WantedCluster } from '../specs/wanted-cluster.ts';
import type { ClusterLayout } from '../state/layout.ts';

export async function upForExperiment(_: Context, __: ClusterLayout, ___: WantedCluster): Promise<void> {
  throw new Failure('Name a running project, as in --compose=wherry');
}
