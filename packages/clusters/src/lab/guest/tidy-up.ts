import { join } from 'node:path';
import { describeError, Exit } from '@wherry/kubectl/failure';
import type { LabContext } from '../../lab-host/lab-context.ts';
import { type Place, placesOfCluster, RUN_LOCK, usedPlaces } from '../../state/lab-runs.ts';
import { clusterLayout, layoutAt } from '../../state/layout.ts';
import { holderOf } from '../../state/lock.ts';
import { endsWithItsRun, removeCluster } from './own-cluster.ts';
import { inTurnToTidy, Occupied, withPlace } from './place.ts';

export interface TidyFlags {
  readonly cluster?: string;
  /** The process ID of a run that was killed. What others have left stays. */
  readonly of?: string;
}

/**
 * `wherry lab tidy`.
 * @throws Exit if something is left
 */
export async function runTidy(context: LabContext, flags: TidyFlags): Promise<void> {
  const isDone = await tidyUp(context, flags);
  if (flags.cluster !== undefined) {
    await context.clusters.tidyInside(context, clusterLayout(context.home, flags.cluster));
  }
  if (!isDone) {
    throw new Exit(1);
  }
}

/**
 * Removes the clusters of runs that were killed, and undoes what interrupted runs have changed on other clusters.
 * @returns whether nothing of them is left
 */
async function tidyUp(caller: LabContext, { cluster, of }: TidyFlags): Promise<boolean> {
  // The command's own output may be data.
  const context = { ...caller, terminal: { ...caller.terminal, out: caller.terminal.err } };
  const places =
    cluster === undefined ? usedPlaces(context) : placesOfCluster(context, clusterLayout(context.home, cluster));
  let isDone = true;
  for (const place of places) {
    const tidy = async () => {
      const isChosen = of === undefined || holderOf(join(place.folder, RUN_LOCK))?.pid === Number(of);
      return !isChosen || (await withPlace(context, place, () => tidyPlace(context, place, of !== undefined)));
    };
    try {
      isDone = (await inTurnToTidy(context, place, tidy)) && isDone;
    } catch (error) {
      context.signal.throwIfAborted();
      // A run that goes on has left nothing yet.
      if (!(error instanceof Occupied)) {
        context.terminal.err(`Cannot remove what a run has left in ${place.folder}: ${describeError(error)}`);
        isDone = false;
      }
    }
  }
  return isDone;
}

async function tidyPlace(context: LabContext, place: Place, waits: boolean): Promise<boolean> {
  const layout = layoutAt(place.folder);
  if (!endsWithItsRun(layout)) {
    return (await import('./leave.ts')).leave(context, place, { waits });
  }
  context.terminal.err(`Removing cluster "${place.name}", whose run was killed`);
  await removeCluster(context, layout);
  return true;
}
