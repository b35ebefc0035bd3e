import { expect, test } from 'vitest';
import { parseLogEvent } from '../record/log-event.ts';
import { causalChain, withCauses } from './writers.ts';

const plan = (time: string, controller: string, read: string, wrote: string) =>
  parseLogEvent(
    'controller-manager-1',
    JSON.stringify({
      level: 30,
      time,
      msg: 'plan',
      plan: {
        controller,
        key: 'default/web',
        inputs: [
          { key: 'deployments/default/web', resourceVersion: read },
          { key: 'old', resourceVersion: '3' },
        ],
        why: 'two replicas are missing',
        actions: [{ verb: 'create', key: 'pods/default/web-1', resourceVersion: wrote }],
      },
    }),
  );

test('the cause of a decision is the newest write that it read, regardless of clocks', () => {
  // The second daemon's clock is an hour behind.
  const events = [
    plan('2026-01-01T12:00:00Z', 'deployment', '10', '11'),
    plan('2026-01-01T11:00:00Z', 'replicaset', '11', '12'),
  ];
  const told = withCauses(events.filter((event) => event !== undefined));
  expect(told.map(({ text }) => text)).toEqual([
    'replicaset default/web: two replicas are missing',
    'deployment default/web: two replicas are missing',
  ]);
  expect(told.map(({ cause }) => cause)).toEqual([1, undefined]);
});

test('the write of another that has woken a controller is its cause, before all that it has read', () => {
  const event = (atMs, actor, more) => ({ atMs, controller: actor, ...more });
  const told = withCauses([
    event(1, 'job', { wrote: ['1'] }),
    event(2, 'user', { wrote: ['2'] }),
    event(3, 'kubelet', { wrote: ['3'] }),
    event(4, 'job', { wokenBy: ['1', '2'], read: ['3'] }),
  ]);
  expect(told[3].cause).toBe(1);
});

test.each([
  ['the first cause', [undefined, 0, 0, 1], [3, 1, 0]],
  ['an event that it has passed', [1, 0, 0, 1], [3, 1, 0]],
])('a chain of causes ends at %s', (_, causes, chain) => {
  const events = causes.map((cause, atMs) => ({ atMs, cause }));
  expect(causalChain(events, events[3]).map(({ atMs }) => atMs)).toEqual(chain);
});

test('log lines become events of the right kind, and other lines are skipped', () => {
  const line = (fields: object) =>
    parseLogEvent('store-1', JSON.stringify({ time: '2026-01-01T12:00:00Z', level: 30, ...fields }));
  expect(line({ msg: 'leader changed', role: 'leader', term: 4 })).toMatchObject({
    kind: 'leader',
    text: 'leader in term 4',
  });
  expect(line({ msg: 'slow', level: 40, err: { message: 'why' } })).toMatchObject({
    kind: 'problem',
    details: ['why'],
  });
  expect(line({ msg: 'something' })).toEqual({
    atMs: Date.UTC(2026, 0, 1, 12),
    lane: 'store-1',
    kind: 'other',
    text: 'something',
  });
  expect(parseLogEvent('store-1', '    at Object.<anonymous>')).toBeUndefined();
  expect(parseLogEvent('store-1', '{"time":"2026-01-01T12:0')).toBeUndefined();
});
