import { type ClusterLayout, type Context, withLockInTurn } from '@wherry/clusters/home';
import type { Progress } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import type { DrillSize, DrillStep } from '@wherry/lab';
import { machineEngine } from '../machines/engine.ts';
import { giveKubeconfig } from '../machines/kubeadm.ts';
import { MachineCluster } from '../machines/machine-cluster.ts';
import { hasImage } from '../machines/machine-image.ts';
import { readMachinesRecord, writeMachinesRecord } from '../machines/record.ts';
import type { MachineFlags } from '../machines/settings.ts';
import { upMachines } from '../machines/up.ts';
import { removeFaultRecords } from '../state/fault-records.ts';
import { checkHealth } from './check.ts';
import { discardMachines, restoreVolumes, saveVolumes } from './saved-volumes.ts';
import { runScript, runStep, stepLimitMs } from './scripts.ts';
import { installShop, waitForShop } from './shop.ts';

/** After a boot, CoreDNS fails its first readiness probe, and kubeadm's next one comes ten seconds later. */
const PROBE_DNS_OFTEN: DrillStep = {
  run: `kubectl -n kube-system patch deployment coredns --patch '
    spec: { template: { spec: { containers: [{ name: coredns, readinessProbe: { periodSeconds: 1, failureThreshold: 30 } }] } } }'
    kubectl -n kube-system rollout status deployment coredns`,
  at: ['control-plane-1'],
  repeats: true,
};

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
  const wait = describeWait(flags, isRestored);
  if (wait !== undefined) {
    progress.note(wait);
  }
  const { cluster } = await upMachines(context, layout, flags, progress);
  const prepare = async (): Promise<void> => {
    if (isRestored) {
      await Promise.all([giveWorkersKubeconfig(cluster), waitForShop(cluster)]);
      return;
    }
    await Promise.all([installShop(cluster), runStep(cluster, PROBE_DNS_OFTEN)]);
    await requireHealth(cluster);
    await withoutLeaders(cluster, () => saveVolumes(cluster));
    // A long pause costs the leaders their Leases.
    await requireHealth(cluster);
  };
  await progress.step('waiting for the shop', prepare, () => 'the cluster is healthy, and the shop answers');
  return cluster;
}

function describeWait({ controlPlanes, upgradable }: DrillSize, isRestored: boolean): string | undefined {
  if (isRestored) {
    return controlPlanes > 1 ? 'three control planes have to boot, which takes a minute or two' : undefined;
  }
  const size = controlPlanes > 1 ? 'three control planes' : 'one control plane';
  const kind = upgradable ? ' for an upgrade' : '';
  const minutes = controlPlanes > 1 ? '3 to 10' : '2 to 5';
  return `kubeadm has to install ${size}${kind}, which takes ${minutes} minutes. The next drill of this kind starts faster`;
}

/**
 * Takes the Leases from the scheduler and the controller-manager while `work` runs. After a boot from a copy that has
 * their Leases, both would wait 15 seconds for the former holder.
 */
async function withoutLeaders(cluster: MachineCluster, work: () => Promise<void>): Promise<void> {
  const at = cluster.controlPlanes.map(({ name }) => name);
  const send = (signal: string): Promise<void> =>
    runScript(cluster, { run: `pkill -${signal} -x 'kube-(scheduler|controller)'`, at });
  const run =
    'kubectl -n kube-system delete leases kube-scheduler kube-controller-manager --ignore-not-found --wait=false';
  try {
    await send('STOP');
    await runStep(cluster, { run, at: ['control-plane-1'], repeats: true });
    await work();
  } finally {
    await send('CONT');
  }
}

/** @returns whether the new volumes have a cluster */
async function replaceVolumes(
  context: Context,
  layout: ClusterLayout,
  { controlPlanes, nodes, yes }: MachineFlags & DrillSize,
  progress: Progress,
): Promise<boolean> {
  const before = readMachinesRecord(layout);
  if (before === undefined) {
    return false;
  }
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
  for (const worker of cluster.workers) {
    await giveKubeconfig(cluster.machine('control-plane-1'), worker);
  }
}

async function requireHealth(cluster: MachineCluster): Promise<void> {
  const remaining = await checkHealth(cluster, stepLimitMs(cluster.context));
  if (remaining !== undefined) {
    throw new Failure(`The cluster did not become healthy. ${remaining.symptom} ${remaining.detail}`);
  }
}
