import type { WatchBatch, WatchEvent } from '../../../../packages/store/src/schema/messages.ts';

/** What one revision did to one key. */
export interface Change {
  readonly key: string;
  /** Undefined for a delete. */
  readonly value: string | undefined;
  readonly revision: number;
  readonly createRevision: number;
  readonly version: number;
  readonly lease: number;
}

/** The global history, built from the members' watches. They must agree on every revision. */
export class History {
  readonly #revisions: (readonly Change[])[] = [];
  readonly #byKey = new Map<string, Change[]>();

  get revision(): number {
    return Math.max(1, this.#revisions.length - 1);
  }

  /**
   * Records a batch of a watch on all keys, which must start at `next`.
   * @returns the revision at which the following batch must start
   */
  record(who: string, next: number, { revision, events }: WatchBatch): number {
    let due = next;
    for (let at = 0; at < events.length;) {
      const { modRevision } = (events[at] as WatchEvent).kv;
      if (modRevision !== due) {
        throw new Error(`Watch of ${who} told of revision ${modRevision} where ${due} was due`);
      }
      const changes: Change[] = [];
      for (; events[at]?.kv.modRevision === modRevision; at++) {
        changes.push(changeOf(events[at] as WatchEvent));
      }
      this.#take(who, modRevision, changes);
      due++;
    }
    if (due !== revision + 1) {
      throw new Error(`Watch of ${who} reached ${revision} without telling of ${due}`);
    }
    return due;
  }

  changesAt(revision: number): readonly Change[] {
    return this.#revisions[revision] ?? [];
  }

  /** The key as of a revision; undefined if it did not exist then. */
  valueAt(key: string, revision: number): Change | undefined {
    const changes = this.#byKey.get(key) ?? [];
    let low = 0;
    for (let high = changes.length; low < high;) {
      const middle = (low + high) >> 1;
      if ((changes[middle] as Change).revision <= revision) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    const last = changes[low - 1];
    return last?.value === undefined ? undefined : last;
  }

  /** All keys as of a revision. */
  stateAt(revision: number): Change[] {
    return [...this.#byKey.keys()].sort().flatMap((key) => this.valueAt(key, revision) ?? []);
  }

  *all(): Iterable<Change> {
    for (const changes of this.#revisions) {
      yield* changes ?? [];
    }
  }

  #take(who: string, revision: number, changes: readonly Change[]): void {
    const known = this.#revisions[revision];
    if (known === undefined) {
      if (revision !== this.revision + 1) {
        throw new Error(`Nobody has told of revision ${this.revision + 1}`);
      }
      this.#revisions[revision] = changes;
      for (const change of changes) {
        const ofKey = this.#byKey.get(change.key);
        if (ofKey === undefined) {
          this.#byKey.set(change.key, [change]);
        } else {
          ofKey.push(change);
        }
      }
      return;
    }
    if (known.length === changes.length && known.every((change, i) => isSame(change, changes[i]))) {
      return;
    }
    throw new Error(`Revision ${revision} is ${textOf(changes)} for ${who}, and was ${textOf(known)}`);
  }
}

export function textOf(changes: readonly Change[]): string {
  const one = ({ key, value, version, revision }: Change) => `${key}=${value ?? '(deleted)'} v${version}@${revision}`;
  return changes.length === 0 ? 'nothing' : changes.map(one).join(', ');
}

function changeOf({ kind, kv }: WatchEvent): Change {
  return {
    key: kv.key.toString('latin1'),
    value: kind === 'put' ? kv.value.toString('latin1') : undefined,
    revision: kv.modRevision,
    createRevision: kv.createRevision,
    version: kv.version,
    lease: Number(kv.lease),
  };
}

function isSame(one: Change, other: Change | undefined): boolean {
  return (
    one.key === other?.key &&
    one.value === other.value &&
    one.createRevision === other.createRevision &&
    one.version === other.version &&
    one.lease === other.lease
  );
}
