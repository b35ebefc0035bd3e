import { describe, expect, test } from 'vitest';
import {
  becomes,
  explained,
  explainedPeriods,
  fault,
  MANAGER,
  partsIn,
  partsOf,
  plan,
  request,
  step,
  wait,
} from '../testing/run-records.ts';
import { partLines, partsByReason } from './part-lines.ts';

const taint = plan(10_000, 'nodes', 'n', [], ['5'], ['nodes/n']);
const evict = plan(40_000, 'evictions', 'default/a', ['5'], ['6']);
const ofEviction = { controller: 'evictions', key: 'default/a' };
const DELAYED = 'the fault delayed it';

describe('a fault that delays', () => {
  const client = 'system:kube-controller-manager';
  const lagging = (delayMs) => [fault('lag-watch', ['apiserver-1'], 0, 99_000, { delayMs, clients: `user/${client}` })];
  const delay = (fromMs, toMs, more) => wait('fault', 'delay', fromMs, toMs, { lane: 'apiserver-1', client, ...more });

  test.each([30_000, 15_000, 5_000])('by %i ms explains no gap for which nothing was logged', (delayMs) => {
    expect(partsOf([taint, evict], { outages: lagging(delayMs) })).toEqual([[40_000]]);
  });

  test.each([
    ['the watch that it has read', [delay(10_000, 40_000, { watches: 'nodes' })], [[10_000], [30_000, DELAYED]]],
    ['its watch and then its request', [delay(10_000, 25_000), delay(25_000, 40_000)], [[10_000], [30_000, DELAYED]]],
    ['a part of the time', [delay(36_000, 40_000)], [[36_000], [4_000, DELAYED]]],
    [
      'the disk of the store',
      [delay(36_000, 40_000, { lane: 'store-1', client: undefined })],
      [[36_000], [4_000, DELAYED]],
    ],
    ['the link of another daemon', [delay(36_000, 40_000, { lane: 'scheduler-1', client: undefined })], [[40_000]]],
    ['another watch', [delay(10_000, 40_000, { watches: 'services' })], [[40_000]]],
    ['another client', [delay(10_000, 40_000, { client: 'system:kube-scheduler' })], [[40_000]]],
    ['something that the work has not followed', [delay(10_000, 30_000)], [[40_000]]],
  ])('has held %s', (_, delays, parts) => {
    expect(partsOf([taint, ...delays, evict], { outages: lagging(4_000) })).toEqual(parts);
  });

  test('is named by its part', () => {
    const [{ parts }] = explained([taint, delay(10_000, 40_000), evict], { outages: lagging(30_000) }).expectations;
    expect(parts[1]).toEqual({ ms: 30_000, reason: DELAYED, setting: 'delay', object: 'lag-watch it' });
  });

  test.each([
    ['timeout', [[36_000], [4_000, DELAYED]]],
    ['retry', [[40_000, 'own']]],
  ])('within a %s', (kind, parts) => {
    const own = wait(kind, 'own', 0, 40_000, { ...ofEviction, awaits: 'api' });
    expect(partsOf([own, delay(36_000, 40_000), evict])).toEqual(parts);
  });
});

test('a plan does not follow from a fault that has just begun', () => {
  const steps = [step({ kind: 'wait' }, 0, 39_900), step({ kind: 'fault' }, 39_900, 39_900, { momentMs: 39_900 })];
  const outages = [fault('pause', ['store-1'], 39_900, 99_000)];
  expect(partsOf([taint, evict], { outages, steps })).toEqual([[40_000]]);
});

test.each([
  ['of the same object', ofEviction],
  ['of the whole daemon', {}],
])('a record of no length %s changes nothing', (_, subject) => {
  const period = wait('period', 'period', 10_000, 40_000, ofEviction);
  const marks = [20_000, 39_999].map((atMs) => wait('delay', 'lacking', atMs, atMs, subject));
  expect(partsOf([taint, period, ...marks, evict])).toEqual([[10_000], [30_000, 'period']]);
});

test('links that lead in a circle explain nothing more', () => {
  const first = plan(39_000, 'nodes', 'n', ['6'], ['5'], ['nodes/n']);
  expect(partsOf([first, evict])).toEqual([[40_000]]);
});

