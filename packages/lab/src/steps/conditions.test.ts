import { VirtualClock } from '@wherry/daemon';
import { expect, test } from 'vitest';
import { readExperiment } from '../experiments/read-experiment.ts';
import { checkCondition, needsOfCondition } from './conditions.ts';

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
  const context = { clock: new VirtualClock(), afterMs, observed, gaps: () => [] };
  expect(await checkCondition({ kind: 'fact', ...condition }, context)).toBe(answer);
});

test.each([
  ['scheduler-1', 'scheduler-1 is running'],
  ['scheduler', 'there is no daemon "scheduler"; did you mean "scheduler-1"?'],
])('a condition on the daemon %s says why it does not hold', async (daemon, answer) => {
  const cluster = { members: async () => [{ name: 'scheduler-1', state: 'running' }] };
  const context = { cluster, clock: new VirtualClock() };
  expect(await checkCondition({ kind: 'daemon', daemon, state: 'gone' }, context)).toBe(answer);
});

test.each([
  [{ changed: true, leader: 'store' }, 'leader', ['daemons']],
  [{ daemon: 'store-1', state: 'gone' }, 'daemon', ['daemons']],
  [{ event: 'elected', logged: true }, 'event', ['logs']],
  [{ run: 'store status', matches: 'a' }, 'run', [{ command: 'store', verb: 'status', flags: [] }]],
  [{ run: 'get nodes --watch', matches: 'a' }, 'run', [{ command: 'get', verb: 'nodes', flags: ['--watch'] }]],
  [{ converged: true }, 'converged', ['simulation']],
  [{ ready: 0, pods: 'tier=web' }, 'pods', []],
])('%j in a file has the kind %s and needs %j', (until, kind, needs) => {
  const [{ condition }] = readExperiment('a', JSON.stringify({ title: 'a', steps: [{ until }] })).steps;
  expect(condition.kind).toBe(kind);
  expect(needsOfCondition(condition)).toEqual(needs);
});
