import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import type { Entry, HardState, LogIndex, NodeId, Term } from '../raft/types.ts';
import { SimulatedDisk } from '../simulated/simulated-disk.ts';
import { crc32c } from './crc32c.ts';
import type { Disk } from './disk.ts';
import { openRealDisk } from './real-disk.ts';
import { recover, segmentName } from './recovery.ts';
import { Wal } from './wal.ts';

const identity = { clusterId: 7, memberId: 1 };
const folders: string[] = [];
afterEach(async () => {
  for (const folder of folders.splice(0)) {
    await rm(folder, { recursive: true });
  }
});

const disks: Record<string, () => Promise<Disk>> = {
  'simulated disk': async () => new SimulatedDisk({ random: () => 0.5 }),
  'real disk': async () => {
    const folder = await mkdtemp(join(tmpdir(), 'wherry-wal-'));
    folders.push(folder);
    return openRealDisk(folder);
  },
};

const entry = (index: number, text = `e${index}`, term = 1): Entry => ({
  index: index as LogIndex,
  term: term as Term,
  data: Buffer.from(text),
});
const state = (term: number, commit = 0): HardState => ({
  term: term as Term,
  vote: 1 as NodeId,
  commit: commit as LogIndex,
});
const batch = (entries: Entry[], hardState?: HardState) => ({ entries, hardState, install: undefined });
const texts = (entries: readonly Entry[]) => entries.map(({ data }) => data.toString()).join(' ');

async function openWal(disk: Disk): Promise<Wal> {
  return Wal.open(disk, identity, await recover(disk, identity));
}

it('crc32c gives the published check value at any buffer offset', () => {
  expect(crc32c(Buffer.from('123456789')).toString(16)).toBe('e3069283');
  const bytes = Buffer.from(Array.from({ length: 100 }, (_, i) => (i * 151) & 255));
  for (let start = 0; start < 12; start++) {
    for (let end = start; end < 60; end++) {
      let single = 0;
      for (let i = start; i < end; i++) {
        single = crc32c(bytes, i, i + 1, single);
      }
      expect(crc32c(bytes, start, end)).toBe(single);
    }
  }
});

describe.each(Object.entries(disks))('wal on a %s', (_name, make) => {
  it('reads back appended entries, with newer ones replacing older ones', async () => {
    const disk = await make();
    const wal = await openWal(disk);
    await wal.append(batch([entry(1), entry(2), entry(3)], state(1)));
    await wal.append(batch([entry(2, 'new', 2)], state(2, 1)));
    await wal.close();
    const recovered = await recover(disk, identity);
    expect(texts(recovered.entries)).toBe('e1 new');
    expect(recovered.hardState).toEqual(state(2, 1));
    expect(recovered.torn).toBeUndefined();
  });

  it('rotates to new segments and drops those that a snapshot covers', async () => {
    const disk = await make();
    const wal = await openWal(disk);
    await wal.append(batch([entry(1)], state(1)));
    for (let i = 2; i <= 5; i++) {
      await wal.append(batch([entry(i, 'x'.repeat(7 << 20))], state(i)));
    }
    expect((await disk.list()).filter((name) => name.endsWith('.wal')).length).toBe(3);
    await wal.snapshotTaken(3 as LogIndex);
    await wal.append(batch([entry(6)]));
    await wal.close();
    const recovered = await recover(disk, identity);
    expect(recovered.segments.map((segment) => segment.sequence)).toEqual([3]);
    expect(recovered.entries.map(({ index }) => index)).toEqual([4, 5, 6]);
    expect(recovered.hardState).toEqual(state(5));
  });

  it('opens after a new leader has replaced entries of a segment that is dropped later', async () => {
    const disk = await make();
    const wal = await openWal(disk);
    await wal.append(batch([entry(1), entry(2), entry(3, 'x'.repeat(1 << 20))], state(1, 1)));
    await wal.append(batch([entry(2, 'new2', 2), entry(3, 'new3', 2)], state(2, 3)));
    await wal.snapshotTaken(2 as LogIndex);
    await wal.close();
    const recovered = await recover(disk, identity);
    expect(recovered.segments.map((segment) => segment.sequence)).toEqual([2]);
    expect(texts(recovered.entries)).toBe('new2 new3');
  });

  it('refuses a log that lacks an entry', async () => {
    const disk = await make();
    const wal = await openWal(disk);
    await wal.append(batch([entry(1), entry(3)], state(1)));
    await wal.close();
    await expect(recover(disk, identity)).rejects.toThrow('entry 3 does not follow 1');
  });

  it("refuses another member's directory", async () => {
    const disk = await make();
    await (await openWal(disk)).close();
    await expect(recover(disk, { ...identity, memberId: 2 })).rejects.toThrow(/belongs to member 1 of cluster 7/);
  });
});