describe('the containers of a pod', () => {
  const of = (container) => ({ lane: 'kubelet-n', controller: 'kubelet', key: 'default/a', container });
  const reported = request(20_000, 'system:node:n', 'pods/default/a/status');
  const own = [wait('delay', 'delay', 0, 10_000, of('c')), wait('period', 'tick', 10_000, 20_000, of('c'))];

  test.each([14_000, 10_010])("do not wait for each other's timer that ends after %i ms", (toMs) => {
    expect(partsOf([...own, wait('delay', 'other', 0, toMs, of('d')), reported])).toEqual([
      [10_000, 'delay'],
      [10_000, 'tick'],
    ]);
  });

  test.each([6_000, 10_010])('have probes that do not wait for each other: one ends after %i ms', (toMs) => {
    const startup = { ...of('c'), probe: 'startup' };
    const waits = [
      wait('period', 'failing', 0, 10_000, startup),
      wait('period', 'next', 10_000, 20_000, startup),
      wait('delay', 'other', 0, toMs, { ...of('c'), probe: 'readiness' }),
    ];
    expect(partsOf([...waits, reported]).map(([, reason]) => reason)).toEqual(['failing', 'next']);
  });

  test('wait for their kubelet within a period', () => {
    const waits = [
      wait('period', 'list', 0, 20_000, of('c')),
      wait('delay', 'start', 0, 15_000, { lane: 'kubelet-n' }),
    ];
    expect(partsOf([...waits, reported]).map(([, reason]) => reason)).toEqual(['start', 'list']);
  });

  test('start one after the other', () => {
    const waits = [wait('delay', 'run', 0, 8_000, of('init')), wait('delay', 'run', 8_000, 20_000, of('c'))];
    const [{ parts }] = explained([...waits, reported]).expectations;
    expect(parts).toMatchObject([{ ms: 20_000, reason: 'run', daemon: 'kubelet-n' }]);
    expect(parts[0].container).toBeUndefined();
  });
});

test('parts keep the id and the owner of their waits, and a reader gets one line for one reason', () => {
  const words = { reason: 'backed off', setting: undefined };
  const waits = [
    wait('retry', 'reflector', 0, 10_000, { ...words, watches: 'nodes' }),
    wait('retry', 'queue', 10_000, 40_000, { ...words, ...ofEviction }),
  ];
  const [{ parts }] = explained([...waits, plan(40_000, 'evictions', 'default/a', [], ['6'])]).expectations;
  expect(parts).toMatchObject([
    { ms: 10_000, wait: 'reflector', daemon: MANAGER, watches: 'nodes' },
    { ms: 30_000, wait: 'queue', daemon: MANAGER, controller: 'evictions' },
  ]);
  expect(partsByReason(parts)).toHaveLength(2);
  expect(partLines(parts)).toEqual(['      40s  backed off']);
});

test('members that start together have each waited for their own start', () => {
  const starts = ['store-1', 'store-2'].flatMap((lane, index) => [
    wait('queue', 'start', 0, 5_000, { lane }),
    becomes(5_002 + index, lane, 'serving'),
  ]);
  expect(partsOf(starts)).toEqual([[5_003, 'start']]);
});

test('a condition has not waited for the end of the fault that follows it', () => {
  const steps = [
    step({ kind: 'until', condition: { kind: 'run', run: 'store status' } }, 0, 7_005),
    step({ kind: 'stop', name: 'to' }, 7_005, 7_005, { momentMs: 7_005 }),
    step({ kind: 'wait' }, 7_005, 9_000),
  ];
  const events = [wait('timeout', 'timeout', 0, 7_000, { lane: 'store-1' })];
  const outages = [fault('pause', ['store-2'], 0, 7_005)];
  const periods = [{ fromMs: 0, toMs: 7_005, step: 'to' }];
  expect(partsIn(explainedPeriods(events, periods, { steps, outages }))).toEqual([[7_005, 'timeout']]);
});

test('a restart is divided where the new process logs its first wait', () => {
  const lane = 'apiserver-1';
  const prepares = wait('queue', 'prepares', 12_000, 14_000, { lane });
  expect(partsOf([becomes(0, lane, 'stopping'), prepares, becomes(14_000, lane, 'serving')])).toEqual([
    [12_000, 'the daemon shut down'],
    [2_000, 'prepares'],
  ]);
});
