import { existsSync } from 'node:fs';
import { join } from 'node:path';
import {
  type ClusterLayout,
  type Context,
  clusterLayout,
  endRunsOn,
  hasClusterData,
  hasRecord,
  unlessDamaged,
  withLockInTurn,
} from '@wherry/clusters/home';
import { Progress } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { hintFor } from '@wherry/presets';
import { ClusterContainer } from '../container/cluster-container.ts';
import { downContainer, findLostContainer } from '../container/lifecycle.ts';
import { readContainerRecord } from '../container/record.ts';
import { findOrigin } from '../daemons/origin.ts';
import { observeDaemons } from '../daemons/records.ts';
import { engineVersion } from '../engine/docker.ts';
import { findEndpoint } from '../engine/endpoint.ts';
import { down } from '../lifecycle/down.ts';
import { recordLocation } from '../lifecycle/record-location.ts';
import { removeClusterFolder } from '../lifecycle/remove-folder.ts';
import { removeSharedKubeconfig } from '../lifecycle/sudo-user.ts';
import { isForeignFolder, rejectSecondLink } from '../state/foreign-folder.ts';
import { similarCluster } from '../state/kubeconfig-cluster.ts';

/** `wherry down`, for a cluster on this host or inside a container. */
export async function runDown(context: Context, name: string, remove: boolean): Promise<void> {
  const { terminal, clock } = context;
  const layout = clusterLayout(context.home, name);
  rejectOtherKinds(layout, name);
  const noCluster = `There is no cluster "${name}" in ${context.home}`;
  const isForeign = isForeignFolder(layout);
  if (isForeign && remove) {
    throw new Failure(`${noCluster}: ${layout.folder} is not a cluster's folder, and stays`);
  }
  const hasFolder = existsSync(layout.folder) && !isForeign;
  // With --delete, continue: the engine may hold leftovers of a cluster whose folder was deleted by hand.
  if (!hasFolder && !remove) {
    terminal.err(noCluster + similarCluster(layout));
    return;
  }
  if (remove) {
    rejectSecondLink(join(context.home, name), layout, 'down --delete');
  }
  const origin = findOrigin(layout);
  // The folder of a cluster inside a container holds no data, so no copy of it stands for the cluster.
  const isCopy = origin?.kind === 'copied' || (origin?.kind === 'restored' && hasRecord(layout, 'container'));
  const progress = new Progress(terminal, clock);
  const stopCluster = async (): Promise<void> => {
    // The command that held the lock may have made the folder.
    rejectOtherKinds(layout, name);
    // A folder without location.json has its path only in the daemons' records, which are about to go.
    if (!remove && origin === undefined && observeDaemons(layout).length > 0) {
      await recordLocation(layout, progress);
    }
    if (isCopy) {
      progress.note(`this folder is a copy of ${origin.layout.folder}, whose cluster is left alone`);
    } else if (remove) {
      removeSharedKubeconfig(context, layout);
    }
    if (isCopy && hasRecord(layout, 'container')) {
      if (remove) {
        await removeClusterFolder(context, layout, true);
      }
      return;
    }
    const container = isCopy ? undefined : await findContainer(context, layout, origin?.layout ?? layout, remove);
    if (container !== undefined) {
      const done = () => `container ${container.record.container} ${remove ? 'removed with its volumes' : 'stopped'}`;
      await progress.step("stopping the cluster's container", () => downContainer(context, container, remove), done);
      if (remove) {
        await removeClusterFolder(context, layout, false);
      }
      return;
    }
    const killed = await down(context, layout, remove, progress);
    if (killed.length > 0) {
      terminal.err(`  ! did not exit on SIGTERM, and were killed: ${killed.join(', ')}`);
    }
  };
  if (!remove && !isCopy) {
    await endRunsOn(context, layout);
  }
  await withLockInTurn(context, layout, stopCluster, { freesSpace: true });
  if (!hasFolder) {
    terminal.err(noCluster + similarCluster(layout));
  } else {
    terminal.err(
      remove ? `Cluster "${name}" is removed` : `Cluster "${name}" is down; ${hintFor({ name }, 'up')} resumes it`,
    );
  }
}

function rejectOtherKinds(layout: ClusterLayout, name: string): void {
  if (hasRecord(layout, 'joined')) {
    throw new Failure(`"${name}" is a node that joined a cluster elsewhere: ${hintFor({ name }, 'reset')} undoes that`);
  }
  if (hasRecord(layout, 'machines')) {
    throw new Failure(`"${name}" has become a cluster of machines: run the command again`);
  }
}

/** @param former where the folder was when the cluster last started */
async function findContainer(
  context: Context,
  layout: ClusterLayout,
  former: ClusterLayout,
  remove: boolean,
): Promise<ClusterContainer | undefined> {
  const record = unlessDamaged(() => readContainerRecord(layout));
  if (record !== undefined) {
    return new ClusterContainer(context, former, record);
  }
  if (hasRecord(layout, 'cluster') || (!remove && hasClusterData(layout))) {
    return undefined;
  }
  const engine = findEndpoint(context);
  return (await engineVersion(engine.host)) === undefined ? undefined : findLostContainer(context, former, engine);
}
