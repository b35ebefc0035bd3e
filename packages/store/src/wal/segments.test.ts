// The log's files: which exist, what a restart finds in them, and what happens on a full disk.
import { ByteWriter } from '@wherry/formats';
import { describe, expect, it } from 'vitest';
import { watchedDisk } from '../testing/watched-disk.ts';
import { isDiskBroken } from './disk.ts';
import { LOG_END, readLogEnd } from './log-end.ts';
import { encodeRecord } from './records.ts';
import { FIRST_SEGMENT_BYTES, isSegmentName, recover, SEGMENT_BYTES, segmentName } from './recovery.ts';
import { Wal } from './wal.ts';

const identity = { clusterId: 7, memberId: 1 };
const FIRST = segmentName(1);
const entry = (index, sizeBytes = 10) => ({ index, term: 1, data: Buffer.alloc(sizeBytes, 1) });
const hardState = { term: 2, vote: 1, commit: 0 };
const open = async (disk, genesis?) => Wal.open(disk, identity, await recover(disk, identity), genesis);
const segmentsOf = async (disk) => (await disk.list()).filter(isSegmentName).map((name) => Number.parseInt(name, 16));
/** The simulated disk needs no timer, so all work in the background is done after this. */
const settle = () => new Promise(setImmediate);

async function written(...batches) {
  const parts = watchedDisk();
  const wal = await open(parts.disk);
  for (const batch of batches) {
    await wal.append({ entries: [], ...batch });
  }
  return { ...parts, wal };
}

describe('a restart', () => {
  it('finds the snapshot that has replaced the entries before it', async () => {
    const { disk, wal } = await written({ entries: [entry(1), entry(2)] }, { install: { index: 9, term: 2 } });
    await wal.close();
    expect(await readLogEnd(disk)).toMatchObject({ lastIndex: 9 });
    expect(await recover(disk)).toMatchObject({
      entries: [],
      installed: { index: 9, term: 2 },
      segments: [{ highestIndex: 9 }],
    });
  });

  it('keeps the first genesis', async () => {
    const { disk } = watchedDisk();
    for (const genesis of [undefined, 'first', 'second']) {
      await (await open(disk, genesis && Buffer.from(genesis))).close();
    }
    expect(String((await recover(disk)).genesis)).toBe('first');
  });

  it('counts the bytes since the last snapshot, and goes on in the same segment', async () => {
    const { disk, wal } = await written({ entries: [entry(1, 1_000)] });
    await wal.close();
    const again = await open(disk);
    expect(again.bytesSinceSnapshot).toBeGreaterThan(1_000);
    await again.snapshotTaken(1);
    expect([again.bytesSinceSnapshot, await segmentsOf(disk)]).toEqual([0, [1]]);
    await again.append({ entries: [entry(2, FIRST_SEGMENT_BYTES)] });
    expect(await segmentsOf(disk)).toEqual([1, 2]);
  });

  // After a failed fsync Linux takes the pages for clean, so another fsync alone would not write them.
  it('writes the last batch again, which a killed process may have left only in the page cache', async () => {
    const { disk, wal, durableWrites } = await written({ entries: [entry(1)] });
    await wal.append({ entries: [entry(2), entry(3)] });
    const lastWrite = durableWrites.splice(0).at(-1);
    await recover(disk);
    expect(durableWrites).toEqual([lastWrite]);
  });

  it('makes the name of a segment durable, which a killed process has just renamed', async () => {
    const { disk, simulated, wal } = await written({ entries: [entry(1)] });
    await wal.close();
    await simulated.rename(FIRST, 'new.tmp');
    await simulated.syncDirectory();
    await simulated.rename('new.tmp', FIRST);
    await recover(disk);
    simulated.crash();
    expect(await segmentsOf(disk)).toEqual([1]);
  });

  it.each([
    ['a record that is cut off', 0],
    ['bytes after the end', 2_000],
  ])('discards %s for good, and leaves no file open', async (_, gapBytes) => {
    const { disk, simulated, wal, openFiles, syncs } = await written({ entries: [entry(1)] });
    await wal.close();
    const { position } = await recover(disk);
    await (await simulated.open(FIRST)).writeDurably(Buffer.from([0, 0, 0, 50, 1]), position + gapBytes);
    expect((await recover(disk)).torn).toMatchObject({ offset: position });
    expect([openFiles(), syncs.at(-1)]).toEqual([[], FIRST]);
    simulated.crash();
    expect((await recover(disk)).torn).toBeUndefined();
  });
});

