import { assert } from '@wherry/formats';
import type { ByteString } from '../schema/keys.ts';
import type { Revision, WatchBatch, WatchEvent, WatchRequest } from '../schema/messages.ts';
import type { ChangeSource } from './change-source.ts';
import type { Refusal } from './refusal.ts';
import type { VersionRow } from './rows.ts';
import { SharedEvent } from './shared-event.ts';
import { type Span, spanHolds, toSpan } from './span.ts';
import { NO_VERSION } from './version-table.ts';

/** Pending events above which a watcher falls behind and must catch up from history. */
export const WATCHER_PENDING_MAX = 4096;
/** Changes scanned per catch-up step, so that one watcher does not block the event loop. */
const CATCH_UP_CHANGES_MAX = 2048;
/** Payload after which a batch is closed (at the end of a revision). */
const BATCH_BYTES_MAX = 1 << 20;

/** One watch. A `synced` watcher receives each commit; one that is `behind` (etcd's unsynced) reads history. */
export interface Watcher {
  readonly span: Span;
  readonly prevKv: boolean;
  readonly noPut: boolean;
  readonly noDelete: boolean;
  readonly onReady: () => void;
  state: 'synced' | 'behind' | 'closed';
  /** The first revision not yet delivered. */
  nextRevision: number;
  /** The matching events that were not taken yet. Only a synced watcher has any. */
  pending: WatchEvent[];
  pendingBytes: number;
}

/**
 * Delivers changes to watchers, which pull them. A slow watcher falls `behind` and later reads from history, so it
 * never blocks writes and its memory is bounded. Upstream's counterpart: etcd, server/storage/mvcc/watchable_store.go.
 */
export class WatchHub {
  readonly #mvcc: ChangeSource;
  readonly #byKey = new Map<ByteString, Set<Watcher>>();
  readonly #ranges = new Set<Watcher>();
  #count = 0;

  constructor(mvcc: ChangeSource) {
    this.#mvcc = mvcc;
  }

  get size(): number {
    return this.#count;
  }

  /** @param onReady called, at most once until the next `take`, when there is something to take */
  add(request: WatchRequest, onReady: () => void): Watcher {
    const start = request.startRevision ?? 0;
    const next = this.#mvcc.revision + 1;
    const watcher: Watcher = {
      span: toSpan(request),
      prevKv: request.prevKv === true,
      noPut: request.filters?.includes('noPut') === true,
      noDelete: request.filters?.includes('noDelete') === true,
      onReady,
      state: start === 0 || start >= next ? 'synced' : 'behind',
      nextRevision: start === 0 ? next : start,
      pending: [],
      pendingBytes: 0,
    };
    this.#count++;
    if (watcher.span.single) {
      const watchers = this.#byKey.get(watcher.span.start) ?? new Set();
      this.#byKey.set(watcher.span.start, watchers.add(watcher));
    } else {
      this.#ranges.add(watcher);
    }
    return watcher;
  }

  remove(watcher: Watcher): void {
    if (watcher.state === 'closed') {
      return;
    }
    watcher.state = 'closed';
    watcher.pending = [];
    this.#count--;
    this.#ranges.delete(watcher);
    const watchers = this.#byKey.get(watcher.span.start);
    if (watcher.span.single && watchers?.delete(watcher) === true && watchers.size === 0) {
      this.#byKey.delete(watcher.span.start);
    }
  }

