import { assert } from '@wherry/formats';
import type { SlabFiles } from '../slabs/slab.ts';
import { type SlabRef, Slabs } from '../slabs/slabs.ts';
import type { Entry, HardState, LogIndex, Persisted, SnapshotMeta, Term } from './types.ts';

/**
 * An applied entry, which only a slow follower still needs. Its data is copied into a slab; as it arrived, it would pin
 * a whole socket chunk or WAL segment until the next snapshot.
 */
interface AppliedEntry extends Omit<Entry, 'data'> {
  readonly data: SlabRef;
}

/**
 * The log, from shortly before the last snapshot. Always `applied ≤ min(committed, persisted)`. Upstream:
 * etcd-io/raft, log.go.
 */
export class RaftLog {
  /** `AppliedEntry` up to `applied`, then `Entry`. */
  readonly #entries: (AppliedEntry | Entry)[] = [];
  readonly #slabs: Slabs;
  /** Indexes of the configuration entries, ascending. There are few. */
  #configurations: LogIndex[] = [];
  /** Index and term of the entry before the first one kept. */
  #baseIndex: LogIndex;
  #baseTerm: Term;
  snapshot: SnapshotMeta;
  committed: LogIndex;
  persisted: LogIndex;
  applied: LogIndex;
  /** First entry not handed out for persisting yet. */
  unstableFrom: LogIndex;

  constructor(persisted: Persisted, files?: SlabFiles) {
    const { snapshot, hardState } = persisted;
    this.#slabs = new Slabs(files);
    this.snapshot = snapshot;
    this.#baseIndex = snapshot.index;
    this.#baseTerm = snapshot.term;
    for (const entry of persisted.entries) {
      if (entry.index <= snapshot.index) {
        continue;
      }
      assert(entry.index === this.lastIndex + 1, () => `Log has a gap before index ${entry.index}`);
      this.#push(entry);
    }
    assert(
      hardState.commit <= this.lastIndex,
      () => `Commit ${hardState.commit} is beyond the log's end ${this.lastIndex}`,
    );
    this.committed = Math.max(hardState.commit, snapshot.index) as LogIndex;
    this.applied = snapshot.index;
    this.persisted = this.lastIndex;
    this.unstableFrom = next(this.lastIndex);
  }

