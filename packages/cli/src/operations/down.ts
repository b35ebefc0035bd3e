import { existsSync } from 'node:fs';
import { Progress } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { ClusterContainer } from '../container/cluster-container.ts';
import { downContainer, findLostContainer } from '../container/lifecycle.ts';
import { readContainerRecord } from '../container/record.ts';
import type { Context } from '../context/context.ts';
import { engineVersion } from '../engine/docker.ts';
import { findEndpoint } from '../engine/endpoint.ts';
import { down } from '../lifecycle/down.ts';
import { removeSharedKubeconfig } from '../lifecycle/sudo-user.ts';
import { hasClusterData, hasRecord } from '../state/folder-contents.ts';
import { unlessDamaged } from '../state/format-version.ts';
import { type ClusterLayout, clusterLayout } from '../state/layout.ts';
import { withLock } from '../state/lock.ts';

/** `wherry down`, for a cluster on this host or inside a container. */
export async function runDown(context: Context, name: string, remove: boolean): Promise<void> {
  const { terminal, clock } = context;
  const layout = clusterLayout(context.home, name);
  if (hasRecord(layout, 'joined'))
    throw new Failure(`"${name}" is a node that joined a cluster elsewhere: "wherry reset --name ${name}" undoes that`);
  // With --delete, continue: the engine may hold leftovers of a cluster whose folder was deleted by hand.
  if (!existsSync(layout.folder) && !remove) {
    terminal.err(`There is no cluster "${name}" in ${context.home}`);
    return;
  }
  const progress = new Progress(terminal, clock);
  await withLock(
    layout,
    context.pid,
    async () => {
      if (remove) removeSharedKubeconfig(context, layout);
      const container = await findContainer(context, layout, remove);
      if (container !== undefined) {
        const done = () => `container ${container.record.container} ${remove ? 'removed with its volumes' : 'stopped'}`;
        return progress.step("stopping the cluster's container", () => downContainer(context, container, remove), done);
      }
      const killed = await down(context, layout, remove, progress);
      if (killed.length > 0) terminal.err(`  ! did not exit on SIGTERM, and were killed: ${killed.join(', ')}`);
    },
    { freesSpace: true },
  );
  terminal.err(remove ? `Cluster "${name}" is removed` : `Cluster "${name}" is down; "wherry up" resumes it`);
}

async function findContainer(
  context: Context,
  layout: ClusterLayout,
  remove: boolean,
): Promise<ClusterContainer | undefined> {
  const record = unlessDamaged(() => readContainerRecord(layout));
  if (record !== undefined) return new ClusterContainer(context, layout, record);
  if (hasRecord(layout, 'cluster') || (!remove && hasClusterData(layout))) return undefined;
  const engine = findEndpoint(context);
  return (await engineVersion(engine.host)) === undefined ? undefined : findLostContainer(context, layout, engine);
}