  /** Offers a committed change set to the synced watchers. */
  commit(changes: readonly VersionRow[]): void {
    if (this.#count === 0) {
      return;
    }
    const { keys, versions } = this.#mvcc;
    for (const change of changes) {
      const name = keys.name(versions.key(change));
      const event = new SharedEvent(this.#mvcc, change);
      const exact = this.#byKey.get(name);
      if (exact !== undefined) {
        for (const watcher of exact) {
          this.#offer(watcher, event);
        }
      }
      for (const watcher of this.#ranges) {
        if (spanHolds(watcher.span, name)) {
          this.#offer(watcher, event);
        }
      }
    }
  }

  /**
   * The watcher's next events, in whole revisions. `undefined` means that everything up to the current revision has
   * been delivered. An empty batch means that the watcher is catching up: call again.
   */
  take(watcher: Watcher): WatchBatch | Refusal | undefined {
    if (watcher.state === 'closed') {
      return undefined;
    }
    if (watcher.state === 'behind') {
      return this.#catchUp(watcher);
    }
    if (watcher.pending.length === 0) {
      return undefined;
    }
    const events = watcher.pending;
    watcher.pending = [];
    watcher.pendingBytes = 0;
    const { revision } = this.#mvcc;
    watcher.nextRevision = revision + 1;
    return { revision, events, progress: false };
  }

  /**
   * Moves all watchers to the state that a leader's snapshot installed. Each resumes from the new history, or fails as
   * compacted.
   */
  moveTo(successor: WatchHub): void {
    for (const watcher of this.watchers) {
      this.#fallBehind(watcher);
    }
    successor.#count = this.#count;
    for (const watcher of this.#ranges) {
      successor.#ranges.add(watcher);
    }
    for (const [key, watchers] of this.#byKey) {
      successor.#byKey.set(key, watchers);
    }
  }

  get watchers(): readonly Watcher[] {
    return [...this.#ranges, ...[...this.#byKey.values()].flatMap((set) => [...set])];
  }

  #offer(watcher: Watcher, event: SharedEvent): void {
    if (watcher.state !== 'synced' || event.revision < watcher.nextRevision || !passes(watcher, event)) {
      return;
    }
    // Pending events are sent as one batch, which must stay small. Catching up from history splits them.
    if (watcher.pending.length >= WATCHER_PENDING_MAX || watcher.pendingBytes >= BATCH_BYTES_MAX) {
      this.#fallBehind(watcher);
      return;
    }
    watcher.pending.push(event.as(watcher.prevKv));
    watcher.pendingBytes += event.sizeBytes;
    if (watcher.pending.length === 1) {
      watcher.onReady();
    }
  }

  #fallBehind(watcher: Watcher): void {
    if (watcher.state === 'synced') {
      const untaken = watcher.pending[0]?.kv.modRevision ?? this.#mvcc.revision + 1;
      watcher.nextRevision = Math.max(watcher.nextRevision, untaken);
      watcher.state = 'behind';
    }
    watcher.pending = [];
    watcher.pendingBytes = 0;
    watcher.onReady();
  }

  #catchUp(watcher: Watcher): WatchBatch | Refusal {
    const { history, keys, revision, compactRevision, versions } = this.#mvcc;
    if (watcher.nextRevision < compactRevision) {
      this.remove(watcher);
      return { refused: 'compacted', compactRevision };
    }
    const events: WatchEvent[] = [];
    let position = history.positionOf(watcher.nextRevision);
    let scanned = 0;
    let sizeBytes = 0;
    let upTo = watcher.nextRevision - 1;
    for (let change = history.at(position); change !== NO_VERSION; change = history.at(++position)) {
      const modRevision = versions.modRevision(change);
      assert(modRevision >= upTo, () => `The history has revision ${modRevision} after ${upTo}`);
      // A batch may end only between revisions.
      if (modRevision !== upTo && (scanned >= CATCH_UP_CHANGES_MAX || sizeBytes >= BATCH_BYTES_MAX)) {
        break;
      }
      upTo = modRevision;
      scanned++;
      if (!spanHolds(watcher.span, keys.name(versions.key(change)))) {
        continue;
      }
      const event = new SharedEvent(this.#mvcc, change);
      if (!passes(watcher, event)) {
        continue;
      }
      events.push(event.as(watcher.prevKv));
      sizeBytes += event.sizeBytes;
    }
    const caughtUp = history.at(position) === NO_VERSION;
    const reached = (caughtUp ? Math.max(revision, watcher.nextRevision - 1) : upTo) as Revision;
    watcher.nextRevision = reached + 1;
    if (caughtUp) {
      watcher.state = 'synced';
    }
    return { revision: reached, events, progress: false };
  }
}

function passes(watcher: Watcher, event: SharedEvent): boolean {
  return event.kind === 'delete' ? !watcher.noDelete : !watcher.noPut;
}
