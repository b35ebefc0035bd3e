// The store's state: every key with its recent versions. Reads are in range.ts, and writes in txn.ts.
//
// The problem. A client lists many keys in pages and then follows their changes, while others go on writing. It needs
// one consistent picture, and then every later change exactly once, also after it lost its connection.
//
// The idea. Multi-version concurrency control. One counter, the revision, numbers all changes to all keys, and a write
// adds a version instead of replacing one. A list reads all its pages at one revision, and a watch starts at the next.
// Kubernetes shows that number as `resourceVersion`.
//
// The invariant. A transaction that changes anything gets exactly one new revision, the same on every member. Any
// revision from `compactRevision` on can be read.
//
// Old versions count against the quota (`wherry lab run store-quota`), so compaction removes them. Then a client that
// pauses for too long must start again (`wherry lab run list-expired`).
//
// Upstream: etcd, server/storage/mvcc/kvstore.go.

import { assert } from '@wherry/formats';
import type { ByteString } from '../schema/keys.ts';
import type { LeaseId, Revision } from '../schema/messages.ts';
import type { SlabFiles } from '../slabs/slab.ts';
import type { SlabRef } from '../slabs/slabs.ts';
import { History } from './history.ts';
import { KeyIndex } from './key-index.ts';
import { KeyTable, keyColumns } from './key-table.ts';
import { LeaseTable } from './lease-table.ts';
import type { Refusal } from './refusal.ts';
import { RowReclaimer } from './row-reclaimer.ts';
import type { KeyRow, VersionRow } from './rows.ts';
import { VERSION_OVERHEAD_BYTES, Version } from './version.ts';
import { NO_VERSION, type VersionMeta, VersionTable } from './version-table.ts';
import { WatchHub } from './watch-hub.ts';

const NO_LEASE = 0 as LeaseId;
export const FIRST_REVISION = 1 as Revision;
const EMPTY = Buffer.alloc(0);
/** Value bytes that one `defragment` call may move. */
const MOVED_BYTES_MAX = 1 << 20;

/** Keys and versions are rows of tables outside the JavaScript heap. `Version` objects are created on demand. */
export class Mvcc {
  readonly keys = new KeyTable();
  readonly versions: VersionTable;
  readonly index: KeyIndex;
  readonly leases = new LeaseTable(this.keys);
  readonly history: History;
  readonly watches: WatchHub = new WatchHub(this);
  readonly #reclaimer: RowReclaimer;
  /** The revision never falls. No version is newer, apart from those in `#changes`. */
  #revision: Revision = FIRST_REVISION;
  /** Invariant: at most `#revision`. */
  #compactRevision = 0;
  #sizeBytes = 0;
  /** Number of changes at the front of `history` whose predecessors are already pruned. */
  #prunedChanges = 0;
  /** The open change set. Invariant: empty between transactions, so no reader sees a part of one. */
  #changes: VersionRow[] = [];
  /** Number of readers that currently block pruning. */
  #holds = 0;
  /** The key at which `defragment` resumes. */
  #cursor: ByteString = '';

  /** @param files where values go once there are many; without it they all stay in memory */
  constructor(files?: SlabFiles) {
    this.versions = new VersionTable(files);
    this.index = new KeyIndex(this.keys, this.versions);
    this.history = new History(this.versions);
    this.#reclaimer = new RowReclaimer(this.keys, this.versions);
  }

  /** Revision of the newest change set. */
  get revision(): Revision {
    return this.#revision;
  }

  /** The oldest revision that can be read, 0 if nothing was ever compacted. */
  get compactRevision(): number {
    return this.#compactRevision;
  }

  /** Bytes held by keys, values and history: what the quota limits. */
  get sizeBytes(): number {
    return this.#sizeBytes;
  }

