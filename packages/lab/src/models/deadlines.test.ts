import { expect, test } from 'vitest';
import { Deadlines } from './deadlines.ts';
import { PROMPTLY_MS } from './due-actions/due-action.ts';

const author = 'endpointslice-controller';

/** The second in which a due action that is open from the start is first overdue. */
function overdueAt(dueAction, atEachSecond = () => undefined) {
  const deadlines = new Deadlines();
  const dueActions = [{ text: 'has the wrong endpoints', author, withinMs: PROMPTLY_MS, ...dueAction }];
  for (let second = 0; ; second++) {
    atEachSecond(deadlines, second * 1000);
    if (deadlines.overdue(dueActions, second * 1000).length > 0) {
      return second;
    }
  }
}

test('without faults, a controller that is idle has only two seconds more than its own timers', () => {
  expect(overdueAt({})).toBe(3);
  expect(overdueAt({ withinMs: PROMPTLY_MS + 10_000 })).toBe(13);
});

test('a daemon that works in periods, one that is busy, and any after a fault have the whole time', () => {
  expect(overdueAt({ author: 'kubelet' })).toBe(31);
  expect(overdueAt({}, (deadlines, nowMs) => deadlines.requestBegan(author)(nowMs))).toBe(31);
  expect(overdueAt({}, (deadlines, nowMs) => nowMs === 0 && deadlines.requestBegan(author))).toBe(31);
  expect(overdueAt({}, (deadlines) => deadlines.faultBegan())).toBe(31);
});
