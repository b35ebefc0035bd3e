import { existsSync } from 'node:fs';
import { join } from 'node:path';
import {
  type ClusterLayout,
  type Context,
  clusterLayout,
  holdsCluster,
  unlessDamaged,
  withLockInTurn,
} from '@wherry/clusters/home';
import { Progress } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { hintFor } from '@wherry/presets';
import { findOrigin } from '../daemons/origin.ts';
import { observeDaemons } from '../daemons/records.ts';
import { daemonProgram } from '../daemons/start.ts';
import { killOrphans, stopDaemons } from '../daemons/stop.ts';
import { dockerAt } from '../engine/docker.ts';
import { removeClusterFolder } from '../lifecycle/remove-folder.ts';
import { removeContainers } from '../nodes/containers.ts';
import { type JoinedNode, readJoined } from '../specs/joined-node.ts';
import { isForeignFolder, rejectSecondLink } from '../state/foreign-folder.ts';
import { removeNetworkTraces } from './host.ts';

/** `wherry reset`: removes the node's daemons, pods and files from this host. It does not delete the Node object. */
export async function reset(context: Context, name: string, force: boolean): Promise<void> {
  const { terminal, clock } = context;
  const layout = clusterLayout(context.home, name);
  rejectCluster(layout);
  if (!existsSync(layout.folder)) {
    terminal.err(`This host has not joined a cluster as "${name}"`);
    return;
  }
  if (isForeignFolder(layout)) {
    throw new Failure(`${layout.folder} is not the folder of a joined node, and stays`);
  }
  rejectSecondLink(join(context.home, name), layout, 'reset --force');
  const origin = findOrigin(layout);
  const isCopy = origin?.kind === 'copied';
  // The node that a copy names, with its pods and routes, is the original's.
  const node = isCopy ? undefined : unlessDamaged(() => readJoined(layout));
  if (!force) {
    throw new Failure(`This ends the pods of node "${node?.name ?? name}" and removes its files: add --force`);
  }
  const progress = new Progress(terminal, clock);
  const removeNode = async (): Promise<void> => {
    // The command that held the lock may have made one.
    rejectCluster(layout);
    await progress.step(
      'stopping daemons',
      async () => {
        await stopDaemons(context, layout, observeDaemons(layout));
        await killOrphans(context, layout);
      },
      () => 'daemons stopped',
    );
    if (node?.runtime === 'docker') {
      await removePods(context, node, (origin?.layout ?? layout).name, progress);
    }
    await removeClusterFolder(context, layout, isCopy);
  };
  await withLockInTurn(context, layout, removeNode, { freesSpace: true });
  terminal.err(
    node === undefined
      ? `${layout.folder} is removed`
      : `Node "${node.name}" is reset. "kubectl delete node ${node.name}" makes the cluster forget it`,
  );
}

function rejectCluster(layout: ClusterLayout): void {
  if (holdsCluster(layout)) {
    throw new Failure(
      `${layout.folder} holds a cluster of this machine: ${hintFor(layout, 'down --delete')} removes it`,
    );
  }
}

function removePods(context: Context, node: JoinedNode, cluster: string, progress: Progress): Promise<void> {
  return progress.step(
    'removing containers, rules and routes',
    async () => {
      await removeContainers(dockerAt(node.engine), cluster, node.name);
      await removeNetworkTraces(context, await daemonProgram(context, 'proxy'));
    },
    () => 'containers, rules and routes removed',
  );
}
