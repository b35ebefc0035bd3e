import type { Pod } from '@wherry/api';
import { expect, test } from 'vitest';
import type { ObservedEvent } from '../checks/watch-history.ts';
import type { TimelineEvent } from '../record/event.ts';
import { leaderSpans, podSpans } from './spans.ts';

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
    { lane: 'pod a', what: 'ending on node-1', good: false, fromMs: 150, toMs: 170 },
    { lane: 'pod b', what: 'ready on node-1', good: true, fromMs: 100, toMs: 200 },
  ]);
});

test('a leader’s span ends with the next leader or with a fault', () => {
  const leads = (lane: string, atMs: number, text: string): TimelineEvent => ({ lane, atMs, text, kind: 'leader' });
  const events = [
    leads('store-1', 10, 'leader in term 2'),
    leads('scheduler-1', 20, 'became leader'),
    leads('store-3', 50, 'leader in term 3'),
    leads('store-1', 60, 'follower in term 3'),
  ];
  const outages = [{ what: 'kill', members: ['store-1'], fromMs: 40, toMs: 90 }];
  expect(leaderSpans(events, outages, 100)).toEqual([
    { lane: 'store-1', what: 'leads, term 2', good: true, fromMs: 10, toMs: 40 },
    { lane: 'scheduler-1', what: 'leads', good: true, fromMs: 20, toMs: 100 },
    { lane: 'store-3', what: 'leads, term 3', good: true, fromMs: 50, toMs: 100 },
  ]);
});