  /** The revision of the open change set. */
  get nextRevision(): Revision {
    return (this.#revision + 1) as Revision;
  }

  /** True while a change set is open and has changed something. */
  get changed(): boolean {
    return this.#changes.length > 0;
  }

  read(version: VersionRow): Version {
    return new Version(this.keys, this.versions, version);
  }

  /** The version of a key at `revision`; `NO_VERSION` if the key did not exist then. */
  versionAt(key: KeyRow, revision: number): VersionRow {
    const { versions } = this;
    let version = this.keys.head(key);
    while (version !== NO_VERSION && versions.modRevision(version) > revision) {
      version = versions.previous(version);
    }
    return version === NO_VERSION || versions.isDeleted(version) ? NO_VERSION : version;
  }

  put(name: ByteString, value: Uint8Array, lease: LeaseId): void {
    const { versions } = this;
    const key = this.index.ensure(name);
    const previous = this.keys.head(key);
    const isNew = previous === NO_VERSION || versions.isDeleted(previous);
    const createRevision = isNew ? this.nextRevision : versions.createRevision(previous);
    const version = isNew ? 1 : versions.version(previous) + 1;
    this.leases.move(key, isNew ? NO_LEASE : versions.lease(previous), lease);
    this.#change(key, { createRevision, version, lease }, value, Number(isNew));
  }

  /** Writes a tombstone over a key that exists. */
  delete(key: KeyRow): void {
    const head = this.keys.head(key);
    assert(head !== NO_VERSION && !this.versions.isDeleted(head), () => `Key row ${key} is deleted, but has no value`);
    this.leases.move(key, this.versions.lease(head), NO_LEASE);
    this.#change(key, { createRevision: 0 as Revision, version: 0, lease: NO_LEASE }, EMPTY, -1);
  }

  /**
   * Commits the open change set as one revision and notifies watchers.
   * @returns the current revision
   */
  commit(): Revision {
    if (this.#changes.length > 0) {
      this.#revision = this.nextRevision;
      this.watches.commit(this.#changes);
      this.#changes = [];
    }
    return this.#revision;
  }

  /** Marks history below `revision` as compacted. `prune` removes it incrementally. */
  compact(revision: number): Refusal | undefined {
    assert(!this.changed, () => `Compaction within the change set of revision ${this.nextRevision}`);
    if (revision <= this.#compactRevision) {
      return { refused: 'compacted', compactRevision: this.#compactRevision };
    }
    if (revision > this.#revision) {
      return { refused: 'futureRevision' };
    }
    this.#compactRevision = revision;
    return undefined;
  }

  /**
   * Raises the revision and compacts everything before it (etcdutl's --bump-revision with --mark-compacted). A client
   * that has seen a newer state must then relist, and never sees the revision go back.
   */
  bumpRevision(revisions: number): void {
    this.#revision = (this.#revision + revisions) as Revision;
    if (revisions > 0) {
      this.#compactRevision = this.#revision;
    }
    while (!this.prune(Number.POSITIVE_INFINITY)) {}
  }

  /**
   * Performs up to `stepsMax` steps of pending compaction. Each step removes the predecessor of one change at or below
   * the compacted revision. Does nothing while a `hold` is active.
   * @returns true when there is nothing more to do now
   */
  prune(stepsMax: number): boolean {
    if (this.#holds > 0) {
      return true;
    }
    const { history, versions } = this;
    const reclaimed = this.#reclaimer.clear(stepsMax);
    for (let step = 0; step < stepsMax; step++) {
      const change = history.at(this.#prunedChanges);
      if (change === NO_VERSION || versions.modRevision(change) > this.#compactRevision) {
        this.#dropHistory();
        return reclaimed;
      }
      this.#prunedChanges++;
      const previous = versions.previous(change);
      if (previous !== NO_VERSION) {
        this.#forget(previous);
      }
      versions.cut(change);
    }
    this.#dropHistory();
    return false;
  }

  /** Blocks `prune` until the returned function is called. */
  hold(): () => void {
    let held = true;
    this.#holds++;
    return () => {
      if (held) {
        this.#holds--;
      }
      held = false;
    };
  }

  /** Keeps all current rows valid, even if compacted meanwhile, until the returned function is called. */
  pinRows(): () => void {
    return this.#reclaimer.pin(this.#revision);
  }

  /** Removes the files of a state that is no longer used, once no reader pins its rows. */
  discard(): void {
    this.#reclaimer.discard();
  }

  /**
   * Moves keys and values out of sparse slabs so that those can be freed. Visits about `versionsMax` versions, resuming
   * where the last call stopped.
   * @returns true when it has reached the last key, or no slab is sparse
   */
  defragment(versionsMax: number): boolean {
    const { keys, versions } = this;
    if (!keys.isFragmented && !versions.values.hasSparse) {
      return true;
    }

    let seen = 0;
    let movedBytes = 0;
    let next: ByteString = '';
    this.index.walk(this.#cursor, undefined, (key) => {
      if (seen >= versionsMax || movedBytes >= MOVED_BYTES_MAX) {
        next = keys.name(key);
        return false;
      }
      keys.defragment(key);
      for (let version = keys.head(key); version !== NO_VERSION; version = versions.previous(version)) {
        seen++;
        movedBytes += versions.defragment(version);
      }
      return true;
    });

    this.#cursor = next;
    return next === '';
  }

  /**
   * Adds a version from a snapshot or backup. A key's versions must come oldest first.
   * @param value a location in `versions.values`
   */
  restoreVersion(key: KeyRow, meta: VersionMeta, value: SlabRef): VersionRow {
    const { versions } = this;
    const previous = this.keys.head(key);
    const wasAlive = previous !== NO_VERSION && !versions.isDeleted(previous);
    return this.#add(key, meta, value, Number(meta.version > 0) - Number(wasAlive));
  }

  /** Completes a restore. */
  restoreCounters(revision: Revision, compactRevision: number): void {
    this.#revision = revision;
    this.#compactRevision = compactRevision;
  }

  #change(
    key: KeyRow,
    fields: { readonly createRevision: Revision; readonly version: number; readonly lease: LeaseId },
    value: Uint8Array,
    live: number,
  ): void {
    const meta = { ...fields, modRevision: this.nextRevision, sub: this.#changes.length };
    const head = this.keys.head(key);
    const newest = head === NO_VERSION ? 0 : this.versions.modRevision(head);
    assert(newest <= meta.modRevision, () => `A key of revision ${newest} is changed at ${meta.modRevision}`);
    const row = this.#add(key, meta, this.versions.values.add(value), live);
    this.#changes.push(row);
    this.history.push(row);
  }

  /** @param live the change in the number of live keys: -1, 0 or 1 */
  #add(key: KeyRow, meta: VersionMeta, value: SlabRef, live: number): VersionRow {
    const row = this.versions.add(key, meta, value, this.keys.head(key));
    this.keys.set(key, keyColumns.head, row);
    this.index.changed(key, meta.modRevision, live);
    this.#sizeBytes += this.sizeOf(row);
    return row;
  }

  sizeOf(version: VersionRow): number {
    return VERSION_OVERHEAD_BYTES + this.keys.length(this.versions.key(version)) + this.versions.length(version);
  }

  #forget(version: VersionRow): void {
    this.#sizeBytes -= this.sizeOf(version);
    assert(this.#sizeBytes >= 0, () => `Compaction has freed ${-this.#sizeBytes} bytes more than were stored`);
    this.#reclaimer.release(version);
  }

  /** Keeps the changes of the compacted revision itself, including tombstones, because a watch may start there. */
  #dropHistory(): void {
    const { history, keys, versions } = this;
    const dropped = Math.min(history.positionOf(this.#compactRevision), this.#prunedChanges);
    for (let position = 0; position < dropped; position++) {
      const change = history.at(position);
      if (!versions.isDeleted(change) || keys.head(versions.key(change)) !== change) {
        continue;
      }
      this.index.remove(versions.key(change));
      this.#forget(change);
    }
    history.drop(dropped);
    this.#prunedChanges -= dropped;
  }
}
