import { readFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { writeAtomically } from '@wherry/daemon';
import { Failure } from '@wherry/kubectl/failure';
import { hintFor } from '@wherry/presets';
import { uninterrupted } from '../../context/context.ts';
import { unlessCode } from '../../host/unless-code.ts';
import type { LabContext } from '../../lab-host/lab-context.ts';
import { holdsCluster, namesIn } from '../../state/folder-contents.ts';
import { markOf, RUN_LOCK } from '../../state/lab-runs.ts';
import { type ClusterLayout, clusterLayout, NAME_CHARACTERS_MAX } from '../../state/layout.ts';
import { Occupied, withPlace } from './place.ts';

/** One experiment can have at most this many clusters, running or kept. */
const CLUSTERS_MAX = 99;

/**
 * Gives `work` a folder that nothing else has, and removes the cluster that it makes there, however it ends.
 * @param name gets a number if it is taken
 */
export async function withOwnCluster(
  context: LabContext,
  { name, keeps }: { readonly name: string; readonly keeps: boolean },
  work: (layout: ClusterLayout) => Promise<void>,
): Promise<void> {
  for (let number = 1; number <= CLUSTERS_MAX; number++) {
    const suffix = number === 1 ? '' : `-${number}`;
    const layout = clusterLayout(context.home, name.slice(0, NAME_CHARACTERS_MAX - suffix.length) + suffix);
    const isFree = () => namesIn(layout.folder).every((file) => file === RUN_LOCK);
    const use = async (): Promise<boolean> => {
      if (!isFree()) {
        return false;
      }
      await (keeps ? workAndKeep : workAndRemove)(context, layout, work);
      return true;
    };
    const unlessOccupied = (error: unknown) => (error instanceof Occupied ? false : Promise.reject(error));
    if (isFree() && (await withPlace(context, layout, use).catch(unlessOccupied))) {
      return;
    }
  }
  throw new Failure(`There are ${CLUSTERS_MAX} clusters called "${name}…" already: "wherry clusters" lists them`);
}

type Work = (layout: ClusterLayout) => Promise<void>;

async function workAndKeep({ terminal }: LabContext, layout: ClusterLayout, work: Work): Promise<void> {
  try {
    await work(layout);
  } finally {
    if (holdsCluster(layout)) {
      terminal.err(`Cluster "${layout.name}" is kept; ${hintFor(layout, 'down --delete')} removes it`);
    }
  }
}

async function workAndRemove(context: LabContext, layout: ClusterLayout, work: Work): Promise<void> {
  await writeAtomically(markOf(layout), layout.folder);
  try {
    await work(layout);
  } finally {
    await removeCluster(context, layout);
  }
}

export const endsWithItsRun = (layout: ClusterLayout): boolean =>
  unlessCode(['ENOENT'], () => readFileSync(markOf(layout), 'utf8')) === layout.folder;

/** Ctrl-C does not interrupt it. */
export async function removeCluster(context: LabContext, layout: ClusterLayout): Promise<void> {
  if (!holdsCluster(layout)) {
    await rm(layout.folder, { recursive: true, force: true });
    return;
  }
  await context.clusters.remove(uninterrupted(context), layout);
}
