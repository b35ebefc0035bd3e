// A place is the folder in which a run notes what it has to remove: its cluster's, or one for a cluster elsewhere.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { Failure } from '@wherry/kubectl/failure';
import type { Context } from '../../context/context.ts';
import { unlessCode } from '../../host/unless-code.ts';
import { namesIn } from '../../state/folder-contents.ts';
import { Locked, withLock } from '../../state/lock.ts';

export interface Place {
  readonly name: string;
  readonly folder: string;
}

export const RUN_LOCK = 'lab-run.lock';
/** Has the path of the folder, if its cluster ends with the run that made it. A copy of the folder is its user's. */
export const markOf = ({ folder }: Place): string => join(folder, 'made-by-lab-run');
export const visitFileOf = ({ folder }: Place): string => join(folder, 'lab-visit.json');

/** Holds a folder for each cluster that a run reaches by `--kubeconfig`. */
export const visitsFolder = ({ home }: Pick<Context, 'home'>): string => join(home, '.lab-visits');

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

/** The places of the runs that go on, and of those that were killed. */
export function usedPlaces(context: Pick<Context, 'home'>): readonly Place[] {
  const placesIn = (parent: string) =>
    (unlessCode(['EACCES'], () => namesIn(parent)) ?? []).map((name) => ({ name, folder: join(parent, name) }));
  const all = [context.home, visitsFolder(context)].flatMap(placesIn);
  return all.filter((place) => existsSync(markOf(place)) || existsSync(visitFileOf(place)));
}
