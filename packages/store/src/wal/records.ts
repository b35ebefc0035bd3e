import { ByteReader, type ByteWriter, MalformedBytes, VARINT_BYTES_MAX } from '@wherry/formats';
import type { Entry, HardState, LogIndex, NodeId, Term } from '../raft/types.ts';
import { crc32c } from './crc32c.ts';

/** Length, checksum, batch number, type. */
export const HEADER_BYTES = 13;
/** Larger than any entry; a greater length means corrupt data. */
export const RECORD_BYTES_MAX = 64 << 20;

/** The unit that a disk writes atomically. */
const SECTOR_BYTES = 512;
const EMPTY_SECTOR = Buffer.alloc(SECTOR_BYTES);
const EMPTY_BLOCK = Buffer.alloc(16 << 10);

/** One WAL record. Layout: u32 payload length, u32 CRC32C of the rest, u32 batch number, u8 type, payload. */
export type WalRecord =
  | { readonly kind: 'segment'; readonly version: number; readonly clusterId: number; readonly memberId: number }
  | { readonly kind: 'entry'; readonly entry: Entry }
  | { readonly kind: 'hardState'; readonly hardState: HardState }
  /** A snapshot from the leader replaced all earlier entries. */
  | { readonly kind: 'install'; readonly index: LogIndex; readonly term: Term }
  /** The cluster state when this log began, encoded by the replica. */
  | { readonly kind: 'genesis'; readonly data: Buffer };

/** Type flag on a batch's last record. It identifies the batch of a damaged record that follows. */
const LAST_OF_BATCH = 0x80;

/** The number of the write that a record belongs to, and whether the record is its last. */
export interface BatchMark {
  readonly number: number;
  readonly last: boolean;
}

const types = { segment: 1, entry: 2, hardState: 3, install: 4, genesis: 5, configuration: 6 } as const;
const TYPE_MAX = 6;

export function encodeRecord(writer: ByteWriter, record: WalRecord, batch: BatchMark): void {
  const start = writer.length;
  writer.u32(0);
  writer.u32(0);
  writer.u32(batch.number >>> 0);
  writer.u8(typeOf(record) | (batch.last ? LAST_OF_BATCH : 0));
  encodePayload(writer, record);
  const size = writer.length - start - HEADER_BYTES;
  const bytes = writer.finish();
  writer.u32At(start, size);
  writer.u32At(start + 4, crc32c(bytes, start + 8, bytes.length));
}

/** Configuration entries have their own type. */
function typeOf(record: WalRecord): number {
  return record.kind === 'entry' ? types[record.entry.kind ?? 'entry'] : types[record.kind];
}

/** An upper bound of the record's size on disk. */
export function recordBytesMax(record: WalRecord): number {
  const dataBytes =
    record.kind === 'entry' ? record.entry.data.length : record.kind === 'genesis' ? record.data.length : 0;
  return HEADER_BYTES + 3 * VARINT_BYTES_MAX + dataBytes;
}

function encodePayload(writer: ByteWriter, record: WalRecord): void {
  switch (record.kind) {
    case 'segment':
      writer.varint(record.version);
      writer.varint(record.clusterId);
      writer.varint(record.memberId);
      return;
    case 'entry':
      writer.varint(record.entry.index);
      writer.varint(record.entry.term);
      writer.bytes(record.entry.data);
      return;
    case 'hardState':
      writer.varint(record.hardState.term);
      writer.varint(record.hardState.vote);
      writer.varint(record.hardState.commit);
      return;
    case 'install':
      writer.varint(record.index);
      writer.varint(record.term);
      return;
    case 'genesis':
      writer.bytes(record.data);
  }
}

export type Scanned =
  | { readonly kind: 'record'; readonly record: WalRecord; readonly batch: BatchMark; readonly next: number }
  /** Zeros: the end of the written data. */
  | { readonly kind: 'end' }
  | { readonly kind: 'bad'; readonly problem: string; readonly isCutOff: boolean };

