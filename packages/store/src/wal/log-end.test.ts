import { describe, expect, it } from 'vitest';
import type { LogIndex, Term } from '../raft/types.ts';
import { SimulatedDisk } from '../simulated/simulated-disk.ts';
import { recordBorders } from '../testing/record-borders.ts';
import { LOG_END } from './log-end.ts';
import { FIRST_SEGMENT_BYTES, recover, segmentName } from './recovery.ts';
import { Wal } from './wal.ts';
import { withoutSync } from './without-sync.ts';

const identity = { clusterId: 7, memberId: 1 };
const first = segmentName(1);
const second = segmentName(2);

async function append(disk: SimulatedDisk, texts: readonly string[], owner = identity): Promise<Wal> {
  const recovered = await recover(disk, owner);
  const wal = await Wal.open(disk, owner, recovered);
  for (const [i, text] of texts.entries()) {
    const entry = { index: (recovered.lastIndex + i + 1) as LogIndex, term: 1 as Term, data: Buffer.from(text) };
    await wal.append({ entries: [entry], hardState: undefined, install: undefined });
  }
  await wal.close();
  return wal;
}

async function written(texts = ['first', 'second', 'third'], owner = identity): Promise<SimulatedDisk> {
  const disk = new SimulatedDisk({ random: () => 0 });
  await append(disk, texts, owner);
  return disk;
}

async function replace(disk: SimulatedDisk, name: string, bytes: Buffer): Promise<void> {
  disk.cut(name, 0);
  await (await disk.open(name)).writeDurably(bytes, 0);
}

const { position: end } = await recover(await written());
const borders = recordBorders(await (await written()).read(first));
const inTwoSegments = ['first', 'second', 'x'.repeat(FIRST_SEGMENT_BYTES)];

describe('a log that lacks an acknowledged write is refused', () => {
  it.each(['cut', 'zero'] as const)('after a %s at any byte', async (damage) => {
    for (let offset = 0; offset < end; offset++) {
      const disk = await written();
      disk[damage](first, offset);
      await expect(recover(disk), `at ${offset}`).rejects.toThrow(/0001\.wal is corrupt .* --accept-data-loss/);
    }
  });

  it('after a cut at any byte, also without a recorded end', async () => {
    for (let offset = 0; offset < end; offset++) {
      const disk = await written();
      disk.lose(LOG_END);
      disk.cut(first, offset);
      await expect(recover(disk), `at ${offset}`).rejects.toThrow(`${first} is corrupt`);
    }
  });

  it.each(['cut', 'zero'] as const)('after a %s of an earlier segment, by its name', async (damage) => {
    for (const offset of borders.slice(0, 4)) {
      const disk = await written(inTwoSegments);
      disk.lose(LOG_END);
      disk[damage](first, offset);
      await expect(recover(disk), `at ${offset}`).rejects.toThrow(`${first} is corrupt at byte ${offset}`);
    }
  });

  it.each([
    [first, undefined],
    [second, inTwoSegments],
  ])('without its last segment %s', async (name, texts) => {
    const disk = await written(texts);
    disk.lose(name);
    await expect(recover(disk)).rejects.toThrow(`${name} is missing`);
  });

  it('if only a later start has served that write', async () => {
    const disk = await written(['first']);
    const earlier = await disk.read(LOG_END);
    await append(disk, ['second']);
    await replace(disk, LOG_END, earlier);
    await append(disk, []);
    disk.zero(first, borders[3] ?? 0);
    await expect(recover(disk)).rejects.toThrow('tocommit(2) is out of range [lastIndex(1)]');
  });
});

describe('a whole log opens', () => {
  it.each([0, 1, 13, 4096])('if all but %i bytes of its zeros were cut off', async (kept) => {
    const disk = await written();
    disk.cut(first, end + kept);
    await append(disk, ['fourth']);
    expect((await recover(disk)).entries).toHaveLength(4);
  });

  it.each([
    ['missing', async (disk: SimulatedDisk) => disk.lose(LOG_END)],
    ['damaged', async (disk: SimulatedDisk) => disk.cut(LOG_END, 0)],
    ['damaged', async (disk: SimulatedDisk) => disk.zero(LOG_END, 0)],
    ['damaged', async (disk: SimulatedDisk) => disk.corrupt(LOG_END, 24)],
    [
      'of another member',
      async (disk: SimulatedDisk) => {
        const longer = await written(inTwoSegments, { ...identity, memberId: 2 });
        await replace(disk, LOG_END, await longer.read(LOG_END));
      },
    ],
  ])('if its recorded end is %s, and records it anew', async (unverified, damage) => {
    const disk = await written();
    await damage(disk);
    expect(await recover(disk)).toMatchObject({ unverified, lastIndex: 3 });
    await append(disk, []);
    disk.zero(first, borders.at(-1) ?? 0);
    await expect(recover(disk)).rejects.toThrow(`it had been written up to byte ${end}`);
  });

  it('on a disk without space to record its end', async () => {
    const disk = await written();
    disk.lose(LOG_END);
    disk.capacityBytes = disk.usedBytes;
    expect((await append(disk, ['fourth'])).recordsEnd).toBe(false);
    expect((await recover(disk)).entries).toHaveLength(4);
  });
});

it('a write has one sync, and its end is recorded only after that', async () => {
  const seen: Buffer[] = [];
  let isWatched = false;
  const delay = async () => {
    if (isWatched) {
      seen.push(await disk.read(LOG_END));
    }
  };
  const disk: SimulatedDisk = new SimulatedDisk({ random: () => 0, delay });
  const wal = await Wal.open(disk, identity, await recover(disk));
  const before = await disk.read(LOG_END);
  isWatched = true;
  const entry = { index: 1 as LogIndex, term: 1 as Term, data: Buffer.from('first') };
  await wal.append({ entries: [entry], hardState: undefined, install: undefined });
  expect(seen).toEqual([before]);
  expect(await disk.read(LOG_END)).not.toEqual(before);
});

it('a vote is as safe from a loss as an entry', async () => {
  const disk = await written();
  const wal = await Wal.open(disk, identity, await recover(disk));
  await wal.append({ entries: [], hardState: { term: 2, vote: 3, commit: 0 }, install: undefined });
  await wal.close();
  disk.zero(first, end);
  await expect(recover(disk)).rejects.toThrow(`${first} is corrupt at byte ${end}`);
});

it('no end is recorded while a write is not durable', async () => {
  const syncs: (() => void)[] = [];
  let isHeld = false;
  const delay = async () => (isHeld ? new Promise<void>((resolve) => syncs.push(resolve)) : undefined);
  const disk = new SimulatedDisk({ random: () => 0, delay });
  const wal = await Wal.open(disk, identity, await recover(disk));
  isHeld = true;
  const vote = (term) => wal.append({ entries: [], hardState: { term, vote: 1, commit: 0 }, install: undefined });
  const [earlier] = [vote(1), vote(2)];
  syncs[0]?.();
  await expect(earlier).rejects.toThrow('is not durable yet');
});

it('without syncs the recorded end claims nothing, so a member starts after a power loss', async () => {
  const disk = await written(['first']);
  const [, , , afterFirst = 0] = borders;
  const wal = await Wal.open(withoutSync(disk.mount()), identity, await recover(disk));
  await wal.append({
    entries: [{ index: 2, term: 1, data: Buffer.from('second') }],
    hardState: undefined,
    install: undefined,
  });
  await wal.close();
  // The kernel has written the small file back, and not the log.
  disk.zero(first, afterFirst);
  expect(await recover(disk)).toMatchObject({ lastIndex: 1, unverified: undefined });
});
