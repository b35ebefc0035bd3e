import { seededRandom, silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { HollowRuntime } from '../hollow/runtime/hollow-runtime.ts';
import { ImageGcManager } from './image-gc-manager.ts';

it('ImageGcManager removes unused images when the disk is full, and only where it may', async () => {
  const clock = new VirtualClock();
  const runtime = new HollowRuntime({ clock, random: seededRandom(1) });
  for (const name of ['a:1', 'b:1']) {
    await runtime.pullImage(name);
  }
  const disk = { usedBytes: 50, capacityBytes: 100 };
  const events: string[] = [];
  const collector = (high: number) =>
    new ImageGcManager({
      limits: { high, low: 0.5, ageMsMin: 60_000 },
      runtime,
      disk: () => Promise.resolve(disk),
      events: { event: (_node, _type, reason) => void events.push(reason) },
      nodeName: 'n1',
      clock,
      logger: silentLogger,
    });
  const names = async () => (await runtime.images()).map((image) => image.names[0]);
  const on = collector(0.85);
  await on.collect();
  disk.usedBytes = 90;
  await on.collect();
  // Both are too young.
  expect(await names()).toEqual(['a:1', 'b:1']);
  expect(events).toEqual(['FreeDiskSpaceFailed']);
  await on.collect();
  expect(events.slice(1)).toEqual(['FreeDiskSpaceFailed', 'ImageGCFailed']);
  await clock.advance(60_000);
  expect(await collector(1).removeUnused()).toBe(false);
  await on.collect();
  expect(await names()).toEqual(['b:1']);
  // A new kubelet looks at once, so its second pass finds the image old enough.
  const before = events.length;
  const stop = new AbortController();
  const running = collector(0.85).run(stop.signal);
  await expect.poll(() => events.length).toBe(before + 1);
  await clock.advance(300_000);
  await expect.poll(names).toEqual([]);
  stop.abort();
  await running;
});

it('ImageGcManager removes an image that was unused for the maximum age, also on an empty disk', async () => {
  const clock = new VirtualClock();
  const runtime = new HollowRuntime({ clock, random: seededRandom(1) });
  await runtime.pullImage('a:1');
  const collector = new ImageGcManager({
    limits: { high: 1, low: 0.8, ageMsMin: 0, ageMsMax: 3_600_000 },
    runtime,
    disk: async () => ({ usedBytes: 0, capacityBytes: 100 }),
    events: { event: () => undefined },
    nodeName: 'n1',
    clock,
    logger: silentLogger,
  });
  const left = [];
  for (const minutes of [0, 60, 1]) {
    await clock.advance(minutes * 60_000);
    await collector.collect();
    left.push((await runtime.images()).length);
  }
  expect(left).toEqual([1, 1, 0]);
});
