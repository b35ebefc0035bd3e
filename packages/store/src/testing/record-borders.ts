import { scanRecord } from '../wal/records.ts';

/** The offsets at which the records of a segment begin. */
export function recordBorders(segment: Buffer): readonly number[] {
  const borders: number[] = [];
  let offset = 0;
  for (let scanned = scanRecord(segment, 0); scanned.kind === 'record'; scanned = scanRecord(segment, offset)) {
    borders.push(offset);
    offset = scanned.next;
  }
  return borders;
}
