import { expect, test } from 'vitest';
import { silentLogger } from './logger.ts';
import { RepeatLimit } from './repeat-limit.ts';
import { Countdowns, logDifference, logWait, WAIT_MESSAGE } from './wait.ts';

function recorder() {
  const waits = [];
  return { waits, logger: { ...silentLogger, info: ({ wait }) => waits.push(wait) } };
}
const name = { kind: 'silence', reason: 'r' };

test('logWait leaves out a short wait and an endless one', () => {
  const { waits, logger } = recorder();
  for (const ms of [5, 1_000.4, Number.POSITIVE_INFINITY]) {
    logWait(logger, { ...name, ms });
  }
  expect(waits).toEqual([{ ...name, ms: 1_000, leftMs: 0 }]);
});

test('a known difference is a record of length 0, without the rest of its declaration', () => {
  const { waits, logger } = recorder();
  logDifference(logger, { id: 'i', reason: 'r', ms: 500, standing: { kind: 'differs' } }, { key: 'k' });
  expect(waits).toEqual([{ id: 'i', kind: 'delay', reason: 'r', ms: 0, leftMs: 0, key: 'k' }]);
});

test('a countdown is logged once, and again only if it is stopped before its end', () => {
  const { waits, logger } = recorder();
  let nowMs = 0;
  const countdowns = new Countdowns(logger, { monotonicMs: () => nowMs });
  for (const key of ['a', 'a', 'b']) {
    countdowns.start({ ...name, key, ms: 9_000, leftMs: 5_000 });
  }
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
