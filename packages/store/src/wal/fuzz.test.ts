import { ByteWriter } from '@wherry/formats';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { type LogIndex, NO_MEMBER, type NodeId, type Term, votersOnly } from '../raft/types.ts';
import { SimulatedDisk } from '../simulated/simulated-disk.ts';
import { CorruptFile } from './disk.ts';
import { encodeRecord, scanRecord, type WalRecord } from './records.ts';
import { ForeignData } from './recovery.ts';
import { SnapshotWriter, snapshotName } from './snapshot-file.ts';
import { SnapshotReader } from './snapshot-reader.ts';

/** Any corruption of bytes on disk must be detected. */

const index = 300 as LogIndex;
const term = 4 as Term;
const data = Buffer.from('some value');
const records: readonly WalRecord[] = [
  { kind: 'segment', version: 1, clusterId: 2 ** 51, memberId: 9 },
  { kind: 'entry', entry: { index, term, data } },
  { kind: 'entry', entry: { index, term, data, kind: 'configuration' } },
  { kind: 'hardState', hardState: { term, vote: NO_MEMBER, commit: index } },
  { kind: 'install', index, term },
  { kind: 'genesis', data },
];

/** Overwrites bytes from a position on. */
const damage = fc.record({ at: fc.nat(), bytes: fc.uint8Array({ minLength: 1, maxLength: 12 }) });

function damaged(bytes: Buffer, { at, bytes: others }: { readonly at: number; readonly bytes: Uint8Array }): Buffer {
  const copy = Buffer.from(bytes);
  copy.set(others.subarray(0, copy.length - (at % copy.length)), at % copy.length);
  return copy;
}

it('an altered record is never accepted', async () => {
  await fc.assert(
    fc.property(fc.constantFrom(...records), damage, (record, harm) => {
      const writer = new ByteWriter();
      encodeRecord(writer, record, { number: 7, last: true });
      const written = Buffer.from(writer.finish());
      expect(scanRecord(written, 0)).toMatchObject({ kind: 'record', record, next: written.length });
      const changed = damaged(written, harm);
      if (!changed.equals(written)) {
        expect(scanRecord(changed, 0).kind).not.toBe('record');
      }
    }),
    { numRuns: 3000 },
  );
});

it('garbage is not accepted as a record', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 60 }), (bytes) => {
      expect(scanRecord(Buffer.from(bytes), 0).kind).not.toBe('record');
    }),
    { numRuns: 3000 },
  );
});

it('an altered or truncated snapshot is never accepted', async () => {
  const disk = new SimulatedDisk({ random: () => 0 });
  const identity = { clusterId: 7, memberId: 1 };
  const writer = new SnapshotWriter(disk, identity, { index, term, configuration: votersOnly([1 as NodeId]) });
  for (const chunk of ['one', 'two']) {
    await writer.write(Buffer.from(chunk));
  }
  await writer.finish();
  const written = await disk.read(snapshotName(index));
  const refused = async (bytes: Buffer) => {
    const file = await disk.open(snapshotName(index));
    await file.truncate(0);
    await file.write(bytes, 0);
    try {
      const reader = await SnapshotReader.openNewest(disk, identity);
      for await (const chunk of reader ?? []) {
        expect(chunk.length).toBeGreaterThan(0);
      }
    } catch (error) {
      return error instanceof CorruptFile || error instanceof ForeignData;
    }
    return false;
  };
  expect(await refused(written)).toBe(false);
  await fc.assert(
    fc.property(damage, fc.nat(), async (harm, length) => {
      const changed = damaged(written, harm);
      if (!changed.equals(written)) {
        expect(await refused(changed)).toBe(true);
      }
      expect(await refused(written.subarray(0, length % written.length))).toBe(true);
    }),
    { numRuns: 1000 },
  );
});
