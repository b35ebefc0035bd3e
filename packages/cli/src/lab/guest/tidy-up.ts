import { join } from 'node:path';
import { describeError } from '@wherry/kubectl/failure';
import type { Context } from '../../context/context.ts';
import { layoutAt } from '../../state/layout.ts';
import { withLockInTurn } from '../../state/lock.ts';
import { endsWithItsRun, removeCluster } from './own-cluster.ts';
import { Occupied, type Place, usedPlaces, withPlace } from './place.ts';
import { readVisit } from './visit-record.ts';

/** Removes the clusters of runs that were killed, and undoes what such runs have changed on other clusters. */
export async function tidyUp(caller: Context): Promise<void> {
  // The command's own output may be data.
  const context = { ...caller, terminal: { ...caller.terminal, out: caller.terminal.err } };
  for (const place of usedPlaces(context)) {
    // A second command waits, and so finds the place tidy.
    const turn = { ...place, lock: join(place.folder, 'lab-tidy.lock') };
    try {
      await withLockInTurn(context, turn, () => withPlace(context, place, () => tidyPlace(context, place)));
    } catch (error) {
      context.signal.throwIfAborted();
      if (!(error instanceof Occupied)) {
        context.terminal.err(`Cannot remove what a run has left in ${place.folder}: ${describeError(error)}`);
      }
    }
  }
}

async function tidyPlace(context: Context, place: Place): Promise<void> {
  const layout = layoutAt(place.folder);
  if (endsWithItsRun(layout)) {
    context.terminal.err(`Removing cluster "${place.name}", whose run was killed`);
    await removeCluster(context, layout);
  } else if (readVisit(place) !== 'missing') {
    await (await import('./leave.ts')).leave(context, place);
  }
}
