import { expect, test } from 'vitest';
import { silentLogger } from './logger.ts';
import { RepeatLimit } from './repeat-limit.ts';
import { Countdowns, logWait, WAIT_MESSAGE } from './wait.ts';

function recorder() {
  const waits = [];
  return { waits, logger: { ...silentLogger, info: ({ wait }) => waits.push(wait) } };
}
const name = { kind: 'silence', reason: 'r' };

test('logWait leaves out a short wait and an endless one', () => {
  const { waits, logger } = recorder();
  for (const ms of [5, 1_000.4, Number.POSITIVE_INFINITY]) logWait(logger, { ...name, ms });
  expect(waits).toEqual([{ ...name, ms: 1_000, leftMs: 0 }]);
});

test('a countdown is logged once, and again only if it is stopped before its end', () => {
  const { waits, logger } = recorder();
  let nowMs = 0;
  const countdowns = new Countdowns(logger, { monotonicMs: () => nowMs });
  for (const key of ['a', 'a', 'b']) countdowns.start({ ...name, key, ms: 9_000, leftMs: 5_000 });
  nowMs = 2_000;
  countdowns.stop('a');
  nowMs = 6_000;
  countdowns.stop('b');
  expect(waits.map(({ key, leftMs, isCancelled }) => [key, leftMs, isCancelled])).toEqual([
    ['a', 5_000, undefined],
    ['b', 5_000, undefined],
    ['a', 3_000, true],
  ]);
});

test('a flood of one wait does not keep another out of the log', () => {
  const limit = new RepeatLimit({ burst: 1, refillMs: 1_000 });
  const admits = (reason) => limit.admitLine(false, { wait: { reason } }, WAIT_MESSAGE, 0) !== undefined;
  expect(['a', 'a', 'b'].map(admits)).toEqual([true, false, true]);
});
