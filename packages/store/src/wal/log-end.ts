// Records outside the log where the log ends.
//
// The problem. A log whose end was zeroed, or whose last segment was removed, looks like one in which less was written.
// A member would take the rest for a torn write, and go on without writes that it has acknowledged.
//
// The idea. After each sync of the log, and before anything is acknowledged, the new end is written to a small file.
// No write waits for a sync of that file. The page cache keeps it when the process is killed, and a power loss leaves
// an earlier end.
//
// The invariant. The recorded end is never ahead of the durable log. So a log that ends before it is damaged.
// Under --unsafe-no-fsync nothing is known to be durable, and the recorded end stays before the first segment.
import { crc32 } from './checksums.ts';
import { type Disk, type DiskFile, isDiskFull } from './disk.ts';

export const LOG_END = 'log-end';

const fields = ['clusterId', 'memberId', 'sequence', 'position', 'lastIndex'] as const;
const FIELD_BYTES = 8;
const CHECKSUM_AT = fields.length * FIELD_BYTES;
/** Less than a sector, so a power loss does not tear it. */
const FILE_BYTES = CHECKSUM_AT + 4;

/** The owner of the log, the sequence of its last segment, the position in that, and the index of its last entry. */
export type LogEnd = Readonly<Record<(typeof fields)[number], number>>;

/** The file is written after the log, so a valid directory may lack it. */
export async function readLogEnd(disk: Disk): Promise<LogEnd | 'missing' | 'damaged'> {
  if (!(await disk.list()).includes(LOG_END)) {
    return 'missing';
  }
  const file = await disk.open(LOG_END);
  try {
    return decode(await file.read(0, FILE_BYTES));
  } finally {
    await file.close();
  }
}

/**
 * Creates the file or overwrites it, so that later writes need no new space.
 * @returns undefined if the disk is full. A member must start then too, so that keys can be deleted.
 */
export async function openLogEnd(disk: Disk, end: LogEnd): Promise<DiskFile | undefined> {
  let file: DiskFile | undefined;
  try {
    file = await disk.open(LOG_END);
    await writeLogEnd(file, end);
    return file;
  } catch (error) {
    await file?.close();
    if (!isDiskFull(error)) {
      throw error;
    }
    return undefined;
  }
}

/** Reused, because this runs between each sync and its acknowledgement. */
const encoded = Buffer.alloc(FILE_BYTES);
const view = new DataView(encoded.buffer, encoded.byteOffset, FILE_BYTES);
const checked = encoded.subarray(0, CHECKSUM_AT);

/** @param end everything before it must be durable */
export function writeLogEnd(file: DiskFile, end: LogEnd): Promise<void> {
  view.setFloat64(0, end.clusterId);
  view.setFloat64(FIELD_BYTES, end.memberId);
  view.setFloat64(2 * FIELD_BYTES, end.sequence);
  view.setFloat64(3 * FIELD_BYTES, end.position);
  view.setFloat64(4 * FIELD_BYTES, end.lastIndex);
  view.setUint32(CHECKSUM_AT, crc32(checked));
  return file.writeLazily(encoded, 0);
}

function decode(bytes: Buffer): LogEnd | 'damaged' {
  if (bytes.length < FILE_BYTES) {
    return 'damaged';
  }
  if (bytes.readUInt32BE(CHECKSUM_AT) !== crc32(bytes.subarray(0, CHECKSUM_AT))) {
    return 'damaged';
  }
  return Object.fromEntries(fields.map((field, i) => [field, bytes.readDoubleBE(i * FIELD_BYTES)])) as LogEnd;
}