describe('a crash', () => {
  it.each([0, 0.2, 0.5, 0.8, 0.99])('in the middle of a write loses nothing before it (%f written)', async (kept) => {
    let release = () => {};
    let slow = false;
    const delay = () => (slow ? new Promise<void>((resolve) => (release = resolve)) : Promise.resolve());
    const disk = new SimulatedDisk({ random: () => kept, delay });
    const wal = await openWal(disk);
    await wal.append(batch([entry(1), entry(2)], state(1)));
    slow = true;
    void wal.append(batch([entry(3), entry(4), entry(5)], state(2)));
    await Promise.resolve();
    disk.crash();
    release();
    slow = false;
    const recovered = await recover(disk, identity);
    expect(texts(recovered.entries).startsWith('e1 e2')).toBe(true);
    const again = await openWal(disk);
    await again.append(batch([entry(recovered.entries.length + 1, 'after')], state(3)));
    const last = await recover(disk, identity);
    expect(last.torn).toBeUndefined();
    expect(texts(last.entries).endsWith('after')).toBe(true);
  });

  it('of the machine loses nothing that a restarted member has relied on', async () => {
    let stuck = false;
    const delay = () => (stuck ? new Promise<void>(() => undefined) : Promise.resolve());
    const disk = new SimulatedDisk({ random: () => 0, delay });
    const wal = await openWal(disk);
    stuck = true;
    void wal.append(batch([entry(1, 'written, not synced')], state(1)));
    await Promise.resolve();
    disk.kill();
    stuck = false;
    expect(texts((await recover(disk, identity)).entries)).toBe('written, not synced');
    disk.crash();
    expect(texts((await recover(disk, identity)).entries)).toBe('written, not synced');
  });

  it('in the write after a torn one is not mistaken for corruption', async () => {
    let dice: number[] = [];
    let stuck = false;
    const delay = () => (stuck ? new Promise<void>(() => undefined) : Promise.resolve());
    const disk = new SimulatedDisk({ random: () => dice.shift() ?? 0, delay });
    const crashIn = async (entries: Entry[], how: number[]) => {
      const wal = await openWal(disk);
      stuck = true;
      void wal.append(batch(entries, state(1)));
      await Promise.resolve();
      stuck = false;
      dice = how;
      disk.crash();
    };
    // The first half of the sectors is written, then all but the first one.
    await crashIn(
      [1, 2, 3, 4].map((index) => entry(index, 'x'.repeat(1000))),
      [0, 0, 0.5],
    );
    const { entries, torn } = await recover(disk, identity);
    expect([entries.length, torn === undefined]).toEqual([2, false]);
    await crashIn(
      [3, 4, 5, 6].map((index) => entry(index, 'y'.repeat(1000))),
      [0, 0.9, 0.5, 0.99],
    );
    expect((await recover(disk, identity)).entries.length).toBe(2);
  });

  it('is distinguished from corruption, which stops the member with file and offset', async () => {
    const disk = new SimulatedDisk({ random: () => 0 });
    const wal = await openWal(disk);
    await wal.append(batch([entry(1, 'first')], state(1)));
    await wal.append(batch([entry(2, 'second')]));
    await wal.append(batch([entry(3, 'third')]));
    const bytes = await disk.read(segmentName(1));
    disk.corrupt(segmentName(1), bytes.indexOf('second'));
    await expect(recover(disk, identity)).rejects.toThrow(/simulated\/0000000000000001.wal is corrupt at byte \d+/);
  });

  it('that lost a middle segment is noticed', async () => {
    const disk = new SimulatedDisk({ random: () => 0 });
    const wal = await openWal(disk);
    for (let i = 1; i <= 5; i++) {
      await wal.append(batch([entry(i, 'x'.repeat(9 << 20))], state(i)));
    }
    await disk.remove(segmentName(2));
    await expect(recover(disk, identity)).rejects.toThrow(/the segment before it is missing/);
  });
});
