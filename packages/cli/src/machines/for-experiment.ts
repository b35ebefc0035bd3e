import type { ClusterLayout, Context } from '@wherry/clusters/home';
import { Progress } from '@wherry/kubectl';
import { parseOfficial } from '../official/outside-programs.ts';
import type { WantedCluster } from '../specs/wanted-cluster.ts';
import { startHollowNodes } from './hollow-nodes.ts';
import { tuningFor } from './tuning.ts';
import { upMachines } from './up.ts';

/** Makes machines for a run of the lab. kubeadm puts one daemon of each kind on each control plane. */
export async function upForExperiment(context: Context, layout: ClusterLayout, wanted: WantedCluster): Promise<void> {
  const { shape, profile: _, bugs: __, ...flags } = wanted;
  const tuning = tuningFor(wanted, parseOfficial(flags.official));
  const controlPlanes = Math.max(shape.stores, shape.apiservers, shape.schedulers, shape.controllerManagers);
  const progress = new Progress(context.terminal, context.clock);
  const settings = { ...flags, kubeadm: true, controlPlanes, nodes: shape.nodes, tuning } as const;
  const { cluster } = await upMachines(context, layout, settings, progress);
  if (shape.hollowNodes > 0) {
    await progress.step(
      'starting the hollow nodes',
      () => startHollowNodes(cluster.machine('control-plane-1'), tuning),
      () => 'the hollow nodes are Ready',
    );
  }
}
