import { assert, ByteWriter } from '@wherry/formats';
import type { Entry, HardState, LogIndex, SnapshotMeta } from '../raft/types.ts';
import { type Disk, type DiskFile, isDiskFull } from './disk.ts';
import { type LogEnd, openLogEnd, writeLogEnd } from './log-end.ts';
import { encodeRecord, recordBytesMax, type WalRecord } from './records.ts';
import {
  FIRST_SEGMENT_BYTES,
  FORMAT_VERSION,
  type Recovered,
  SEGMENT_BYTES,
  type SegmentInfo,
  segmentName,
  type WalIdentity,
} from './recovery.ts';

/**
 * The next segment is preallocated once this much is used. The rest of the current one is the reserve for a full disk.
 */
const PREPARE_AT_BYTES = 512 << 10;
/** Upper bound of the records at the start of a segment. */
const HEAD_BYTES_MAX = 4 << 10;
const SPARE = 'spare.tmp';
/** Preallocation writes this buffer repeatedly; allocating 16 MiB at once would block the event loop. */
const ZEROS = Buffer.alloc(1 << 20);

/** Data that is made durable together. */
export interface WalBatch {
  readonly hardState: HardState | undefined;
  readonly entries: readonly Entry[];
  readonly install: SnapshotMeta | undefined;
}

/**
 * The write-ahead log. Calls to `append` must not overlap; `LogWriter` merges what arrives meanwhile (group commit).
 *
 * On a full disk the log continues in its preallocated segment and sets `full`. The replica then accepts only writes
 * that free space. If that segment fills too, `append` fails and the member must exit.
 */
export class Wal {
  readonly #disk: Disk;
  readonly #identity: WalIdentity;
  /** The oldest segment comes first, and the last one is being written. */
  readonly #segments: SegmentInfo[];
  #file: DiskFile;
  /** Undefined if the disk had no space for it. */
  #logEnd: DiskFile | undefined;
  #lastIndex: number;
  #position: number;
  #capacity: number;
  #batch: number;
  /** The last HardState written. */
  #hardState: HardState;
  /** The next segment, preallocated in the background. Resolves to undefined if the disk is full. */
  #spare: Promise<DiskFile | undefined> | undefined;
  #full = false;
  #bytesSinceSnapshot: number;
  #closed = false;
  /** How many writes have begun and are not durable yet. */
  #unsynced = 0;

  private constructor(disk: Disk, identity: WalIdentity, recovered: Recovered, file: DiskFile) {
    this.#disk = disk;
    this.#identity = identity;
    this.#segments = [...recovered.segments];
    this.#file = file;
    this.#lastIndex = recovered.lastIndex;
    this.#position = recovered.position;
    this.#capacity = recovered.capacity;
    this.#batch = recovered.batch;
    this.#hardState = recovered.hardState;
    this.#bytesSinceSnapshot = recovered.logBytes;
  }

  /**
   * Opens the log after `recover`, creating the first segment of a new one.
   * @param genesis the initial cluster state, stored unless the log already has one
   */
  static async open(disk: Disk, identity: WalIdentity, recovered: Recovered, genesis?: Buffer): Promise<Wal> {
    const last = recovered.segments.at(-1);
    const records: WalRecord[] =
      genesis === undefined || recovered.genesis !== undefined ? [] : [{ kind: 'genesis', data: genesis }];
    if (last !== undefined) {
      const wal = new Wal(disk, identity, recovered, await disk.open(last.name));
      if (records.length > 0) {
        await wal.#append(records);
      }
      wal.#logEnd = await openLogEnd(disk, wal.#end);
      return wal;
    }
    const file = await preallocate(disk, 'new.tmp', FIRST_SEGMENT_BYTES);
    if (file === undefined) {
      const error = new Error(`Cannot create a log in ${disk.path}: no space left on device`);
      throw Object.assign(error, { code: 'ENOSPC' });
    }
    const wal = new Wal(disk, identity, recovered, file);
    await wal.#begin('new.tmp', FIRST_SEGMENT_BYTES, records);
    wal.#logEnd = await openLogEnd(disk, wal.#end);
    return wal;
  }

  /** False if the disk was too full at the start for the file `log-end`. */
  get recordsEnd(): boolean {
    return this.#logEnd !== undefined;
  }

