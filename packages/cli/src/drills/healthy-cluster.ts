import type { Progress } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import type { DrillSize } from '@wherry/lab';
import type { Context } from '../context/context.ts';
import { machineEngine } from '../machines/engine.ts';
import { giveKubeconfig } from '../machines/kubeadm.ts';
import { MachineCluster } from '../machines/machine-cluster.ts';
import { hasImage } from '../machines/machine-image.ts';
import { readMachinesRecord, writeMachinesRecord } from '../machines/record.ts';
import type { MachineFlags } from '../machines/settings.ts';
import { upMachines } from '../machines/up.ts';
import { removeFaultRecords } from '../state/fault-records.ts';
import type { ClusterLayout } from '../state/layout.ts';
import { withLockInTurn } from '../state/lock.ts';
import { checkHealth } from './check.ts';
import { discardMachines, restoreVolumes, saveVolumes } from './saved-volumes.ts';
import { stepLimitMs } from './scripts.ts';
import { installShop } from './shop.ts';

/**
 * Makes new machines with a healthy cluster and the shop. kubeadm installs the first cluster of each size, and later
 * ones boot from a copy of its volumes. Nothing of the former machines is used, so their state does not matter.
 */
export async function makeHealthyCluster(
  context: Context,
  layout: ClusterLayout,
  flags: MachineFlags & DrillSize,
  progress: Progress,
): Promise<MachineCluster> {
  const isRestored = await withLockInTurn(context, layout, () => replaceVolumes(context, layout, flags, progress));
  const { cluster } = await upMachines(context, layout, flags, progress);
  const prepare = async (): Promise<void> => {
    if (isRestored) await giveWorkersKubeconfig(cluster);
    else await installShop(cluster);
    await requireHealth(cluster);
    if (isRestored) return;
    await saveVolumes(cluster);
    // A long pause costs the leaders their Leases.
    await requireHealth(cluster);
  };
  await progress.step('waiting for the shop', prepare, () => 'the cluster is healthy, and the shop answers');
  return cluster;
}

/** @returns whether the new volumes have a cluster */
async function replaceVolumes(
  context: Context,
  layout: ClusterLayout,
  { controlPlanes, nodes, yes }: MachineFlags & DrillSize,
  progress: Progress,
): Promise<boolean> {
  const before = readMachinesRecord(layout);
  if (before === undefined) return false;
  await machineEngine(context, before.engine, yes, progress);
  const cluster = new MachineCluster(context, layout, { ...before, controlPlanes, nodes });
  const replace = async (): Promise<boolean> => {
    await removeFaultRecords(layout);
    await discardMachines(cluster);
    await writeMachinesRecord(layout, cluster.record);
    return (await hasImage(cluster.docker, before.image)) && restoreVolumes(cluster);
  };
  return progress.step('removing the former machines', replace, (isRestored) =>
    isRestored ? "the healthy machines' files restored" : 'the former machines removed',
  );
}

/** Root's home is in no volume. */
async function giveWorkersKubeconfig(cluster: MachineCluster): Promise<void> {
  for (const worker of cluster.workers) await giveKubeconfig(cluster.machine('control-plane-1'), worker);
}

async function requireHealth(cluster: MachineCluster): Promise<void> {
  const remaining = await checkHealth(cluster, stepLimitMs(cluster.context));
  if (remaining !== undefined)
    throw new Failure(`The cluster did not become healthy. ${remaining.symptom} ${remaining.detail}`);
}
