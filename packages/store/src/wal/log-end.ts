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
import { crc32c } from './crc32c.ts';
import { type Disk, type DiskFile, isDiskFull } from './disk.ts';

export const LOG_END = 'log-end';

const fields = ['clusterId', 'memberId', 'sequence', 'position', 'lastIndex'] as const;
const FIELD_BYTES = 8;
const CHECKSUM_AT = fields.length * FIELD_BYTES;
/** Less than a sector, so a power loss does not tear it. */
const FILE_BYTES = CHECKSUM_AT + 4;

/** The owner of the log, the sequence of its last segment, the position in that, and the index of its last entry. */
export type LogEnd = Readonly<Record<(typeof fields)[number], number>>;

/** The file is missing in the directories of releases up to 0.5. */
export async function readLogEnd(disk: Disk): Promise<LogEnd | 'missing' | 'damaged'> {
  if (!(await disk.list()).includes(LOG_END)) return 'missing';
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
    if (!isDiskFull(error)) throw error;
    return undefined;
  }
}

/** @param end everything before it must be durable */
export function writeLogEnd(file: DiskFile, end: LogEnd): Promise<void> {
  const bytes = Buffer.allocUnsafe(FILE_BYTES);
  let at = 0;
  for (const field of fields) {
    bytes.writeDoubleBE(end[field], at);
    at += FIELD_BYTES;
  }
  bytes.writeUInt32BE(crc32c(bytes, 0, CHECKSUM_AT), CHECKSUM_AT);
  return file.writeLazily(bytes, 0);
}

function decode(bytes: Buffer): LogEnd | 'damaged' {
  if (bytes.length < FILE_BYTES || bytes.readUInt32BE(CHECKSUM_AT) !== crc32c(bytes, 0, CHECKSUM_AT)) return 'damaged';
  return Object.fromEntries(fields.map((field, i) => [field, bytes.readDoubleBE(i * FIELD_BYTES)])) as LogEnd;
}
