import { VirtualClock } from '@wherry/daemon';
import { expect, test } from 'vitest';
import { waitWhileProgressing } from './wait-for-progress.ts';

/** @param attemptAt the result of an attempt at this second */
async function wait(attemptAt, environment = {}) {
  const clock = new VirtualClock();
  const lines = [];
  const context = {
    clock,
    environment,
    signal: new AbortController().signal,
    terminal: { err: (line) => lines.push(line) },
  };
  const options = { what: 'nodes', watched: () => [], idleMsMax: 30_000, everyMs: 500 };
  const outcome = waitWhileProgressing(context, options, async () => attemptAt(clock.monotonicMs() / 1000)).then(
    () => 'done',
    (error) => error.message,
  );
  await clock.advance(3_600_000);
  expect(clock.pendingTimers).toBe(0);
  return { outcome: await outcome, lines };
}

const slowUntil = (end) => (second) => ({ done: second >= end, detail: `${Math.floor(second / 7)} are Ready` });
const stuckUntil = (end) => (second) => ({ done: second >= end, detail: 'refused' });

test.each([
  ['a slow start', slowUntil(500), '', 'done'],
  ['a stuck start', stuckUntil(500), '', 'Waited 31 s (30 s without progress) for nodes: refused'],
  ['progress without end', slowUntil(9999), '', 'Waited 600 s (the limit without --timeout) for nodes: 85 are Ready'],
  ['a slow start with a timeout', slowUntil(500), '45s', 'Waited 45 s (--timeout) for nodes: 6 are Ready'],
  ['a long pause with a longer timeout', stuckUntil(900), '20m', 'done'],
])('the end of %s', async (_, attemptAt, timeout, outcome) => {
  expect(await wait(attemptAt, { WHERRY_TIMEOUT: timeout })).toMatchObject({ outcome });
});

test('an error of the check ends the wait', async () => {
  expect(await wait(() => Promise.reject(new Error('store-1 ended')))).toEqual({ outcome: 'store-1 ended', lines: [] });
});

test('a fast start prints nothing, and a slow one a line every ten seconds', async () => {
  expect((await wait(slowUntil(9))).lines).toEqual([]);
  expect((await wait(stuckUntil(25))).lines).toEqual([
    '  · waiting for nodes (10 s): refused; no progress for 9 s',
    '  · waiting for nodes (20 s): refused; no progress for 19 s',
  ]);
});
