// `wherry down` on this computer.
//
// The problem. A cluster has processes, containers, networks and kernel rules outside its folder. It may be half
// started, under a fault, or a copy of a cluster that still runs.
//
// The idea. `down` ends the faults, and then stops what the cluster's records and labels name.
//
// The invariant. It removes only what names this cluster's folder, and removes data only with `--delete`.

import { type ClusterLayout, type Context, isSameFolder, unlessDamaged } from '@wherry/clusters/home';
import { counted } from '@wherry/formats';
import type { Progress } from '@wherry/kubectl';
import { describeError, Failure } from '@wherry/kubectl/failure';
import { limitsOf } from '../daemons/limits.ts';
import { findOrigin, type Origin } from '../daemons/origin.ts';
import { observeDaemons } from '../daemons/records.ts';
import { killOrphans, stopDaemons } from '../daemons/stop.ts';
import { restartEngine } from '../engine/crash.ts';
import { dockerAt, engineVersion } from '../engine/docker.ts';
import { dockerHost } from '../engine/provider.ts';
import { removeCgroup } from '../host/limit-cgroup.ts';
import { removeControlGroups } from '../nodes/cgroups.ts';
import { endContainers } from '../nodes/containerd.ts';
import { removeContainersAndNetwork, stopContainers } from '../nodes/containers.ts';
import { admitNeighbours } from '../nodes/neighbours.ts';
import { ownerOfName } from '../nodes/network.ts';
import { runNft } from '../nodes/nft.ts';
import { type ClusterConfig, nodeNames } from '../state/config.ts';
import { damagedFaults, markEnded, readFaults, removeFaultRecord } from '../state/fault-records.ts';
import { readConfig } from '../state/stored-config.ts';
import { containerdNodes, powerOff } from './containerd.ts';
import { removeClusterFolder } from './remove-folder.ts';
import { removeServerAddresses } from './server-addresses.ts';
import { clearKernelState } from './start-nodes.ts';

const STOP_GRACE_MS = 5_000;

/**
 * Stops all processes and containers of a cluster. With `remove` it also deletes all of the cluster's data. In a copy it
 * leaves alone what the files name outside the folder, since that is the original's.
 * @returns the daemons that did not exit on SIGTERM
 * @throws Failure when containers must be removed and their engine does not respond
 */
export async function down(
  context: Context,
  layout: ClusterLayout,
  remove: boolean,
  progress: Progress,
): Promise<readonly string[]> {
  const origin = findOrigin(layout);
  const isCopy = origin?.kind === 'copied';
  // In a copy without location.json, only the records say where it came from.
  const daemons = observeDaemons(layout).filter(({ state }) => !isCopy || state !== 'gone');
  const killed = await progress.step(
    'stopping daemons',
    async () => {
      const names = await stopDaemons(context, layout, daemons);
      await killOrphans(context, layout);
      return names;
    },
    () => (daemons.length === 0 ? undefined : `${counted(daemons.length, 'daemon')} stopped`),
  );
  if (!isCopy) {
    await releaseHost(context, layout, origin, remove, progress);
  }
  if (remove) {
    await removeClusterFolder(context, layout, isCopy);
  }
  return killed;
}

/** Ends the cluster's faults, addresses and containers. */
async function releaseHost(
  context: Context,
  layout: ClusterLayout,
  origin: Origin | undefined,
  remove: boolean,
  progress: Progress,
): Promise<void> {
  const former = origin?.layout;
  await undoLastingFaults(context, layout);
  await closeFaultRecords(context, layout);
  if (former !== undefined) {
    await Promise.all(containerdNodes(layout).map((node) => endContainers(context, former, node, STOP_GRACE_MS)));
  }
  await Promise.all(containerdNodes(layout).map((node) => powerOff(context, layout, node, STOP_GRACE_MS)));
  const config = unlessDamaged(() => readConfig(layout));
  // The original of a restored copy may run elsewhere, with these addresses.
  if (config !== undefined && origin?.kind !== 'restored') {
    await removeServerAddresses(context, config);
  }
  if (former === undefined) {
    return stopOrRemoveContainers(context, layout, config, remove, progress);
  }
  // The labels and mounts of the containers name the former path, so the containers cannot be used again.
  await stopOrRemoveContainers(context, former, config, true, progress);
}

/** A stopped cluster has nothing to undo, and the expiry process must not restart its daemons. */
async function closeFaultRecords(context: Context, layout: ClusterLayout): Promise<void> {
  for (const record of readFaults(layout)) {
    await markEnded(layout, record, context.clock.now()).catch((error: unknown) =>
      context.terminal.err(`  ! cannot record the end of fault ${record.id}: ${describeError(error)}`),
    );
  }
  for (const id of damagedFaults(layout)) {
    await removeFaultRecord(layout, id);
  }
}

/** A killed engine, the cgroups of limits and the host's nftables tables would outlast the cluster. */
async function undoLastingFaults(context: Context, layout: ClusterLayout): Promise<void> {
  const steps = readFaults(layout).flatMap((fault) => fault.steps.map(({ step }) => step));
  if (steps.some(({ act }) => act === 'killEngine')) {
    await restartEngine(context);
  }
  for (const { cgroup } of limitsOf(layout)) {
    removeCgroup(cgroup);
  }
  const losses = steps.flatMap((step) => (step.act === 'lose' ? [step.loss] : []));
  if (losses.length === 0) {
    return;
  }
  const { endLoss } = await import('@wherry/lab');
  // The rules time out in the kernel, so a table that stays must not prevent stopping the cluster.
  await runNft(context, losses.map(endLoss).join('\n')).catch((error: unknown) =>
    context.terminal.err(`  ! the nftables tables of its faults remain: ${describeError(error)}`),
  );
}

async function stopOrRemoveContainers(
  context: Context,
  layout: ClusterLayout,
  config: ClusterConfig | undefined,
  remove: boolean,
  progress: Progress,
): Promise<void> {
  const needsEngine = config !== undefined && config.nodes > 0 && config.runtime !== 'hollow';
  if (config !== undefined && !needsEngine) {
    return;
  }
  const host = dockerHost(context);
  const isEngineUp = (await engineVersion(host)) !== undefined;
  if (!isEngineUp) {
    // Without an engine there is nothing to stop, but the cluster's containers and network cannot be removed.
    if (needsEngine && remove) {
      throw new Failure(
        `Cannot remove the containers of cluster "${layout.name}": no Docker engine answers at ${host}`,
      );
    }
    return;
  }
  const docker = dockerAt(host);
  const owner = await ownerOfName(docker, layout.name);
  // Pods and cgroups may be left when the network and the nodes have been pruned.
  if (owner === undefined ? !needsEngine : !isSameFolder(owner || undefined, layout.folder)) {
    return;
  }
  await progress.step(
    'stopping containers',
    async () => {
      if (remove) {
        await removeContainersAndNetwork(docker, layout.name);
        await removeControlGroups(context, layout.name);
      } else {
        await stopContainers(docker, layout.name);
        for (const node of config === undefined ? [] : nodeNames(config)) {
          await clearKernelState(context, layout, node);
        }
      }
      await admitNeighbours(context, layout.name);
    },
    () => (remove ? 'containers and network removed' : 'containers stopped'),
  );
}
