import { VirtualClock } from '@wherry/daemon';
import { expect, it, vi } from 'vitest';
import { BackgroundSync } from './background-sync.ts';

it('syncs once a second while the file changes, and what is left when it closes', async () => {
  const clock = new VirtualClock();
  const sync = vi.fn(async () => undefined);
  const background = new BackgroundSync(clock, sync);
  for (let i = 0; i < 20; i++) {
    background.changed();
    await clock.advance(100);
  }
  await clock.advance(10_000);
  expect(sync).toHaveBeenCalledTimes(2);
  background.changed();
  await background.close();
  await clock.advance(10_000);
  expect(sync).toHaveBeenCalledTimes(3);
});

it('fails the next write after a failed sync', async () => {
  const clock = new VirtualClock();
  const background = new BackgroundSync(clock, () => Promise.reject(new Error('EIO')));
  background.changed();
  await clock.advance(1_000);
  expect(() => background.changed()).toThrow('EIO');
});