describe('a log is refused', () => {
  const header = { kind: 'segment', version: 1, ...identity };

  it.each([
    ['of a later format', [{ ...header, version: 2 }], 'format version 2, this program knows 1'],
    ['without a header', [{ kind: 'hardState', hardState }], 'or none where one does'],
    ['with two headers', [header, header], 'a segment header where none belongs'],
  ])('%s', async (_, records, problem) => {
    const { disk } = watchedDisk();
    const writer = new ByteWriter();
    for (const record of records) {
      encodeRecord(writer, record, { number: 1, last: true });
    }
    await (await disk.open(FIRST)).writeDurably(Buffer.concat([writer.finish()], FIRST_SEGMENT_BYTES), 0);
    await expect(recover(disk)).rejects.toThrow(problem);
  });

  // etcd exits at a wrong checksum, and panics when entries are missing.
  it.each([
    [
      'whose last entry is lost',
      { entries: [entry(2, 100)] },
      0,
      true,
      'tocommit(2) is out of range [lastIndex(1)]. Was',
    ],
    ['whose last vote is lost', { hardState }, 0, true, '(Was the raft log corrupted'],
    [
      'whose last entry is torn',
      { entries: [entry(2, 100)] },
      50,
      false,
      'crc mismatch), and it had been written up to',
    ],
  ])('%s although that was acknowledged', async (_, last, keptBytes, isPanic, problem) => {
    const { disk, simulated, wal } = await written({ entries: [entry(1)] });
    const { position } = await readLogEnd(disk);
    await wal.append({ entries: [], ...last });
    simulated.zero(FIRST, position + keptBytes);
    const damage = expect.stringContaining(`${FIRST} is corrupt at byte ${position}`);
    await expect(recover(disk)).rejects.toMatchObject({ isPanic, damage, message: expect.stringContaining(problem) });
  });

  it('that was cut at the end of a record, and the error says how long it was', async () => {
    const { disk, simulated } = await written({ entries: [entry(1)] });
    const { position } = await readLogEnd(disk);
    simulated.lose(LOG_END);
    simulated.cut(FIRST, position);
    await expect(recover(disk)).rejects.toThrow(`cut to ${position} of its ${FIRST_SEGMENT_BYTES} bytes`);
  });
});

it('a snapshot removes a segment only if it covers its last entry, also after a restart', async () => {
  const { disk, wal, openFiles } = await written(
    { entries: [entry(1), entry(2)], hardState },
    { entries: [entry(3, FIRST_SEGMENT_BYTES)] },
  );
  await wal.snapshotTaken(1);
  await wal.close();
  await wal.close();
  expect(openFiles()).toEqual([]);
  const again = await open(disk);
  await again.snapshotTaken(1);
  expect(await segmentsOf(disk)).toEqual([1, 2]);
  await again.snapshotTaken(3);
  expect(await segmentsOf(disk)).toEqual([2]);
});

describe('the next segment', () => {
  const hasSpare = async (disk) => settle().then(async () => (await disk.list()).includes('spare.tmp'));

  it('is prepared and synced when half of the first one is used', async () => {
    const { disk, wal, syncs } = await written({ entries: [entry(1)] });
    wal.retryPreallocation();
    expect(await hasSpare(disk)).toBe(false);
    await wal.append({ entries: [entry(2, FIRST_SEGMENT_BYTES / 2)] });
    expect([await hasSpare(disk), syncs.at(-1), wal.full]).toEqual([true, 'spare.tmp', false]);
  });

  it('is missed on a full disk, and is prepared once there is room', async () => {
    const { disk, simulated, wal } = await written();
    simulated.capacityBytes = simulated.usedBytes + SEGMENT_BYTES - 1;
    wal.ensureReserve();
    expect([await hasSpare(disk), wal.full]).toEqual([false, true]);
    simulated.capacityBytes++;
    wal.ensureReserve();
    expect(await hasSpare(disk), 'only a retry tries again').toBe(false);
    wal.retryPreallocation();
    expect([await hasSpare(disk), wal.full]).toEqual([true, false]);
  });

  it('no longer counts as missed for lack of space if it fails otherwise, and the write that needs it fails', async () => {
    const { simulated, wal } = await written();
    simulated.capacityBytes = simulated.usedBytes;
    wal.ensureReserve();
    await settle();
    expect(wal.full).toBe(true);
    simulated.capacityBytes = Number.POSITIVE_INFINITY;
    simulated.failingSyncs = 1;
    wal.retryPreallocation();
    await settle();
    expect(wal.full).toBe(false);
    await expect(wal.append({ entries: [entry(1, FIRST_SEGMENT_BYTES)] })).rejects.toMatchObject({ code: 'EIO' });
  });

  it('is not prepared by a closed log', async () => {
    const { disk, wal } = await written();
    await wal.close();
    wal.ensureReserve();
    expect(await hasSpare(disk)).toBe(false);
  });
});

it('a new log on a full disk fails, and leaves no file', async () => {
  const { disk, simulated, openFiles } = watchedDisk();
  simulated.capacityBytes = 1_000;
  await expect(open(disk)).rejects.toThrow('Cannot create a log in simulated: no space left on device');
  expect([await disk.list(), openFiles()]).toEqual([[], []]);
});

it.each([
  ['EIO', true],
  ['EROFS', true],
  ['ENOSPC', false],
])('%s shows a broken disk: %s', (code, isBroken) => {
  expect(isDiskBroken({ code })).toBe(isBroken);
});
