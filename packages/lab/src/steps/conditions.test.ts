import { VirtualClock } from '@wherry/daemon';
import { expect, test } from 'vitest';
import { checkCondition } from './conditions.ts';

test.each([
  [{ fact: 'a write hung' }, true],
  [{ fact: 'a write hung', seen: false }, 'seen: a write hung'],
  [{ fact: 'a write hung', since: 'killed' }, true],
  [{ fact: 'a write hung', since: 'healed' }, 'seen: nothing'],
  [{ fact: 'a write hung', since: 'later' }, 'the step "later" has not completed'],
  [{ fact: 'scheduler exited', seen: false }, true],
])('%j', async (condition, answer) => {
  const afterMs = new Map(Object.entries({ killed: 1000, healed: 3000 }));
  const observed = async () => [{ fact: 'a write hung', atMs: 2000 }];
  expect(await checkCondition(condition, 0, { clock: new VirtualClock(), afterMs, observed })).toBe(answer);
});

test.each([
  ['scheduler-1', 'scheduler-1 is running'],
  ['scheduler', 'there is no daemon "scheduler"; did you mean "scheduler-1"?'],
])('a condition on the daemon %s says why it does not hold', async (daemon, answer) => {
  const cluster = { members: async () => [{ name: 'scheduler-1', state: 'running' }] };
  expect(await checkCondition({ daemon, state: 'gone' }, 0, { cluster, clock: new VirtualClock() })).toBe(answer);
});
