import type { Context } from '../context/context.ts';
import type { WantedCluster } from '../specs/wanted-cluster.ts';
import type { ClusterLayout } from '../state/layout.ts';
import { runMachinesUp } from './up.ts';

/** Makes machines for a run of the lab. kubeadm puts one daemon of each kind on each control plane. */
export async function upForExperiment(context: Context, layout: ClusterLayout, wanted: WantedCluster): Promise<void> {
  const { shape, profile: _, bugs: __, ...flags } = wanted;
  const controlPlanes = Math.max(shape.stores, shape.apiservers, shape.schedulers, shape.controllerManagers);
  await runMachinesUp(context, layout, { ...flags, kubeadm: true, controlPlanes, nodes: shape.nodes });
}
