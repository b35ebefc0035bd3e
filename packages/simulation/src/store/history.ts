import type { StoreWrite } from '@wherry/lab';
import type { WatchEvent } from '@wherry/store/client';
import { type RunningMember, range } from '@wherry/store/member';

export type { StoreWrite };

type OnState = (revision: number, writes: readonly StoreWrite[]) => void;

/**
 * Reports each write once and in order, as soon as the first member applies it. It reads the members' states directly,
 * so no fault of the network delays it, and it does not change the run. Nothing is kept.
 */
export class WriteFollower {
  /** The first revision that was not reported yet. */
  #nextRevision: number;
  readonly #onState: OnState | undefined;
  #needsState = true;
  readonly #onWrite: (write: StoreWrite) => void;
  /** How to stop following each member. */
  readonly #stops = new Map<string, () => void>();

  /** @param onState gets all that the first attached member has; the writes are then reported from there on */
  constructor(fromRevision: number, onWrite: (write: StoreWrite) => void, onState?: OnState) {
    this.#onState = onState;
    this.#nextRevision = fromRevision;
    this.#onWrite = onWrite;
  }

  /** Follows the member's process instead of its previous one. */
  attach(name: string, member: RunningMember): void {
    this.#stops.get(name)?.();
    const { replica } = member;
    if (this.#needsState) {
      this.#reportState(member);
    }
    const read = (): void => {
      const { watches } = replica.mvcc;
      for (let batch = watches.take(watcher); batch !== undefined; batch = watches.take(watcher)) {
        // The member has skipped these revisions with a snapshot, or they were compacted before anybody followed.
        if ('refused' in batch) {
          this.attach(name, member);
        } else {
          this.#report(batch.events);
        }
      }
    };
    const startRevision = Math.max(this.#nextRevision, replica.mvcc.compactRevision);
    const watcher = replica.mvcc.watches.add({ key: '\0', rangeEnd: '\0', startRevision }, () => queueMicrotask(read));
    this.#stops.set(name, () => replica.mvcc.watches.remove(watcher));
    read();
  }

  stop(): void {
    for (const stop of this.#stops.values()) {
      stop();
    }
  }

  /** The store is replaced by one that has this revision. */
  restart(revision: number): void {
    this.stop();
    this.#nextRevision = revision + 1;
    this.#needsState = true;
  }

  #reportState({ replica: { mvcc } }: RunningMember): void {
    this.#needsState = false;
    if (this.#onState === undefined) {
      return;
    }
    const found = range(mvcc, { key: '\0', rangeEnd: '\0' });
    if ('refused' in found) {
      throw new Error(`Cannot read the store's state: ${found.refused}`);
    }
    this.#nextRevision = found.revision + 1;
    const writes = found.kvs.map(({ key, value, modRevision }) => ({ key: String(key), value, revision: modRevision }));
    this.#onState(found.revision, writes);
  }

  #report(events: readonly WatchEvent[]): void {
    const from = this.#nextRevision;
    for (const { kind, kv } of events) {
      if (kv.modRevision < from) {
        continue;
      }
      this.#nextRevision = kv.modRevision + 1;
      this.#onWrite({ key: String(kv.key), value: kind === 'put' ? kv.value : undefined, revision: kv.modRevision });
    }
  }
}