  /** What may be recorded as the end: see the invariant of `log-end.ts`. */
  get #end(): LogEnd {
    const { clusterId, memberId } = this.#identity;
    assert(this.#unsynced === 0, () => 'The end of the log is recorded while a write is not durable yet');
    if (this.#disk.skipsSync) {
      return { clusterId, memberId, sequence: 0, position: 0, lastIndex: 0 };
    }
    const { sequence } = this.#segments.at(-1) as SegmentInfo;
    return { clusterId, memberId, sequence, position: this.#position, lastIndex: this.#lastIndex };
  }

  /** Bytes written since `snapshotTaken`, which a restart would have to read. */
  get bytesSinceSnapshot(): number {
    return this.#bytesSinceSnapshot;
  }

  /** Whether there is no space for the next segment. */
  get full(): boolean {
    return this.#full;
  }

  /** Preallocates the next segment now if the current one is the first, which is too small to be a reserve. */
  ensureReserve(): void {
    if (this.#capacity < SEGMENT_BYTES && !this.#full && !this.#closed) {
      this.#spare ??= this.#prepareSpare();
    }
  }

  /** Retries preallocation. Call it periodically while `full` is true. */
  retryPreallocation(): void {
    if (this.#full && !this.#closed) {
      this.#spare ??= this.#prepareSpare();
    }
  }

  /**
   * Resolves once everything in the batch is durable. A failure is final: the log must not be used again.
   * @param mayBlock see `DiskFile.writeDurably`
   */
  async append(batch: WalBatch, mayBlock = false): Promise<void> {
    const { hardState, entries, install } = batch;
    const records: WalRecord[] = [];
    if (install !== undefined) {
      records.push({ kind: 'install', index: install.index, term: install.term });
    }
    for (const entry of entries) {
      records.push({ kind: 'entry', entry });
    }
    if (hardState !== undefined) {
      records.push({ kind: 'hardState', hardState });
    }
    await this.#append(records, mayBlock);
    this.#lastIndex = entries.at(-1)?.index ?? install?.index ?? this.#lastIndex;
    if (this.#logEnd !== undefined) {
      await writeLogEnd(this.#logEnd, this.#end);
    }
    if (hardState !== undefined) {
      this.#hardState = hardState;
    }
    if (this.#position >= PREPARE_AT_BYTES && !this.#full) {
      this.#spare ??= this.#prepareSpare();
    }
  }

  /** Deletes the segments that a durable snapshot at `index` covers. */
  async snapshotTaken(index: LogIndex): Promise<void> {
    this.#bytesSinceSnapshot = 0;
    let removed = false;
    while (this.#segments.length > 1 && (this.#segments[0] as SegmentInfo).highestIndex <= index) {
      await this.#disk.remove((this.#segments.shift() as SegmentInfo).name);
      removed = true;
    }
    if (removed) {
      await this.#disk.syncDirectory();
    }
  }

  async close(): Promise<void> {
    if (this.#closed) {
      return;
    }
    this.#closed = true;
    const spare = await this.#spare?.catch(() => undefined);
    await spare?.close();
    await this.#file.close();
    await this.#logEnd?.close();
  }

  /** A batch may be split across segments. That is safe, because a crash may also leave just a prefix of a batch. */
  async #append(records: readonly WalRecord[], mayBlock = false): Promise<void> {
    for (let done = 0; done < records.length;) {
      const { count, sizeBytes } = this.#fitting(records, done);
      if (count === 0) {
        await this.#roll();
        continue;
      }
      const part = count === records.length ? records : records.slice(done, done + count);
      await this.#write(part, sizeBytes, mayBlock);
      done += count;
    }
  }

  /** How many records, starting at `from`, fit in the current segment. */
  #fitting(records: readonly WalRecord[], from: number): { readonly count: number; readonly sizeBytes: number } {
    const freeBytes = this.#capacity - this.#position;
    let sizeBytes = 0;
    let count = 0;
    for (let i = from; i < records.length; i++) {
      const recordBytes = recordBytesMax(records[i] as WalRecord);
      // A record too large for any segment extends the current one.
      if (sizeBytes + recordBytes > freeBytes && (count > 0 || recordBytes < SEGMENT_BYTES - HEAD_BYTES_MAX)) {
        break;
      }
      sizeBytes += recordBytes;
      count++;
    }
    return { count, sizeBytes };
  }

