import type { Pod } from '@wherry/api';
import { expect, test } from 'vitest';
import type { ObservedEvent } from '../checks/watch-history.ts';
import type { TimelineEvent } from '../record/event.ts';
import { leaderSpans, nodeSpans, podSpans } from './spans.ts';

const pod = (
  uid: string,
  atMs: number,
  more: Partial<Pod> = {},
  type: ObservedEvent<Pod>['type'] = 'MODIFIED',
): ObservedEvent<Pod> => ({
  type,
  atMs,
  revision: BigInt(atMs),
  key: `default/${uid}`,
  object: { ...more, metadata: { name: uid, uid, ...more.metadata } },
});
const ready: Partial<Pod> = {
  spec: { nodeName: 'node-1', containers: [] },
  status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
};

test('a pod has a lane with its states', () => {
  const ending = { ...ready, metadata: { deletionTimestamp: '2030-01-01T00:00:00Z' } };
  const events = [
    pod('a', 50, {}, 'ADDED'),
    pod('b', 60, ready, 'ADDED'),
    pod('a', 110, ready),
    pod('a', 120, ready),
    pod('a', 150, ending),
    pod('a', 170, ending, 'DELETED'),
    pod('gone', 10, ready, 'ADDED'),
    pod('gone', 20, ready, 'DELETED'),
  ];
  expect(podSpans(events, 100, 200)).toEqual([
    { lane: 'pod a', what: 'pending', good: false, fromMs: 100, toMs: 110 },
    { lane: 'pod a', what: 'ready on node-1', good: true, fromMs: 110, toMs: 150 },
    { lane: 'pod a', what: 'Terminating on node-1', good: false, fromMs: 150, toMs: 170 },
    { lane: 'pod b', what: 'ready on node-1', good: true, fromMs: 100, toMs: 200 },
  ]);
});

test('an evicted pod and a running pod that is not ready say so', () => {
  const conditions = [{ type: 'DisruptionTarget', status: 'True' }];
  const running = { ...ready, status: { phase: 'Running', conditions } } as const;
  const evicted = { ...running, metadata: { deletionTimestamp: '2030-01-01T00:00:00Z' } };
  expect(podSpans([pod('a', 110, running), pod('a', 120, evicted)], 100, 200).map(({ what }) => what)).toEqual([
    'not ready on node-1',
    'evicted, Terminating on node-1',
  ]);
});

const node = (name, atMs, status, ...effects) => ({
  type: 'MODIFIED',
  key: name,
  atMs,
  object: {
    metadata: { name },
    spec: { taints: effects.map((effect) => ({ key: 'node.kubernetes.io/unreachable', effect })) },
    status: { conditions: [{ type: 'Ready', status }] },
  },
});

test('a node has a lane with its readiness and taints', () => {
  const events = [node('a', 50, 'True'), node('a', 110, 'True'), node('a', 150, 'Unknown', 'NoSchedule', 'NoExecute')];
  expect(nodeSpans(events, 100, 200)).toEqual([
    { lane: 'node a', what: 'Ready', good: true, fromMs: 100, toMs: 150 },
    { lane: 'node a', what: 'NotReady, taint unreachable:NoSchedule+NoExecute', good: false, fromMs: 150, toMs: 200 },
  ]);
});

test('of many nodes, the one that failed keeps its lane', () => {
  const events = [...Array.from({ length: 50 }, (_, i) => node(`n-${i}`, 50, 'True')), node('n-49', 150, 'Unknown')];
  const lanes = new Set(nodeSpans(events, 100, 200).map(({ lane }) => lane));
  expect(lanes.size).toBe(12);
  expect(lanes).toContain('node n-49');
});

const logs = (lane: string, atMs: number, text: string, kind = 'leader') =>
  ({ lane, atMs, text, kind }) as TimelineEvent;
const hits = (kind: string) => [{ what: kind, kind, members: ['a'], fromMs: 40, toMs: 90 }];

test.each([
  ['steps down with no successor', [logs('a', 30, 'follower in term 2')], [], 30],
  ['gives up its Lease', [logs('a', 30, 'starting anew')], [], 30],
  ['is stopped', [logs('a', 30, 'stopping', 'life')], [], 30],
  ['is killed', [logs('a', 95, 'follower in term 3')], hits('kill'), 40],
  [
    'is cut off, and notices later',
    [logs('b', 50, 'leader in term 3'), logs('a', 60, 'follower in term 2')],
    hits('partition'),
    60,
  ],
  ['is paused, and notices later', [logs('b', 50, 'became leader'), logs('a', 91, 'starting anew')], hits('pause'), 91],
  ['has a slow disk', [], hits('slow-disk'), 100],
])('the span of a leader that %s', (_, later, outages, toMs) => {
  expect(leaderSpans([logs('a', 10, 'leader in term 2'), ...later], outages, 100)[0]).toEqual({
    lane: 'a',
    what: 'leads, term 2',
    good: true,
    fromMs: 10,
    toMs,
  });
});
