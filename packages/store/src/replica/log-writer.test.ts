import { VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { BlockingWrites } from './blocking-writes.ts';
import { LogWriter } from './log-writer.ts';

it('blocks only as the sole member on a fast disk, and still commits in groups', async () => {
  const clock = new VirtualClock();
  const writes = [];
  let isSole = true;
  let diskMs = 1;
  const append = async ({ entries }, mayBlock) => {
    writes.push([entries.length, mayBlock]);
    await clock.sleep(diskMs);
  };
  const writer = new LogWriter({ append }, { durable: () => undefined }, new BlockingWrites(clock, () => isSole));
  const write = async (count) => {
    for (let i = 0; i < count; i++) {
      writer.add({ entries: [{}], sendAfterPersist: [] });
    }
    await clock.advance(100);
    return writes.at(-1);
  };
  for (let i = 0; i < 16; i++) {
    expect(await write(1)).toEqual([1, false]);
  }
  expect(await write(3)).toEqual([3, true]);
  isSole = false;
  expect(await write(1)).toEqual([1, false]);
  isSole = true;
  diskMs = 5;
  expect(await write(1)).toEqual([1, true]);
  expect(await write(1)).toEqual([1, false]);
});
