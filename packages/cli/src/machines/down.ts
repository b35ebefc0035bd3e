import { join } from 'node:path';
import { type ClusterLayout, type Context, unlessDamaged, withLockInTurn } from '@wherry/clusters/home';
import { Progress } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import { hintFor } from '@wherry/presets';
import type Docker from 'dockerode';
import { findOrigin } from '../daemons/origin.ts';
import { connectEngine, engineVersion } from '../engine/docker.ts';
import { findEndpoint } from '../engine/endpoint.ts';
import { removeClusterFolder } from '../lifecycle/remove-folder.ts';
import { removeSharedKubeconfig } from '../lifecycle/sudo-user.ts';
import { removeFaultRecords } from '../state/fault-records.ts';
import { rejectSecondLink } from '../state/foreign-folder.ts';
import { hasMachineData, machinesPrefix, removeMachines, stopMachines } from './containers.ts';
import { requireEngine } from './engine.ts';
import { readMachinesRecord } from './record.ts';

/** `wherry down` for machines. It finds them by their labels, so it works with a damaged record too. */
export async function downMachines(context: Context, layout: ClusterLayout, remove: boolean): Promise<void> {
  const progress = new Progress(context.terminal, context.clock);
  const down = async (): Promise<void> => {
    if (remove && findOrigin(layout)?.kind === 'copied') {
      progress.note('this folder is a copy, and the machines of the original are left alone');
      return removeClusterFolder(context, layout, true);
    }
    rejectCopiedFolder(layout);
    const record = unlessDamaged(() => readMachinesRecord(layout));
    const engine = record?.engine ?? findEndpoint(context);
    await requireEngine(context, engine);
    const docker = connectEngine(engine);
    const prefix = record?.prefix ?? machinesPrefix(layout);
    // First, since the end of a fault would start a killed machine again.
    await removeFaultRecords(layout);
    await progress.step(
      'stopping the machines',
      () => (remove ? deleteCluster(context, layout, docker, prefix) : stopMachines(docker, prefix)),
      () => (remove ? 'machines removed with their volumes' : 'machines shut down'),
    );
  };
  await withLockInTurn(context, layout, down, { freesSpace: true });
}

/** @param name as the user gave it; the layout may be that of a link's target */
export async function runMachinesDown(
  context: Context,
  layout: ClusterLayout,
  name: string,
  remove: boolean,
): Promise<void> {
  if (remove) {
    rejectSecondLink(join(context.home, name), layout, 'down --delete');
  }
  await downMachines(context, layout, remove);
  context.terminal.err(
    remove ? `Cluster "${name}" is removed` : `Cluster "${name}" is down; ${hintFor({ name }, 'up')} resumes it`,
  );
}

export async function deleteCluster(
  context: Context,
  layout: ClusterLayout,
  docker: Docker,
  prefix: string,
): Promise<void> {
  await removeMachines(docker, prefix);
  removeSharedKubeconfig(context, layout);
  await removeClusterFolder(context, layout, false);
}

/** Implements `down --delete` for a cluster whose folder was deleted by hand. */
export async function removeLostMachines(context: Context, layout: ClusterLayout): Promise<void> {
  const engine = findEndpoint(context);
  if ((await engineVersion(engine.host)) === undefined) {
    return;
  }
  const docker = connectEngine(engine);
  if (!(await hasMachineData(docker, machinesPrefix(layout)))) {
    return;
  }
  await removeMachines(docker, machinesPrefix(layout));
  context.terminal.err('  ✓ machines of the deleted folder removed with their volumes');
}

/** The folder only points to the machines, so a copy of it is no second cluster. */
export function rejectCopiedFolder(layout: ClusterLayout): void {
  const origin = findOrigin(layout);
  if (origin?.kind === 'copied') {
    throw new Failure(`${layout.folder} is a copy of ${origin.layout.folder}, and has no machines of its own`);
  }
}
