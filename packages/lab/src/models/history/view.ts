import { type ApiObject, objectKey, type Resource } from '@wherry/api';
import { kindOf, type StoreHistory } from './store-history.ts';

/** The objects of one kind at one revision. */
export interface Snapshot<T> {
  readonly revision: number;
  readonly objects: readonly T[];
}

/**
 * What a daemon could have seen when it decided on a write. For each kind, that is any revision from the one that its
 * cache had before the decision, up to the one that the store had when the request was sent.
 */
export class View {
  readonly history: StoreHistory;
  readonly lastRevision: number;
  readonly #firstRevision: (kind: string) => number;

  constructor(history: StoreHistory, firstRevision: (kind: string) => number, lastRevision: number) {
    this.history = history;
    this.lastRevision = lastRevision;
    this.#firstRevision = firstRevision;
  }

  firstRevision(kind: string): number {
    return Math.max(this.history.firstRevision, Math.min(this.#firstRevision(kind), this.lastRevision));
  }

  /** Returns the view for a decision that may have been made as early as this revision. */
  since(revision: number): View {
    const earlierMs = this.history.between(undefined, revision - 1, revision)[0]?.atMs ?? 0;
    const oldest = this.history.revisionAt(earlierMs - CACHE_AGE_MS_MAX);
    return new View(this.history, (kind) => Math.min(oldest, this.#firstRevision(kind)), this.lastRevision);
  }

  /** The versions of one name, oldest first. Undefined stands for a time at which no object had that name. */
  versions<T extends ApiObject>(resource: Resource<T> | string, key: string): readonly (T | undefined)[] {
    const kind = typeof resource === 'string' ? resource : kindOf(resource);
    const first = this.firstRevision(kind);
    const later = this.history
      .writesOf<T>(kind, key)
      .filter(({ revision }) => revision > first && revision <= this.lastRevision);
    return [this.history.writeAt<T>(kind, key, first)?.after, ...later.map(({ after }) => after)];
  }

  /** Returns the same as `versions`, without the times at which there was no object. */
  existing<T extends ApiObject>(resource: Resource<T> | string, key: string): readonly T[] {
    return this.versions(resource, key).filter((version) => version !== undefined);
  }

  /** Every version of every object of a kind. */
  all<T extends ApiObject>(resource: Resource<T>): readonly T[] {
    return this.history.keys(kindOf(resource)).flatMap((key) => this.existing(resource, key));
  }

  /** Whether there is a revision at which the objects of a kind pass a test. */
  some<T extends ApiObject>(resource: Resource<T>, test: (snapshot: Snapshot<T>) => boolean): boolean {
    for (const snapshot of this.snapshots(resource)) {
      if (test(snapshot)) {
        return true;
      }
    }
    return false;
  }

  /** The objects of a kind at each revision that the daemon could have seen, oldest first. */
  *snapshots<T extends ApiObject>(resource: Resource<T>): Iterable<Snapshot<T>> {
    const kind = kindOf(resource);
    const first = this.firstRevision(kind);
    const objects = new Map<string, T>();
    for (const key of this.history.keys(kind)) {
      const object = this.history.writeAt<T>(kind, key, first)?.after;
      if (object !== undefined) {
        objects.set(key, object);
      }
    }
    yield { revision: first, objects: [...objects.values()] };

    for (const { revision, key, after } of this.history.between<T>(kind, first, this.lastRevision)) {
      if (after === undefined) {
        objects.delete(key);
      } else {
        objects.set(key, after);
      }
      yield { revision, objects: [...objects.values()] };
    }
  }

  /** The objects of any kind that pass a test in every version that the daemon could have seen. */
  always(test: (object: ApiObject) => boolean): readonly ApiObject[] {
    const present = this.history.stateAt(this.lastRevision).all().filter(test);
    return present.filter((object) =>
      this.versions(kindOf(object), objectKey(object)).every((version) => version !== undefined && test(version)),
    );
  }
}

/** How old the caches may have been at a time of which only the store's revision is known. */
const CACHE_AGE_MS_MAX = 120_000;
