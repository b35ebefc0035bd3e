import type { Entry, HardState, LogIndex, Term } from '../raft/types.ts';
import { NO_MEMBER } from '../raft/types.ts';
import { CorruptFile, type Disk } from './disk.ts';
import { type BatchMark, isWhole, laterBatchExists, scanRecord, type WalRecord } from './records.ts';

export interface WalIdentity {
  readonly clusterId: number;
  readonly memberId: number;
}

export const FORMAT_VERSION = 1;

const ZEROS = Buffer.alloc(64 << 10);

export interface SegmentInfo {
  readonly name: string;
  readonly sequence: number;
  /** Highest entry index in the segment. The segment can be deleted once a snapshot covers it. */
  highestIndex: number;
}

/** The content of the WAL after a restart. */
export interface Recovered {
  readonly segments: readonly SegmentInfo[];
  /** Where the next record goes in the last segment. */
  readonly position: number;
  readonly capacity: number;
  /** Bytes written, over all segments. */
  readonly logBytes: number;
  readonly batch: number;
  readonly hardState: HardState;
  /** Contiguous and in order. A later record has replaced an earlier one of the same index. */
  readonly entries: readonly Entry[];
  /** The member that owns the directory; undefined if it is empty. */
  readonly identity: WalIdentity | undefined;
  /** The initial cluster state; undefined in an empty directory or one from an earlier version. */
  readonly genesis: Buffer | undefined;
  /** The last snapshot installed from a leader. `entries` follow it. */
  readonly installed: { readonly index: LogIndex; readonly term: Term } | undefined;
  /** Where a torn last write was discarded, for logging. */
  readonly torn: { readonly file: string; readonly offset: number; readonly problem: string } | undefined;
}

export function segmentName(sequence: number): string {
  return `${sequence.toString(16).padStart(16, '0')}.wal`;
}

export function isSegmentName(name: string): boolean {
  return /^[0-9a-f]{16}\.wal$/.test(name);
}

/** The directory belongs to another member or another version of this program. */
export class ForeignData extends Error {
  override readonly name = 'ForeignData';
}

/**
 * Reads the whole WAL. A torn last write is discarded; any other damage stops the member.
 * @param expected the required owner, if any
 * @throws CorruptFile
 * @throws ForeignData
 */
export async function recover(disk: Disk, expected?: WalIdentity): Promise<Recovered> {
  const { recovered, repair } = await readLog(disk, expected);
  await repair();
  return recovered;
}

/** Like `recover`, but it leaves all writing to `repair`, which must be called before the log is used. */
export async function readLog(
  disk: Disk,
  expected?: WalIdentity,
): Promise<{ readonly recovered: Recovered; readonly repair: () => Promise<void> }> {
  const names = (await disk.list()).filter(isSegmentName).sort();
  const replay = new Replay(disk.path, expected);
  for (const [i, name] of names.entries()) {
    const sequence = Number.parseInt(name, 16);
    const before = replay.segments.at(-1);
    if (before !== undefined && sequence !== before.sequence + 1) {
      throw new CorruptFile(`${disk.path}/${name}`, 0, `the segment before it is missing`);
    }
    const bytes = await disk.read(name);
    replay.segment({ name, sequence, highestIndex: 0 }, bytes, i === names.length - 1);
  }
  const last = names.at(-1);
  const repair = async (): Promise<void> => {
    if (last !== undefined) await syncTail(disk, last, replay);
  };
  return { recovered: replay.result(), repair };
}

/**
 * Rewrites and syncs the last batch. It may have been read from the page cache only: a crashed process leaves unsynced
 * data there, and Linux marks pages clean after a failed fsync.
 */
async function syncTail(disk: Disk, name: string, replay: Replay): Promise<void> {
  await disk.syncDirectory();
  if (replay.torn !== undefined) await zeroTornWrite(disk, name, replay);
  const file = await disk.open(name);
  await file.writeDurably(replay.lastBatch, replay.position - replay.lastBatch.length);
  await file.close();
}

/** Zeroes the torn write, so that a later recovery cannot misread it. */
async function zeroTornWrite(disk: Disk, name: string, replay: Replay): Promise<void> {
  const file = await disk.open(name);
  // Overwrite rather than truncate: on a full disk the freed space might not be available again.
  await file.write(Buffer.alloc(Math.max(0, replay.capacity - replay.position)), replay.position);
  await file.sync();
  await file.close();
}

class Replay {
  readonly segments: SegmentInfo[] = [];
  position = 0;
  capacity = 0;
  #logBytes = 0;
  /** The bytes of the last batch, which end at `position`. */
  lastBatch: Buffer = Buffer.alloc(0);
  torn: { readonly file: string; readonly offset: number; readonly problem: string } | undefined;
  readonly #path: string;
  #identity: WalIdentity | undefined;
  #expected: WalIdentity | undefined;
  #genesis: Buffer | undefined;
  #batch: BatchMark = { number: 0, last: true };
  #hardState: HardState = { term: 0 as Term, vote: NO_MEMBER, commit: 0 as LogIndex };
  #entries: Entry[] = [];
  #installed: { readonly index: LogIndex; readonly term: Term } | undefined;