  async #write(records: readonly WalRecord[], sizeBytes: number, mayBlock: boolean): Promise<void> {
    const bytes = this.#encode(records, sizeBytes);
    this.#unsynced++;
    await this.#file.writeDurably(bytes, this.#position, mayBlock);
    this.#unsynced--;
    this.#position += bytes.length;
    this.#bytesSinceSnapshot += bytes.length;
    const segment = this.#segments.at(-1) as SegmentInfo;
    for (const record of records) {
      segment.highestIndex = Math.max(segment.highestIndex, indexOf(record));
    }
  }

  async #roll(): Promise<void> {
    // Retry if preallocation failed earlier: there may be space by now.
    let spare = await this.#spare;
    if (spare === undefined) {
      this.#spare ??= this.#prepareSpare();
      spare = await this.#spare;
    }
    this.#spare = undefined;
    if (spare === undefined) {
      throw diskFullError(this.#disk);
    }
    await this.#file.close();
    this.#file = spare;
    await this.#begin(SPARE, SEGMENT_BYTES);
  }

  /** Resolves to undefined, leaving no file behind, if the disk is full. */
  #prepareSpare(): Promise<DiskFile | undefined> {
    const prepare = async () => {
      const hasSpace = (await this.#disk.freeBytes()) >= SEGMENT_BYTES;
      const spare = hasSpace ? await preallocate(this.#disk, SPARE, SEGMENT_BYTES) : undefined;
      this.#full = spare === undefined;
      if (this.#full) {
        this.#spare = undefined;
      }
      return spare;
    };
    const spare = prepare();
    // `#roll` reports a failure. While `full` is set, writes are refused, and the log might never get that far.
    spare.catch(() => {
      this.#full = false;
    });
    return spare;
  }

  /** Writes the header before renaming the file, so that every named segment has one. */
  async #begin(from: string, capacity: number, more: readonly WalRecord[] = []): Promise<void> {
    const sequence = (this.#segments.at(-1)?.sequence ?? 0) + 1;
    const header = { kind: 'segment', version: FORMAT_VERSION, ...this.#identity } as const;
    // Repeat the HardState, because older segments will be deleted.
    const bytes = this.#encode([header, { kind: 'hardState', hardState: this.#hardState }, ...more], 128);
    await this.#file.writeDurably(bytes, 0);
    const name = segmentName(sequence);
    await this.#disk.rename(from, name);
    await this.#disk.syncDirectory();
    this.#segments.push({ name, sequence, highestIndex: 0 });
    this.#position = bytes.length;
    this.#capacity = capacity;
  }

  #encode(records: readonly WalRecord[], sizeBytes: number): Buffer {
    const writer = new ByteWriter(sizeBytes);
    const number = ++this.#batch;
    for (const [i, record] of records.entries()) {
      encodeRecord(writer, record, { number, last: i === records.length - 1 });
    }
    return writer.finish();
  }
}

function diskFullError({ path }: Disk): Error {
  const problem =
    'failed to save Raft hard state and entries: no space left on device: ' +
    `the disk of ${path} is full, and what the log had in reserve is used up. ` +
    'No acknowledged write is lost: make room there, and start this member again';
  return Object.assign(new Error(problem), { code: 'ENOSPC' });
}

function indexOf(record: WalRecord): number {
  return record.kind === 'entry' ? record.entry.index : record.kind === 'install' ? record.index : 0;
}

/**
 * Creates a file filled with zeros. Later writes then change no metadata, which makes syncs cheaper, and need no new
 * space. Undefined if the disk is full.
 */
async function preallocate(disk: Disk, name: string, sizeBytes: number): Promise<DiskFile | undefined> {
  let file: DiskFile | undefined;
  try {
    file = await disk.open(name);
    for (let at = 0; at < sizeBytes; at += ZEROS.length) {
      await file.write(ZEROS.subarray(0, sizeBytes - at), at);
    }
    await file.sync();
    return file;
  } catch (error) {
    await file?.close();
    if (!isDiskFull(error)) {
      throw error;
    }
    if (file !== undefined) {
      await disk.remove(name);
    }
    return undefined;
  }
}
