import type { Entry, HardState, LogIndex, Term } from '../raft/types.ts';
import { NO_MEMBER } from '../raft/types.ts';
import { CorruptFile, type Disk } from './disk.ts';
import { LOG_END, type LogEnd, readLogEnd } from './log-end.ts';
import { type BatchMark, HEADER_BYTES, isWhole, laterBatchExists, scanRecord, type WalRecord } from './records.ts';

export interface WalIdentity {
  readonly clusterId: number;
  readonly memberId: number;
}

export const FORMAT_VERSION = 1;
/** Segments are preallocated, so appends need no new space. A single larger record extends its segment. */
export const SEGMENT_BYTES = 16 << 20;
/** The first segment is small, so that a new member starts quickly. */
export const FIRST_SEGMENT_BYTES = 1 << 20;

/** etcd's panics at a log that lacks its end, and at an empty one. */
export const LOST_ENTRIES = 'Was the raft log corrupted, truncated, or lost?';
const EMPTY_LOG = 'cannot use none as id';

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
  /**
   * The index of the last entry, or of a snapshot that was installed after it. It is 0 if the segments have neither.
   */
  readonly lastIndex: number;
  /** The member that owns the directory; undefined if it is empty. */
  readonly identity: WalIdentity | undefined;
  /** The initial cluster state; undefined if no segment has it. */
  readonly genesis: Buffer | undefined;
  /** The last snapshot installed from a leader. `entries` follow it. */
  readonly installed: { readonly index: LogIndex; readonly term: Term } | undefined;
  /** Where a torn last write was discarded, for logging. */
  readonly torn: { readonly file: string; readonly offset: number; readonly problem: string } | undefined;
  /** Why the log could not be compared with its recorded end, for logging. */
  readonly unverified: 'missing' | 'damaged' | 'of another member' | undefined;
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
 * Reads the whole WAL. A torn write that was never acknowledged is discarded; any other damage stops the member.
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
  // Before the log, to which a running member may append meanwhile.
  const recorded = await readLogEnd(disk);
  const replay = new Replay(disk.path, expected);
  await replaySegments(disk, replay);
  replay.checkEnd(recorded);
  const last = replay.segments.at(-1);
  const repair = async (): Promise<void> => {
    if (last !== undefined) {
      await syncTail(disk, last.name, replay);
    }
  };
  return { recovered: replay.result(), repair };
}

/** Reads the log up to its first damage. Nothing may be appended to such a log. */
export async function readUndamagedLog(disk: Disk): Promise<Recovered> {
  const replay = new Replay(disk.path, undefined);
  try {
    await replaySegments(disk, replay);
  } catch (error) {
    if (!(error instanceof CorruptFile)) {
      throw error;
    }
  }
  return replay.result();
}

async function replaySegments(disk: Disk, replay: Replay): Promise<void> {
  const names = (await disk.list()).filter(isSegmentName).sort();
  for (const [i, name] of names.entries()) {
    const sequence = Number.parseInt(name, 16);
    const before = replay.segments.at(-1);
    if (before !== undefined && sequence !== before.sequence + 1) {
      throw new CorruptFile(`${disk.path}/${name}`, 0, `the segment before it is missing`);
    }
    const bytes = await disk.read(name);
    replay.segment({ name, sequence, highestIndex: 0 }, bytes, i === names.length - 1);
  }
}

/**
 * Rewrites and syncs the last batch. It may have been read from the page cache only: a crashed process leaves unsynced
 * data there, and Linux marks pages clean after a failed fsync.
 */