  get firstIndex(): LogIndex {
    return next(this.#baseIndex);
  }

  get lastIndex(): LogIndex {
    return (this.#baseIndex + this.#entries.length) as LogIndex;
  }

  get lastTerm(): Term {
    return this.#entries.at(-1)?.term ?? this.#baseTerm;
  }

  /** Term of an entry; undefined if it is compacted away or does not exist. */
  termAt(index: number): Term | undefined {
    if (index === this.#baseIndex) {
      return this.#baseTerm;
    }
    return this.#entries[index - this.#baseIndex - 1]?.term;
  }

  /** Bytes of an entry's data; undefined as for `termAt`. */
  sizeAt(index: number): number | undefined {
    return this.#entries[index - this.#baseIndex - 1]?.data.length;
  }

  matches(index: LogIndex, term: Term): boolean {
    return this.termAt(index) === term;
  }

  /** Raft §5.4.1: whether a log with this last entry is at least as up to date as this one. */
  isUpToDate(lastIndex: LogIndex, lastTerm: Term): boolean {
    return lastTerm > this.lastTerm || (lastTerm === this.lastTerm && lastIndex >= this.lastIndex);
  }

  /** Entries `from` to `to` inclusive, with at most `bytesMax` of data but at least one entry. */
  slice(from: LogIndex, to: LogIndex, bytesMax: number): Entry[] {
    const result: Entry[] = [];
    let sizeBytes = 0;
    for (let i = from - this.#baseIndex - 1; i < to - this.#baseIndex; i++) {
      const entry = this.#entries[i];
      if (entry === undefined) {
        break;
      }
      sizeBytes += entry.data.length;
      if (result.length > 0 && sizeBytes > bytesMax) {
        break;
      }
      result.push(isApplied(entry) ? { ...entry, data: this.#read(entry.data) } : entry);
    }
    return result;
  }

  append(term: Term, data: readonly Buffer[], kind?: 'configuration'): void {
    for (const each of data) {
      const entry = { index: next(this.lastIndex), term, data: each };
      this.#push(kind === undefined ? entry : { ...entry, kind });
    }
  }

  /** Whether there is a configuration entry from `from` to `to`, both included. */
  hasConfiguration(from: number, to: number): boolean {
    return this.#configurations.some((index) => index >= from && index <= to);
  }

  /** Appends a leader's entries. Only a conflicting entry truncates the log, so a delayed duplicate removes nothing. */
  merge(entries: readonly Entry[]): void {
    for (const [i, entry] of entries.entries()) {
      if (this.matches(entry.index, entry.term)) {
        continue;
      }
      if (entry.index <= this.lastIndex) {
        this.#truncate(entry.index);
      }
      for (let rest = i; rest < entries.length; rest++) {
        this.#push(entries[rest] as Entry);
      }
      return;
    }
  }

  /**
   * The highest index ≤ `index` whose term is ≤ `term`; the two logs cannot match above it. Also returns the term
   * there, or 0 if it is compacted.
   */
  findConflictByTerm(index: number, term: number): { readonly index: LogIndex; readonly term: Term } {
    for (let i = index; i > 0; i--) {
      const localTerm = this.termAt(i);
      if (localTerm === undefined || localTerm <= term) {
        return { index: i as LogIndex, term: (localTerm ?? 0) as Term };
      }
    }
    return { index: 0 as LogIndex, term: 0 as Term };
  }

  commitTo(index: LogIndex): boolean {
    if (index <= this.committed) {
      return false;
    }
    assert(index <= this.lastIndex, () => `Cannot commit ${index}: the log ends at ${this.lastIndex}`);
    this.committed = index;
    return true;
  }

  takeUnstable(): Entry[] {
    const entries = this.slice(this.unstableFrom, this.lastIndex, Number.POSITIVE_INFINITY);
    this.unstableFrom = next(this.lastIndex);
    return entries;
  }

  /**
   * Entries to apply, up to and including the first configuration entry. That entry waits until the commit index
   * covering it is durable; otherwise a crash could bring back the old quorum.
   */
  takeApplicable(bytesMax: number, durableCommit: LogIndex): Entry[] {
    const to = this.applicableTo(durableCommit);
    if (to <= this.applied) {
      return [];
    }
    const entries = this.slice(next(this.applied), to, bytesMax);
    for (const entry of entries) {
      this.#entries[entry.index - this.#baseIndex - 1] = { ...entry, data: this.#slabs.add(entry.data) };
    }
    this.applied = (this.applied + entries.length) as LogIndex;
    return entries;
  }

  /**
   * The commit index to send to followers. It stops before a configuration entry whose commit is not durable here: a
   * member that learns of its removal exits, and a leader that forgot the commit in a crash might need its vote.
   */
  advertisedCommit(durableCommit: LogIndex): LogIndex {
    const first = this.#configurations.find((index) => index > durableCommit);
    return first === undefined || first > this.committed ? this.committed : ((first - 1) as LogIndex);
  }

  applicableTo(durableCommit: LogIndex): LogIndex {
    const to = Math.min(this.committed, this.persisted);
    const first = this.#configurations.find((index) => index > this.applied);
    if (first === undefined || first > to) {
      return to as LogIndex;
    }
    return (durableCommit >= first ? first : first - 1) as LogIndex;
  }

  /** The write that ended with this entry is durable. Ignored if a newer leader has overwritten the entry since. */
  persistedTo(index: LogIndex, term: Term): void {
    if (index > this.persisted && this.matches(index, term)) {
      this.persisted = index;
    }
  }

  /** Replaces the log with a leader's snapshot. */
  reset(snapshot: SnapshotMeta): void {
    this.#dropFirst(this.#entries.length);
    this.#configurations = [];
    this.#baseIndex = snapshot.index;
    this.#baseTerm = snapshot.term;
    this.snapshot = snapshot;
    this.committed = snapshot.index;
    this.persisted = snapshot.index;
    this.applied = snapshot.index;
    this.unstableFrom = next(snapshot.index);
  }

  /**
   * Drops entries below `keepFrom` after a local snapshot. `keepFrom` may lie before the snapshot, for slow followers.
   */
  compact(snapshot: SnapshotMeta, keepFrom: LogIndex): void {
    assert(snapshot.index <= this.applied, () => `Snapshot at ${snapshot.index} is ahead of what is applied`);
    if (snapshot.index > this.snapshot.index) {
      this.snapshot = snapshot;
    }
    const newBase = Math.min(keepFrom - 1, this.snapshot.index);
    if (newBase <= this.#baseIndex) {
      return;
    }
    this.#baseTerm = this.termAt(newBase) as Term;
    this.#dropFirst(newBase - this.#baseIndex);
    this.#baseIndex = newBase as LogIndex;
    this.#configurations = this.#configurations.filter((index) => index > newBase);
  }

  hardState(term: Term, vote: HardState['vote']): HardState {
    return { term, vote, commit: this.committed };
  }

  #read({ slab, offset, length }: SlabRef): Buffer {
    return this.#slabs.at(slab).read(offset, length);
  }

  #dropFirst(count: number): void {
    for (const entry of this.#entries.splice(0, count)) {
      if (isApplied(entry)) {
        this.#slabs.release(entry.data.slab, entry.data.length);
      }
    }
  }

  #push(entry: Entry): void {
    this.#entries.push(entry);
    if (entry.kind === 'configuration') {
      this.#configurations.push(entry.index);
    }
  }

  #truncate(from: LogIndex): void {
    assert(from > this.committed, () => `Cannot overwrite index ${from}: committed up to ${this.committed}`);
    this.#entries.length = from - this.#baseIndex - 1;
    this.#configurations = this.#configurations.filter((index) => index < from);
    this.persisted = Math.min(this.persisted, from - 1) as LogIndex;
    this.unstableFrom = Math.min(this.unstableFrom, from) as LogIndex;
  }
}

function isApplied(entry: AppliedEntry | Entry): entry is AppliedEntry {
  return !Buffer.isBuffer(entry.data);
}

export function next(index: LogIndex): LogIndex {
  return (index + 1) as LogIndex;
}
