import { ByteWriter } from '@wherry/formats';
import { describe, expect, it } from 'vitest';
import { crc32c } from './crc32c.ts';
import { encodeRecord, HEADER_BYTES, isWhole, laterBatchExists, scanRecord } from './records.ts';

/** A record of this size on the disk. */
function record(sizeBytes, number = 1, kind = undefined) {
  const writer = new ByteWriter();
  const entry = { index: 1, term: 1, kind, data: Buffer.alloc(sizeBytes - HEADER_BYTES - 2, 1) };
  encodeRecord(writer, { kind: 'entry', entry }, { number, last: true });
  return writer.finish();
}

/** A preallocated file, with these records by their offsets. */
function segment(records, sizeBytes = 64 << 10) {
  const bytes = Buffer.alloc(sizeBytes);
  for (const [offset, each] of Object.entries(records)) {
    each.copy(bytes, Number(offset));
  }
  return bytes;
}

describe('a record', () => {
  it.each([
    ['length', 0],
    ['checksum', 4],
  ])('whose %s is zero is damaged, and not the end', (_, offset) => {
    expect(scanRecord(segment({ 0: record(100) }).fill(0, offset, offset + 4), 0).kind).toBe('bad');
  });

  it('of an unknown type is damaged, also with the right checksum', () => {
    const bytes = record(100).fill(9, 12, 13);
    bytes.writeUInt32BE(crc32c(bytes, 8, 100), 4);
    expect(scanRecord(bytes, 0)).toMatchObject({ kind: 'bad', problem: 'unknown record type 9' });
  });
});

it.each([
  ['has all its sectors', segment({ 0: record(2_000) }), 0, true],
  ['ends with a zero', segment({ 0: record(2_000) }).fill(0, 1_999, 2_000), 0, false],
  ['lacks a sector', segment({ 0: record(2_000) }).fill(0, 512, 1_024), 0, false],
  ['has no length', segment({ 0: record(2_000) }).fill(0, 0, 4), 0, false],
  ['has its length in two sectors', segment({ 510: record(100) }), 510, false],
  ['has its length at the end of a sector', segment({ 508: record(100) }), 508, true],
  ['ends with the file, within its header', record(100).subarray(0, 3), 0, false],
])('a damaged record that %s was written whole', (_, bytes, offset, wasWhole) => {
  expect(isWhole(bytes, offset)).toBe(wasWhole);
});

describe('damage after the batch 4 is corruption', () => {
  const before = { number: 4, last: true };

  it.each([
    ['if a later batch follows', { 100: record(50, 6) }, true],
    ['also far behind it', { 40000: record(50, 6) }, true],
    ['also if that is a configuration', { 100: record(50, 6, 'configuration') }, true],
    ['not if only the rest of its own batch follows', { 100: record(50, 5) }, false],
    ['not if that is an earlier batch', { 100: record(50, 3) }, false],
    ['not if that is damaged too', { 100: record(50, 6).fill(2, 40) }, false],
  ])('%s', (_, records, isCorruption) => {
    expect(laterBatchExists(segment(records), 0, before)).toBe(isCorruption);
  });
});
