import { ApiClient } from '@wherry/client';
import { Scope, seededRandom, silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, it, vi } from 'vitest';
import { FakeApi } from '../../testing/fake-api.ts';
import { scheduleLimitUpdates } from './limit-updates.ts';

it("follows the period of the driver's own CSIDriver", async () => {
  const api = new FakeApi();
  const clock = new VirtualClock();
  await using scope = new Scope('test', silentLogger);
  const update = vi.fn(async () => {});
  const options = { client: new ApiClient(api), clock, random: seededRandom(1), logger: silentLogger, scope };
  scheduleLimitUpdates('disks', update, options);
  const updatesIn50Seconds = async (name: string, nodeAllocatableUpdatePeriodSeconds: number | undefined) => {
    update.mockClear();
    api.put('csidrivers', { metadata: { name }, spec: { nodeAllocatableUpdatePeriodSeconds } });
    for (let second = 0; second < 50; second++) {
      await clock.advance(1_000);
    }
    return update.mock.calls.length;
  };
  expect(await updatesIn50Seconds('other', 15)).toBe(0);
  expect(await updatesIn50Seconds('disks', 15)).toBe(3);
  expect(await updatesIn50Seconds('disks', 70)).toBe(0);
  // A write that keeps the period does not restart it.
  expect(await updatesIn50Seconds('disks', 70)).toBe(1);
  expect(await updatesIn50Seconds('disks', undefined)).toBe(0);
});