/** Reads the record at an offset. Entry data are views into `bytes`. */
export function scanRecord(bytes: Buffer, offset: number): Scanned {
  if (offset + HEADER_BYTES > bytes.length) {
    return bytes.subarray(offset).every((byte) => byte === 0) ? { kind: 'end' } : cutOff('cut-off header');
  }
  const size = bytes.readUInt32BE(offset);
  const checksum = bytes.readUInt32BE(offset + 4);
  if (size === 0 && checksum === 0) {
    return { kind: 'end' };
  }
  const next = offset + HEADER_BYTES + size;
  if (size > RECORD_BYTES_MAX || next > bytes.length) {
    return cutOff(`length ${size} leads past the end`);
  }
  const actual = crc32c(bytes, offset + 8, next);
  if (actual !== checksum) {
    return bad(`checksum ${checksum.toString(16)}, but the bytes have ${actual.toString(16)} (walpb: crc mismatch)`);
  }
  try {
    const reader = new ByteReader(bytes, offset + HEADER_BYTES, next);
    const type = bytes[offset + 12] ?? 0;
    const record = decodePayload(type & ~LAST_OF_BATCH, reader);
    const batch = { number: bytes.readUInt32BE(offset + 8), last: (type & LAST_OF_BATCH) !== 0 };
    return { kind: 'record', record, batch, next };
  } catch (error) {
    if (error instanceof MalformedBytes) {
      return bad(error.message);
    }
    throw error;
  }
}

/**
 * Whether a damaged record was written completely, so the damage is corruption. A torn write leaves zeros at the
 * record's end or in whole sectors. Returns false when in doubt.
 */
export function isWhole(bytes: Buffer, offset: number): boolean {
  // A length that spans two sectors may itself be torn.
  if (offset + HEADER_BYTES > bytes.length || (offset % SECTOR_BYTES) + 4 > SECTOR_BYTES) {
    return false;
  }
  const size = bytes.readUInt32BE(offset);
  const end = offset + HEADER_BYTES + size;
  if (size === 0 || size > RECORD_BYTES_MAX || end > bytes.length || bytes[end - 1] === 0) {
    return false;
  }
  for (let at = Math.ceil(offset / SECTOR_BYTES) * SECTOR_BYTES; at + SECTOR_BYTES <= end; at += SECTOR_BYTES) {
    if (bytes.subarray(at, at + SECTOR_BYTES).equals(EMPTY_SECTOR)) {
      return false;
    }
  }
  return true;
}

/**
 * Whether a record of a later batch follows the damage at `offset`. A batch is written only after the previous one is
 * durable, so the damage is then corruption rather than a torn write.
 * @param before mark of the last valid record before `offset`
 */
export function laterBatchExists(bytes: Buffer, offset: number, before: BatchMark): boolean {
  const torn = before.number + Number(before.last);
  // Each batch takes at least one header, which bounds how far ahead a real batch number can be.
  const aheadMax = bytes.length / HEADER_BYTES;
  // Most of a preallocated segment is zeros, in which no record starts.
  let end = bytes.length;
  while (end - EMPTY_BLOCK.length > offset) {
    const lastBlock = bytes.subarray(end - EMPTY_BLOCK.length, end);
    if (!lastBlock.equals(EMPTY_BLOCK)) {
      break;
    }
    end -= EMPTY_BLOCK.length;
  }
  for (let at = offset + 1; at < end && at + HEADER_BYTES <= bytes.length; at++) {
    // Cheap checks before the checksum: a known type, a plausible length and a plausible batch number.
    const type = (bytes[at + 12] ?? 0) & ~LAST_OF_BATCH;
    if (type === 0 || type > TYPE_MAX || bytes.readUInt32BE(at) > RECORD_BYTES_MAX) {
      continue;
    }
    const ahead = (bytes.readUInt32BE(at + 8) - torn) >>> 0;
    if (ahead === 0 || ahead > aheadMax) {
      continue;
    }
    if (scanRecord(bytes, at).kind === 'record') {
      return true;
    }
  }
  return false;
}

function decodePayload(type: number, reader: ByteReader): WalRecord {
  switch (type) {
    case types.segment:
      return { kind: 'segment', version: reader.varint(), clusterId: reader.varint(), memberId: reader.varint() };
    case types.entry:
    case types.configuration: {
      const at = { index: reader.varint() as LogIndex, term: reader.varint() as Term };
      const entry = { ...at, data: reader.rest() };
      return { kind: 'entry', entry: type === types.entry ? entry : { ...entry, kind: 'configuration' } };
    }
    case types.hardState: {
      const term = reader.varint() as Term;
      const vote = reader.varint() as NodeId;
      return { kind: 'hardState', hardState: { term, vote, commit: reader.varint() as LogIndex } };
    }
    case types.install:
      return { kind: 'install', index: reader.varint() as LogIndex, term: reader.varint() as Term };
    case types.genesis:
      return { kind: 'genesis', data: reader.rest() };
    default:
      throw new MalformedBytes(`unknown record type ${type}`);
  }
}

function bad(problem: string): Scanned {
  return { kind: 'bad', problem, isCutOff: false };
}

/** The file ends within the record. */
function cutOff(problem: string): Scanned {
  return { kind: 'bad', problem, isCutOff: true };
}