async function syncTail(disk: Disk, name: string, replay: Replay): Promise<void> {
  await disk.syncDirectory();
  if (replay.torn !== undefined) {
    await zeroTornWrite(disk, name, replay);
  }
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
  /** Whether the records of the last segment reach the end of its file, where preallocated zeros belong. */
  #lacksZeros = false;
  #unverified: Recovered['unverified'];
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
    this.#checkFollows(bytes);
    this.segments.push(info);
    this.capacity = bytes.length;
    let offset = 0;
    let batchAt = 0;
    for (;;) {
      const scanned = scanRecord(bytes, offset);
      if (scanned.kind === 'record') {
        if (scanned.batch.number !== this.#batch.number) {
          batchAt = offset;
        }
        this.#record(scanned.record, info, file, offset);
        this.#batch = scanned.batch;
        offset = scanned.next;
        continue;
      }
      this.lastBatch = bytes.subarray(batchAt, offset);
      this.position = offset;
      this.#logBytes += offset;
      this.#lacksZeros = offset + HEADER_BYTES > bytes.length || (scanned.kind === 'bad' && scanned.isCutOff);
      const problem = scanned.kind === 'bad' ? scanned.problem : 'written bytes after the end';
      if (scanned.kind === 'end' && isZero(bytes, offset)) {
        if (offset === 0) {
          throw new CorruptFile(file, 0, 'the segment header is missing', EMPTY_LOG);
        }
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

  /**
   * Tells a torn write that was never acknowledged from a loss.
   * @throws CorruptFile if the log ends before its recorded end, or its last file was cut
   */
  checkEnd(recorded: LogEnd | 'missing' | 'damaged'): void {
    const last = this.segments.at(-1);
    const end = this.#ownEnd(recorded);
    if (end !== undefined && end.sequence > (last?.sequence ?? 0)) {
      const file = `${this.#path}/${segmentName(end.sequence)}`;
      throw new CorruptFile(file, undefined, `"${LOG_END}" says that the log ends in it`, this.#lostEntries(end));
    }
    if (last === undefined) {
      return;
    }
    const file = `${this.#path}/${last.name}`;
    const endPosition = end?.sequence === last.sequence ? end.position : 0;
    if (end !== undefined && endPosition > this.position) {
      const loss = `it had been written up to byte ${endPosition}`;
      // etcd reports a wrong checksum, and repairs a cut log. It panics once a leader relies on the lost entries.
      if (this.torn !== undefined && !this.#lacksZeros) {
        throw new CorruptFile(file, this.position, `${this.torn.problem}, and ${loss}`);
      }
      throw new CorruptFile(file, this.position, `it ends there, but ${loss}`, this.#lostEntries(end));
    }
    // The recorded end may be missing, or behind after a power loss. No crash makes a file shorter.
    const madeBytes = last.sequence === 1 ? FIRST_SEGMENT_BYTES : SEGMENT_BYTES;
    if (this.#lacksZeros && this.capacity < madeBytes && endPosition !== this.position) {
      const problem = `the file was cut to ${this.capacity} of its ${madeBytes} bytes`;
      throw new CorruptFile(file, this.position, problem, LOST_ENTRIES);
    }
  }

  /** A damaged record of the end is no reason to refuse the log. */
  #ownEnd(recorded: LogEnd | 'missing' | 'damaged'): LogEnd | undefined {
    const owner = this.#identity;
    if (typeof recorded === 'string') {
      this.#unverified = owner === undefined ? undefined : recorded;
      return undefined;
    }
    if (owner === undefined || (owner.clusterId === recorded.clusterId && owner.memberId === recorded.memberId)) {
      return recorded;
    }
    this.#unverified = 'of another member';
    return undefined;
  }

  #lostEntries({ lastIndex }: LogEnd): string {
    if (lastIndex <= this.#lastIndex) {
      return LOST_ENTRIES;
    }
    return `tocommit(${lastIndex}) is out of range [lastIndex(${this.#lastIndex})]. ${LOST_ENTRIES}`;
  }

  get #lastIndex(): number {
    return this.#entries.at(-1)?.index ?? this.#installed?.index ?? 0;
  }

  /** The next write reuses the number of a partly written batch. With a higher one, the tear would look like corruption. */
  get #wholeBatches(): number {
    return this.#batch.number - Number(!this.#batch.last);
  }

  /** Batch numbers continue from one segment to the next, so a gap shows that a segment has lost its end. */
  #checkFollows(next: Buffer): void {
    const before = this.segments.at(-1);
    const header = scanRecord(next, 0);
    if (before === undefined || header.kind !== 'record') {
      return;
    }
    if (header.batch.number === (this.#wholeBatches + 1) >>> 0) {
      return;
    }
    const problem = 'it ends there, but the next segment follows later writes';
    throw new CorruptFile(`${this.#path}/${before.name}`, this.position, problem, LOST_ENTRIES);
  }

  result(): Recovered {
    const { segments, position, capacity, torn } = this;
    return {
      segments,
      position,
      capacity,
      logBytes: this.#logBytes,
      torn,
      unverified: this.#unverified,
      batch: this.#wholeBatches,
      lastIndex: this.#lastIndex,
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
    if (!part.equals(ZEROS.subarray(0, part.length))) {
      return false;
    }
  }
  return true;
}