  constructor(path: string, expected: WalIdentity | undefined) {
    this.#path = path;
    this.#expected = expected;
  }

  segment(info: SegmentInfo, bytes: Buffer, isLast: boolean): void {
    const file = `${this.#path}/${info.name}`;
    this.segments.push(info);
    this.capacity = bytes.length;
    let offset = 0;
    let batchAt = 0;
    for (;;) {
      const scanned = scanRecord(bytes, offset);
      if (scanned.kind === 'record') {
        if (scanned.batch.number !== this.#batch.number) batchAt = offset;
        this.#record(scanned.record, info, file, offset);
        this.#batch = scanned.batch;
        offset = scanned.next;
        continue;
      }
      this.lastBatch = bytes.subarray(batchAt, offset);
      this.position = offset;
      this.#logBytes += offset;
      const problem = scanned.kind === 'bad' ? scanned.problem : 'written bytes after the end';
      if (scanned.kind === 'end' && isZero(bytes, offset)) {
        if (offset === 0) throw new CorruptFile(file, 0, 'the segment header is missing');
        return;
      }
      // Only the last segment can be torn, and never its header: a segment is synced before the next begins, and a
      // header before its file is renamed.
      if (!isLast || offset === 0 || isWhole(bytes, offset) || laterBatchExists(bytes, offset, this.#batch)) {
        throw new CorruptFile(file, offset, problem);
      }
      this.torn = { file, offset, problem };
      return;
    }
  }

  result(): Recovered {
    const { segments, position, capacity, torn } = this;
    return {
      segments,
      position,
      capacity,
      logBytes: this.#logBytes,
      torn,
      // The next write reuses the number of a partly written batch. With a higher number, the tear would look like
      // corruption.
      batch: this.#batch.number - Number(!this.#batch.last),
      hardState: this.#hardState,
      entries: this.#entries,
      identity: this.#identity,
      genesis: this.#genesis,
      installed: this.#installed,
    };
  }

  #record(record: WalRecord, info: SegmentInfo, file: string, offset: number): void {
    if ((offset === 0) !== (record.kind === 'segment')) {
      throw new CorruptFile(file, offset, 'a segment header where none belongs, or none where one does');
    }
    switch (record.kind) {
      case 'segment':
        this.#checkIdentity(record, file);
        return;
      case 'hardState':
        this.#hardState = record.hardState;
        return;
      case 'install':
        this.#entries = [];
        this.#installed = { index: record.index, term: record.term };
        info.highestIndex = Math.max(info.highestIndex, record.index);
        return;
      case 'genesis':
        this.#genesis = record.data;
        return;
      case 'entry':
        this.#entry(record.entry, file, offset);
        info.highestIndex = Math.max(info.highestIndex, record.entry.index);
    }
  }

  #entry(entry: Entry, file: string, offset: number): void {
    const first = this.#entries[0]?.index ?? entry.index;
    // An entry before the first one has replaced the end of a segment that a snapshot has since made unnecessary.
    const position = Math.max(0, entry.index - first);
    if (position > this.#entries.length) {
      throw new CorruptFile(file, offset, `entry ${entry.index} does not follow ${this.#entries.at(-1)?.index}`);
    }
    this.#entries.length = position;
    this.#entries.push(entry);
  }

  #checkIdentity(record: Extract<WalRecord, { kind: 'segment' }>, file: string): void {
    if (record.version !== FORMAT_VERSION) {
      throw new ForeignData(
        `Cannot read ${file}: format version ${record.version}, this program knows ${FORMAT_VERSION}`,
      );
    }
    const found = { clusterId: record.clusterId, memberId: record.memberId };
    this.#identity = found;
    // Without an expected owner, all segments must still have the same one.
    this.#expected ??= found;
    const { clusterId, memberId } = this.#expected;
    if (found.clusterId !== clusterId || found.memberId !== memberId) {
      throw new ForeignData(
        `Cannot use ${this.#path}: it belongs to member ${record.memberId.toString(16)} of cluster ` +
          `${record.clusterId.toString(16)}, this is member ${memberId.toString(16)} of cluster ${clusterId.toString(16)}`,
      );
    }
  }
}

function isZero(bytes: Buffer, from: number): boolean {
  for (let i = from; i < bytes.length; i += ZEROS.length) {
    const part = bytes.subarray(i, i + ZEROS.length);
    if (!part.equals(ZEROS.subarray(0, part.length))) return false;
  }
  return true;
}
