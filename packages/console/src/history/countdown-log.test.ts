import { expect, test } from 'vitest';
import { CountdownLog } from './countdown-log.ts';

const lane = 'controller-manager-1';
const grace = {
  kind: 'silence',
  reason: 'r',
  key: 'node-2',
  ms: 50_000,
  countdown: { beside: 'node', outcome: 'NotReady' },
};
const record = (atMs, wait, text = 'wait') => ({ atMs, lane, kind: 'other', text, wait });

function shownAt(events, timesMs, changes = {}, reachesApi = true) {
  const log = new CountdownLog();
  for (const event of events) {
    log.add(event);
  }
  return timesMs.map((atMs) =>
    log
      .at(
        atMs,
        [{ name: lane, kind: 'controller-manager', state: 'running', leader: true, ...changes }],
        () => reachesApi,
      )
      .map(({ target }) => target)
      .join(),
  );
}

test('a timer is shown from its record to its deadline', () => {
  expect(shownAt([record(20_000, { ...grace, leftMs: 30_000 })], [19_000, 20_000, 49_000, 50_000])).toEqual([
    '',
    'nodes//node-2',
    'nodes//node-2',
    '',
  ]);
});

test.each([
  ['its cancellation', record(30_000, { ...grace, leftMs: 20_000, isCancelled: true })],
  ['the end of its process', { atMs: 30_000, lane, kind: 'leader', text: 'leaderelection lost' }],
  ['the start of another process', { atMs: 30_000, lane, kind: 'life', text: 'listening' }],
])('a timer ends with %s', (_, end) => {
  expect(shownAt([record(20_000, { ...grace, leftMs: 30_000 }), end], [29_000, 31_000])).toEqual(['nodes//node-2', '']);
});

test('a daemon that does not run has no timer but its back-off', () => {
  const backOff = {
    kind: 'delay',
    reason: 'r',
    ms: 10_000,
    leftMs: 10_000,
    countdown: { beside: 'daemon', outcome: 'restarts' },
  };
  const events = [record(20_000, { ...grace, leftMs: 30_000 }), record(21_000, backOff, 'exited by itself')];
  expect(shownAt(events, [25_000], { state: 'gone' })).toEqual([lane]);
});

test('a wait that changes nothing on the map is not shown', () => {
  expect(shownAt([record(0, { kind: 'retry', reason: 'r', ms: 9_000, leftMs: 9_000 })], [1_000])).toEqual(['']);
});

test.each([
  ['does not lead', { leader: false }, true],
  ['was not recorded then', { state: 'unknown' }, true],
  ['is not known', { name: 'another' }, true],
  ['cannot reach the API', {}, false],
])('a node has no countdown of a manager that %s', (_, changes, reachesApi) => {
  expect(shownAt([record(20_000, { ...grace, leftMs: 30_000 })], [25_000], changes, reachesApi)).toEqual(['']);
});

test('a leader that is about to give up its Lease counts down nothing else', () => {
  const countdown = { beside: 'daemon', outcome: 'gives up the Lease' };
  const deadline = { id: 'lease-renew-deadline', kind: 'delay', reason: 'r', ms: 10_000, leftMs: 7_000, countdown };
  const events = [record(20_000, { ...grace, leftMs: 30_000 }), record(21_000, deadline)];
  expect(shownAt(events, [25_000])).toEqual([lane]);
  expect(shownAt(events, [25_000], {}, false)).toEqual([lane]);
});
