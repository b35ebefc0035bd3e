import { describe, expect, test } from 'vitest';
import { waitsOf } from '../record/waits.ts';
import { explain } from './explain.ts';
import { officialWaits } from './official-waits.ts';
import { partLines } from './part-lines.ts';
import { Writes } from './writes.ts';

const lanes = ['store-1', 'apiserver-1', 'controller-manager-1', 'scheduler-1'];
const MANAGER = 'controller-manager-1';

const plan = (atMs, text, read, wrote, objects = ['pods/default/a']) => ({
  atMs,
  lane: MANAGER,
  kind: 'plan',
  text: `${text}: why`,
  read,
  wrote,
  objects,
});
const wait = (kind, reason, fromMs, toMs, more = {}) => ({
  kind,
  reason,
  setting: `--${reason}`,
  lane: MANAGER,
  fromMs,
  toMs,
  ...more,
});

function partsOf(events, waits, outages = [], isOfficial = false) {
  const writes = new Writes(events, lanes);
  const last = writes.pointOf(events.at(-1));
  const { parts } = explain({ events, waits, outages, steps: [], lanes, isOfficial }, writes, last, 0, last.atMs);
  return parts.map(({ ms, reason }) => (reason === undefined ? [ms] : [ms, reason]));
}

describe('explain', () => {
  const taint = plan(10_000, 'nodes n', [], ['5'], ['nodes/n']);
  const evict = plan(40_000, 'evictions default/a', ['5'], ['6']);
  const toleration = wait('delay', 'toleration', 10_000, 40_000, { controller: 'evictions', key: 'default/a' });

  test("follows a member's silence back to the retransmission that had started it", () => {
    const elected = { atMs: 54_000, lane: 'store-1', kind: 'leader', text: 'leader in term 3' };
    const silence = wait('silence', 'election', 53_000, 54_000, { lane: 'store-1' });
    const retransmission = wait('timeout', 'TCP waited', 0, 53_080, { lane: 'apiserver-1' });
    expect(partsOf([elected], [retransmission, silence])).toEqual([
      [53_080, 'TCP waited'],
      [920, 'election'],
    ]);
  });

  test('leaves unexplained what no record explains', () => {
    expect(partsOf([taint, evict], [])).toEqual([[40_000]]);
    expect(partsOf([taint, evict], [toleration])).toEqual([[10_000], [30_000, 'toleration']]);
  });

  test.each([
    ['another key', { key: 'default/b' }],
    ['another controller', { controller: 'jobs' }],
    ['another daemon', { lane: 'scheduler-1' }],
    ['an earlier end', { toMs: 37_000 }],
    ['a reset', { cancelledMs: 20_000 }],
  ])('takes no wait with %s', (_, difference) => {
    expect(partsOf([taint, evict], [{ ...toleration, ...difference }])).toEqual([[40_000]]);
  });

  test('takes no wait of the daemon for a step that has followed its own cause at once', () => {
    const other = wait('retry', 'watch', 0, 40_000);
    expect(partsOf([taint, evict], [other, { ...toleration, toMs: 39_990 }])).toEqual([
      [10_000],
      [30_000, 'toleration'],
    ]);
  });

  test("follows a new leader's first work back to its election", () => {
    const elected = { atMs: 7_000, lane: MANAGER, kind: 'leader', text: 'became leader' };
    expect(partsOf([elected, taint], [wait('silence', 'lease', -8_000, 7_000)])).toEqual([[7_000, 'lease'], [3_000]]);
  });

  test('enters a period where the timer ran out that its check found', () => {
    const ofNode = { controller: 'nodes', key: 'n' };
    const waits = [wait('silence', 'grace', -2_000, 8_000, ofNode), wait('period', 'period', 5_000, 10_000, ofNode)];
    expect(partsOf([taint], waits)).toEqual([
      [8_000, 'grace'],
      [2_000, 'period'],
    ]);
  });

  test('enters a back-off where the fault ended, unless the fault is elsewhere', () => {
    const waits = [wait('retry', 'back-off', 3_000, 10_000, { watches: 'nodes' })];
    const outage = { members: ['apiserver-1'], fromMs: 0, toMs: 6_000 };
    expect(partsOf([taint], waits, [outage])).toEqual([
      [6_000, 'the fault lasted'],
      [4_000, 'back-off'],
    ]);
    expect(partsOf([taint], waits, [{ ...outage, members: ['scheduler-1'] }])).toEqual([[3_000], [7_000, 'back-off']]);
  });
});

