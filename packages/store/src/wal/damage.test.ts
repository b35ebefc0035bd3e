import { describe, expect, it } from 'vitest';
import { type Entry, type HardState, type LogIndex, type NodeId, type Term, votersOnly } from '../raft/types.ts';
import { SimulatedDisk } from '../simulated/simulated-disk.ts';
import { LOG_END } from './log-end.ts';
import { recover, segmentName } from './recovery.ts';
import { SnapshotWriter, snapshotName } from './snapshot-file.ts';
import { SnapshotReader } from './snapshot-reader.ts';
import { Wal } from './wal.ts';

const identity = { clusterId: 7, memberId: 1 };
const WAY_OUT = /restore its disk, or remove it from the cluster and add it again with an empty data directory/;
const hardState: HardState = { term: 1 as Term, vote: 1 as NodeId, commit: 0 as LogIndex };
const entry = (index: number, text: string): Entry => ({
  index: index as LogIndex,
  term: 1 as Term,
  data: Buffer.from(text),
});

/** Three batches in the first segment, plus those that `more` adds. */
async function writtenLog(more: readonly Entry[] = []): Promise<SimulatedDisk> {
  const disk = new SimulatedDisk({ random: () => 0 });
  const wal = await Wal.open(disk, identity, await recover(disk, identity));
  for (const [i, text] of ['first', 'second', 'third'].entries()) {
    await wal.append({ entries: [entry(i + 1, text)], hardState: i === 0 ? hardState : undefined, install: undefined });
  }
  for (const each of more) {
    await wal.append({ entries: [each], hardState: undefined, install: undefined });
  }
  await wal.close();
  return disk;
}

/** The entry is in the file, but the member died before the end of the sync. */
async function beforeAcknowledging(last: Entry): Promise<SimulatedDisk> {
  const disk = await writtenLog([last]);
  const file = await disk.open(LOG_END);
  await file.write(await (await writtenLog()).read(LOG_END), 0);
  return disk;
}

async function flip(disk: SimulatedDisk, name: string, text: string): Promise<void> {
  disk.corrupt(name, (await disk.read(name)).indexOf(text));
}

/** The first part of the error; also checks that it includes the remedy. */
async function refusalOf(work: Promise<unknown>): Promise<string> {
  const error: unknown = await work.then(
    () => new Error('nothing was found to be wrong'),
    (reason: unknown) => reason,
  );
  expect(String(error)).toMatch(WAY_OUT);
  return String(error).replace(/\. This member stops.*/, '');
}

describe('a log in which a bit has changed', () => {
  it.each(['first', 'second', 'third'])('in the %s record stops the member', async (text) => {
    const disk = await writtenLog();
    await flip(disk, segmentName(1), text);
    expect(await refusalOf(recover(disk, identity))).toMatch(
      /^CorruptFile: simulated\/0000000000000001\.wal is corrupt at byte \d+: checksum/,
    );
  });

  it('in an earlier segment stops the member, also at its end', async () => {
    const disk = await writtenLog([entry(4, 'x'.repeat(2 << 20)), entry(5, 'later')]);
    expect((await recover(disk, identity)).segments.length).toBe(2);
    await flip(disk, segmentName(1), 'third');
    expect(await refusalOf(recover(disk, identity))).toContain(`${segmentName(1)} is corrupt at byte`);
  });

  it('in the header of a segment stops the member', async () => {
    const disk = await writtenLog();
    disk.corrupt(segmentName(1), 14);
    expect(await refusalOf(recover(disk, identity))).toContain('is corrupt at byte 0: checksum');
  });
});

describe('a log of which a part is missing', () => {
  const large = [4, 5, 6, 7].map((index) => entry(index, 'x'.repeat(9 << 20)));

  it('in the middle stops the member', async () => {
    const disk = await writtenLog(large);
    await disk.remove(segmentName(3));
    expect(await refusalOf(recover(disk, identity))).toContain(
      `${segmentName(4)} is corrupt at byte 0: the segment before it is missing`,
    );
  });

  it.each([1, 4, 12, 14, 19])(
    'at its end, beyond %i bytes of a write that was not acknowledged, is truncated and reported',
    async (kept) => {
      const disk = await beforeAcknowledging(entry(4, 'fourth'));
      const bytes = await disk.read(segmentName(1));
      const start = bytes.indexOf('fourth') - 15;
      const file = await disk.open(segmentName(1));
      await file.write(Buffer.alloc(100), start + kept);
      const recovered = await recover(disk, identity);
      expect(recovered.entries.map(({ data }) => String(data))).toEqual(['first', 'second', 'third']);
      // The leading zero bytes of a length look like unwritten space.
      if (kept > 3) {
        expect(recovered.torn).toMatchObject({ file: `simulated/${segmentName(1)}`, offset: start });
      }
      expect((await recover(disk, identity)).torn).toBeUndefined();
    },
  );

  it('in a sector of a write that was not acknowledged is truncated and reported', async () => {
    const disk = await beforeAcknowledging(entry(4, 'y'.repeat(4000)));
    const file = await disk.open(segmentName(1));
    await file.write(Buffer.alloc(512), 2048);
    const recovered = await recover(disk, identity);
    expect(recovered.entries.length).toBe(3);
    expect(recovered.torn?.problem).toMatch(/checksum/);
  });
});

describe('a snapshot', () => {
  const meta = { index: 5 as LogIndex, term: 2 as Term, configuration: votersOnly([1 as NodeId]) };
  const name = snapshotName(meta.index);

  async function written(): Promise<SimulatedDisk> {
    const disk = new SimulatedDisk({ random: () => 0 });
    const writer = new SnapshotWriter(disk, identity, meta);
    for (const text of ['one', 'two', 'three']) {
      await writer.write(Buffer.from(text));
    }
    await writer.finish();
    return disk;
  }

  async function read(disk: SimulatedDisk): Promise<string> {
    const reader = await SnapshotReader.openNewest(disk, identity);
    const chunks: string[] = [];
    for await (const chunk of reader ?? []) {
      chunks.push(String(chunk));
    }
    await reader?.close();
    expect(reader?.meta).toEqual(meta);
    return chunks.join(' ');
  }

  it('is read as it was written', async () => {
    expect(await read(await written())).toBe('one two three');
  });

  it.each(['one', 'two', 'three'])('is refused with a bit changed in chunk %s', async (text) => {
    const disk = await written();
    await flip(disk, name, text);
    expect(await refusalOf(read(disk))).toMatch(/0000000000000005\.snap is corrupt at byte \d+: checksum mismatch/);
  });

  it('is refused with a bit changed in its header', async () => {
    const disk = await written();
    disk.corrupt(name, 9);
    expect(await refusalOf(read(disk))).toContain('is corrupt at byte 0: checksum mismatch');
  });

  it('is refused when it is truncated or has trailing data', async () => {
    const disk = await written();
    const file = await disk.open(name);
    const sizeBytes = await file.size();
    await file.write(Buffer.from('x'), sizeBytes);
    expect(await refusalOf(read(disk))).toContain('bytes after the end');
    for (const missing of [1, 8, 12]) {
      await file.truncate(sizeBytes - missing);
      expect(await refusalOf(read(disk))).toMatch(/the end is missing|leads past the end/);
    }
    await file.truncate(0);
    expect(await refusalOf(read(disk))).toContain('the end is missing');
  });
});
