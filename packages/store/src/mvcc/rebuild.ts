import { toByteString } from '../schema/keys.ts';
import type { KeyValue, LeaseId, Revision } from '../schema/messages.ts';
import { Mvcc } from './mvcc.ts';
import { NO_VERSION } from './version-table.ts';

const NO_LEASE = 0 as LeaseId;
const EMPTY = Buffer.alloc(0);

/** One change in a backup. For a deletion, `kv` has only the key. */
export interface StoredChange {
  readonly revision: number;
  readonly sub: number;
  readonly deleted: boolean;
  readonly kv: KeyValue;
}

/** Builds a state from a backup's changes, oldest first. */
export class Rebuild {
  readonly #mvcc = new Mvcc();
  #last: { readonly revision: number; readonly sub: number } = { revision: 1, sub: -1 };

  lease(id: LeaseId, ttlSeconds: number): void {
    this.#mvcc.leases.grant(id, ttlSeconds);
  }

  /** @returns a description of the problem if the change is invalid, which makes the backup unusable */
  change({ revision, sub, deleted, kv }: StoredChange): string | undefined {
    const { revision: lastRevision, sub: lastSub } = this.#last;
    if (revision < lastRevision || (revision === lastRevision && sub <= lastSub)) {
      return `change ${revision}/${sub} comes after ${lastRevision}/${lastSub}`;
    }
    if (kv.key.length === 0) {
      return `change ${revision}/${sub} has no key`;
    }
    const isConsistent =
      kv.modRevision === revision && kv.version > 0 && kv.createRevision > 0 && kv.createRevision <= revision;
    if (!deleted && !isConsistent) {
      return `change ${revision}/${sub} says it is ${kv.modRevision}, version ${kv.version}`;
    }
    this.#last = { revision, sub };
    const { history, index, versions } = this.#mvcc;
    const fields = deleted
      ? { createRevision: 0 as Revision, version: 0, lease: NO_LEASE }
      : { createRevision: kv.createRevision, version: kv.version, lease: kv.lease };
    const value = versions.values.add(deleted ? EMPTY : kv.value);
    const meta = { ...fields, modRevision: revision as Revision, sub };
    history.push(this.#mvcc.restoreVersion(index.ensure(toByteString(kv.key)), meta, value));
    return undefined;
  }

  /**
   * Returns the finished state.
   * @param compactRevision the backup's compacted revision, or 0
   * @param bumpRevisions see `Mvcc.bumpRevision`
   */
  finish(compactRevision: number, bumpRevisions: number): Mvcc {
    const mvcc = this.#mvcc;
    const revision = Math.max(this.#last.revision, compactRevision) as Revision;
    mvcc.restoreCounters(revision, 0);
    mvcc.index.walk('', undefined, (key) => {
      const version = mvcc.versionAt(key, revision);
      if (version !== NO_VERSION) {
        mvcc.leases.move(key, NO_LEASE, mvcc.versions.lease(version));
      }
      return true;
    });
    if (compactRevision > 0) {
      mvcc.compact(compactRevision);
    }
    mvcc.bumpRevision(bumpRevisions);
    return mvcc;
  }
}
