import { VirtualClock } from '@wherry/daemon';
import { beforeEach, expect, it } from 'vitest';
import { StoreHealth } from './store-health.ts';

let clock: VirtualClock;
let asked: number;
let currentRevision: () => Promise<number>;
let health: StoreHealth;

beforeEach(() => {
  clock = new VirtualClock();
  asked = 0;
  currentRevision = async () => 1;
  const storage = {
    currentRevision: () => {
      asked++;
      return currentRevision();
    },
  };
  health = new StoreHealth(storage, clock);
});

const noLeader = async (): Promise<number> => {
  throw new Error('no leader');
};

it('caches a success for a second, and never a failure', async () => {
  expect(await health.ready(2000)).toBeUndefined();
  await clock.advance(900);
  expect(await health.ready(2000)).toBeUndefined();
  expect(asked).toBe(1);
  currentRevision = noLeader;
  await health.ready(2000);
  await clock.advance(200);
  expect(await health.ready(2000)).toBe('no leader');
  expect(await health.ready(2000)).toBe('no leader');
  expect(asked).toBe(3);
});

it('fails after the timeout when the store does not respond', async () => {
  currentRevision = () => new Promise(() => undefined);
  const answer = health.ready(2000);
  await clock.advance(2000);
  expect(await answer).toBe('no answer from the store within 2000 ms');
});

it('asks the store for a /livez that follows no other check', async () => {
  currentRevision = noLeader;
  expect(await health.live(2000)).toBe('no leader');
  currentRevision = async () => 1;
  await clock.advance(1000);
  expect(await health.live(2000)).toBeUndefined();
});

it('returns the last result at once for /livez during and just after another check', async () => {
  currentRevision = noLeader;
  void health.ready(2000);
  expect(health.live(2000)).toBeUndefined();
  await clock.advance(1);
  expect(health.live(2000)).toBe('no leader');
  currentRevision = async () => 1;
  await health.ready(2000);
  expect(await health.ready(2000)).toBeUndefined();
  expect(health.live(2000)).toBeUndefined();
});

it('takes a timeout of 0 for the default', async () => {
  currentRevision = () => new Promise(() => {});
  const problem = health.ready(0);
  await clock.advance(2000);
  expect(await problem).toBe('no answer from the store within 2000 ms');
});
