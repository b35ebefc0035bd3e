import { createMetrics, Scope, silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, test } from 'vitest';
import { podTimings } from '../../metrics/pod-timings.ts';
import type { Runtime } from '../../runtime/runtime.ts';
import { EventedPleg } from './evented-pleg.ts';
import { RunningCounts } from './running-counts.ts';

test('an engine that hangs or refuses makes the node not ready, until it answers again', async () => {
  const clock = new VirtualClock();
  let list: () => Promise<readonly []> = async () => [];
  const runtime = { list: () => list(), watch: () => new Promise<void>(() => undefined) };
  const scope = new Scope('test', silentLogger);
  const cache = new EventedPleg(
    {
      runtime: runtime as unknown as Runtime,
      clock,
      logger: silentLogger,
      scope,
      counts: new RunningCounts(createMetrics()),
      timings: podTimings(createMetrics()),
      onChange: () => undefined,
    },
    30_000,
  );
  await cache.refreshAll();
  expect(cache.problems).toEqual([]);
  const hung = Promise.withResolvers<readonly []>();
  list = () => hung.promise;
  const asked = cache.refreshAll();
  await clock.advance(29_000);
  expect(cache.problems).toEqual([]);
  await clock.advance(2_000);
  expect(cache.problems).toEqual(['container runtime is down']);
  hung.resolve([]);
  await asked;
  expect(cache.problems).toEqual([]);
  list = () => Promise.reject(new Error('connection refused'));
  await expect(cache.refreshAll()).rejects.toThrow('refused');
  await clock.advance(31_000);
  expect(cache.problems).toEqual(['container runtime is down']);
});