test('waitsOf joins the records of one wait, and keeps its cancellation', () => {
  const record = (atMs, leftMs, more) => ({
    atMs,
    lane: MANAGER,
    wait: { kind: 'delay', reason: 'r', ms: 5_000, leftMs, ...more },
  });
  const waits = waitsOf([record(1_000, 4_000), record(3_000, 2_000, { isCancelled: true }), record(9_000, -1_000)]);
  expect(waits.map(({ fromMs, toMs, cancelledMs }) => [fromMs, toMs, cancelledMs])).toEqual([
    [0, 5_000, 3_000],
    [3_000, 8_000, undefined],
  ]);
});

describe('officialWaits', () => {
  const line = (atMs, text, details, lane = MANAGER) => ({ atMs, lane, kind: 'other', text, details });
  const request = (atMs, account, object) => ({
    atMs,
    lane: 'apiserver-1',
    kind: 'request',
    text: `system:serviceaccount:kube-system:${account} (kube-controller-manager): update ${object}`,
    objects: [object],
  });
  const proved = (events, changes) =>
    officialWaits({ events, outages: [], changesOf: (resource) => changes[resource] ?? [] });

  test('proves a grace period by the log, and a toleration by the taint', () => {
    const node = { metadata: { name: 'n' } };
    const tainted = { ...node, spec: { taints: [{ effect: 'NoExecute' }] } };
    const pod = { metadata: { namespace: 'default', name: 'a' }, spec: { nodeName: 'n' } };
    const events = [
      line(45_000, "Node hasn't been updated: n", ['duration: 50.002s']),
      request(45_010, 'node-controller', 'nodes/n'),
      line(65_010, 'Deleting pod: default/a', ['controller: taint-eviction-controller']),
      request(65_020, 'node-controller', 'pods/default/a'),
      request(65_030, 'replicaset-controller', 'pods/default'),
    ];
    const waits = proved(events, {
      pods: [{ atMs: 0, after: pod }],
      nodes: [{ atMs: 45_015, before: node, after: tainted }],
    });
    expect(partsOf(events, waits, [], true)).toEqual([
      [45_015, "the node's Lease was not renewed"],
      [20_015, 'the pod tolerated the taint'],
    ]);
  });

  test("proves a Lease's duration, and not the time until the standby has noticed", () => {
    const lease = (holderIdentity) => ({
      metadata: { namespace: 'kube-system', name: 'kube-scheduler' },
      spec: { holderIdentity, leaseDurationSeconds: 15 },
    });
    const leases = [
      { atMs: -1_000, before: lease('a'), after: lease('a') },
      { atMs: 18_000, before: lease('a'), after: lease('b') },
    ];
    const events = [{ ...line(18_000, 'became leader', [], 'scheduler-1'), kind: 'leader' }];
    expect(partsOf(events, proved(events, { leases }), [], true)).toEqual([
      [14_000, "the leader's Lease was not renewed"],
      [4_000],
    ]);
  });
});

test('partLines adds up many parts, and moves a setting that has no room to the next line', () => {
  const turn = [{ ms: 6_000, reason: 'timed out', setting: 'timeout' }, { ms: 500 }];
  const parts = Array.from({ length: 6 }, () => turn).flat();
  expect(partLines(parts)).toEqual(['      36s  timed out, 6 times  timeout', '       3s  unexplained, 6 times']);
  expect(partLines(turn, 25)).toEqual(['       6s  timed out', '             timeout', '    500ms  unexplained']);
});
