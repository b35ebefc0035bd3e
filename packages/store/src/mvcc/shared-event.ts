import type { Revision, WatchEvent } from '../schema/messages.ts';
import type { ChangeSource } from './change-source.ts';
import type { VersionRow } from './rows.ts';
import { NO_VERSION } from './version-table.ts';

/** A watch event that is built lazily, once, and shared by all watchers. */
export class SharedEvent {
  readonly kind: 'put' | 'delete';
  readonly revision: Revision;
  readonly #mvcc: ChangeSource;
  readonly #change: VersionRow;
  #plain: WatchEvent | undefined;
  #withPrevious: WatchEvent | undefined;

  constructor(mvcc: ChangeSource, change: VersionRow) {
    this.kind = mvcc.versions.isDeleted(change) ? 'delete' : 'put';
    this.revision = mvcc.versions.modRevision(change);
    this.#mvcc = mvcc;
    this.#change = change;
  }

  get sizeBytes(): number {
    return this.#mvcc.sizeOf(this.#change);
  }

  /** Call this before the next compaction step, which may reuse the change's row. */
  as(prevKv: boolean): WatchEvent {
    this.#plain ??= { kind: this.kind, kv: this.#mvcc.read(this.#change).detach() };
    if (!prevKv) {
      return this.#plain;
    }
    this.#withPrevious ??= this.#addPrevious(this.#plain);
    return this.#withPrevious;
  }

  #addPrevious(event: WatchEvent): WatchEvent {
    const { versions } = this.#mvcc;
    const previous = versions.previous(this.#change);
    if (previous === NO_VERSION || versions.isDeleted(previous)) {
      return event;
    }
    return { ...event, prevKv: this.#mvcc.read(previous).detach() };
  }
}
