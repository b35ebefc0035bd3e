import type { ByteString } from '../schema/keys.ts';
import type { Mvcc } from './mvcc.ts';
import { RowList } from './row-list.ts';
import type { KeyRow, VersionRow } from './rows.ts';
import type { Version } from './version.ts';
import { NO_VERSION, type VersionTable } from './version-table.ts';

/**
 * Iterates over the current state in revision order, as etcd's backend stores it: each key's version at the compacted
 * revision, then every later change. It collects only row numbers, incrementally, and pins those rows until disposed.
 */
export class RevisionWalk implements Disposable {
  readonly revision: number;
  readonly compactRevision: number;
  readonly #mvcc: Mvcc;
  readonly #releaseHistory: () => void;
  readonly #releaseRows: () => void;
  /** Versions at or below the compacted revision, as one sorted run per `collect` call. */
  readonly #old: Int32Array[] = [];
  readonly #recent = new RowList<VersionRow>();
  #cursor: ByteString | undefined = '';

  constructor(mvcc: Mvcc) {
    this.#mvcc = mvcc;
    this.revision = mvcc.revision;
    this.compactRevision = mvcc.compactRevision;
    this.#releaseHistory = mvcc.hold();
    this.#releaseRows = mvcc.pinRows();
    if (mvcc.compactRevision === 0) {
      this.#cursor = undefined;
    }
  }

  /** Visits up to `countMax` keys or changes. Call it until it returns true; pruning may then resume. */
  collect(countMax: number): boolean {
    if (this.#cursor !== undefined) {
      this.#collectOld(this.#cursor, countMax);
      return false;
    }
    const { history, versions } = this.#mvcc;
    // Positions are stable, because the hold keeps history from being dropped.
    const next = history.positionOf(this.compactRevision + 1) + this.#recent.length;
    for (let at = next; at < next + countMax; at++) {
      const change = history.at(at);
      if (change === NO_VERSION || versions.modRevision(change) > this.revision) {
        this.#releaseHistory();
        return true;
      }
      this.#recent.push(change);
    }
    return false;
  }

  [Symbol.dispose](): void {
    this.#releaseHistory();
    this.#releaseRows();
  }

  /** The collected versions, oldest first. May be iterated more than once. */
  *versions(): Generator<Version> {
    for (const row of this.rows()) {
      yield this.#mvcc.read(row);
    }
  }

  *rows(): Generator<VersionRow, undefined> {
    yield* merge(this.#mvcc.versions, this.#old);
    for (let position = 0; position < this.#recent.length; position++) {
      yield this.#recent.at(position);
    }
  }

  #collectOld(start: ByteString, keysMax: number): void {
    const run: VersionRow[] = [];
    let seen = 0;
    const { index, keys, versions } = this.#mvcc;
    this.#cursor = undefined;
    index.walk(start, undefined, (key) => {
      if (seen++ >= keysMax) {
        this.#cursor = keys.name(key);
        return false;
      }
      const kept = this.#atCompaction(key);
      if (kept !== NO_VERSION) {
        run.push(kept);
      }
      return true;
    });
    if (run.length > 0) {
      this.#old.push(Int32Array.from(run).sort((a, b) => byRevision(versions, a as VersionRow, b as VersionRow)));
    }
  }

  /** A tombstone at the compacted revision itself is kept, because a watch may start there. */
  #atCompaction(key: KeyRow): VersionRow {
    const { keys, versions } = this.#mvcc;
    let version = keys.head(key);
    while (version !== NO_VERSION && versions.modRevision(version) > this.compactRevision) {
      version = versions.previous(version);
    }
    if (version === NO_VERSION) {
      return version;
    }
    const isGone = versions.isDeleted(version) && versions.modRevision(version) < this.compactRevision;
    return isGone ? NO_VERSION : version;
  }
}

function byRevision(versions: VersionTable, a: VersionRow, b: VersionRow): number {
  return versions.modRevision(a) - versions.modRevision(b) || versions.sub(a) - versions.sub(b);
}

interface Run {
  readonly rows: Int32Array;
  at: number;
  first: VersionRow;
}

/** K-way merge of sorted runs, using a min-heap. */
function* merge(versions: VersionTable, runs: readonly Int32Array[]): Generator<VersionRow> {
  const heap: Run[] = runs.map((rows) => ({ rows, at: 0, first: rows[0] as VersionRow }));
  for (let i = (heap.length >> 1) - 1; i >= 0; i--) {
    siftDown(versions, heap, i);
  }
  for (;;) {
    const top = heap[0];
    if (top === undefined) {
      return;
    }
    yield top.first;
    const next = top.rows[++top.at];
    const last = next === undefined ? heap.pop() : undefined;
    if (next !== undefined) {
      top.first = next as VersionRow;
    } else if (heap.length > 0 && last !== undefined) {
      heap[0] = last;
    }
    siftDown(versions, heap, 0);
  }
}

function siftDown(versions: VersionTable, heap: Run[], from: number): void {
  for (let i = from; ;) {
    let least = i;
    for (const child of [2 * i + 1, 2 * i + 2]) {
      const candidate = heap[child];
      if (candidate !== undefined && byRevision(versions, candidate.first, (heap[least] as Run).first) < 0) {
        least = child;
      }
    }
    if (least === i) {
      return;
    }
    const moved = heap[i] as Run;
    heap[i] = heap[least] as Run;
    heap[least] = moved;
    i = least;
  }
}
