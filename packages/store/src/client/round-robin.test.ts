import { seededRandom, silentLogger, VirtualClock } from '@wherry/daemon';
import { expect, it } from 'vitest';
import { StoreError } from '../schema/errors.ts';
import { methods } from '../transport/methods.ts';
import { RoundRobin } from './round-robin.ts';

/** A client of members that refuse every connection. */
function start(endpoints, firstBackoffMsMax) {
  const clock = new VirtualClock();
  const attemptsMs = [];
  const startedMs = clock.monotonicMs();
  const connector = async () => {
    attemptsMs.push(clock.monotonicMs() - startedMs);
    throw new Error('connection refused');
  };
  const members = new RoundRobin({
    endpoints,
    connector,
    clock,
    random: seededRandom(1),
    logger: silentLogger,
    firstBackoffMsMax,
  });
  return { clock, attemptsMs, members };
}

it('waits 1 s after a failed connection, then 1.6 times as long each time, up to two minutes', async () => {
  const { clock, attemptsMs, members } = start(['only']);
  await clock.advance(1_000_000);
  members.close();
  const waitsMs = attemptsMs.slice(1).map((atMs, index) => atMs - attemptsMs[index]);
  expect(waitsMs.length).toBeGreaterThan(14);
  for (const [index, waitMs] of waitsMs.entries()) {
    expect(Math.abs(waitMs / Math.min(120_000, 1_000 * 1.6 ** index) - 1)).toBeLessThanOrEqual(0.2);
  }
});

it('dials every 25 ms until it has reached a member, if its first back-off is limited to 0', async () => {
  const { clock, attemptsMs, members } = start(['only'], 0);
  await clock.advance(80);
  members.close();
  expect(attemptsMs).toEqual([0, 25, 50, 75]);
});

it.each([
  ['txn', 'unavailable', true],
  ['txn', 'deadline', true],
  ['txn', 'timeout', false],
  ['txn', 'connectionLost', false],
  ['txn', 'noLeader', false],
  ['txn', 'proposalDropped', false],
  ['range', 'timeout', true],
  ['range', 'leaderChanged', true],
  ['range', 'connectionLost', true],
  ['range', 'tooManyRequests', false],
  ['range', 'compacted', false],
  ['leaseGrant', 'timeout', true],
])("as etcd's client, it sends a %s again after %s: %s", (method, kind, isRetried) => {
  const { members } = start(['a', 'b', 'c']);
  expect(members.retryDelayMs(methods[method], new StoreError(kind), 0) !== undefined).toBe(isRetried);
  members.close();
});

it('gives a request up after 100 attempts', () => {
  const { members } = start(['a']);
  const error = new StoreError('leaderChanged');
  expect([98, 99].map((attempt) => members.retryDelayMs(methods.range, error, attempt) !== undefined)).toEqual([
    true,
    false,
  ]);
  members.close();
});

it('ends the wait for a connection when it is closed', async () => {
  const { members } = start(['a']);
  const waiting = members.connection(new AbortController().signal);
  members.close();
  await expect(waiting).rejects.toThrow('the client is closed');
});
