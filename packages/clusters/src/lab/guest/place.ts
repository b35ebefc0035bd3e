import { join } from 'node:path';
import { Failure } from '@wherry/kubectl/failure';
import type { Context } from '../../context/context.ts';
import { type Place, RUN_LOCK } from '../../state/lab-runs.ts';
import { Locked, withLock, withLockInTurn } from '../../state/lock.ts';

/** A second process waits until the first has undone the run's changes. */
export function inTurnToTidy<T>(context: Context, place: Place, work: () => Promise<T>): Promise<T> {
  return withLockInTurn(context, { ...place, lock: join(place.folder, 'lab-tidy.lock') }, work);
}

/** Another run has the place. */
export class Occupied extends Failure {}

/** @throws Occupied */
export async function withPlace<T>({ pid }: Pick<Context, 'pid'>, place: Place, work: () => Promise<T>): Promise<T> {
  let hasBegun = false;
  try {
    return await withLock({ ...place, lock: join(place.folder, RUN_LOCK) }, pid, () => {
      hasBegun = true;
      return work();
    });
  } catch (error) {
    if (error instanceof Locked && !hasBegun) {
      throw new Occupied(`Another run of the lab is using cluster "${place.name}": wait until it has ended`);
    }
    throw error;
  }
}
