import { Progress } from '@wherry/kubectl';
import type { Context } from '../context/context.ts';
import { parseOfficial } from '../official/outside-programs.ts';
import type { WantedCluster } from '../specs/wanted-cluster.ts';
import type { ClusterLayout } from '../state/layout.ts';
import { tuningFor } from './tuning.ts';
import { upMachines } from './up.ts';

/** Makes machines for a run of the lab. kubeadm puts one daemon of each kind on each control plane. */
export async function upForExperiment(context: Context, layout: ClusterLayout, wanted: WantedCluster): Promise<void> {
  const { shape, profile: _, bugs: __, ...flags } = wanted;
  const tuning = tuningFor(wanted, parseOfficial(flags.official));
  const controlPlanes = Math.max(shape.stores, shape.apiservers, shape.schedulers, shape.controllerManagers);
  const progress = new Progress(context.terminal, context.clock);
  await upMachines(context, layout, { ...flags, kubeadm: true, controlPlanes, nodes: shape.nodes, tuning }, progress);
}
