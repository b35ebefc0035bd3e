import type { Toleration } from '@wherry/api';
import { expect, it } from 'vitest';
import { planEviction } from './plan.ts';

const NOW_MS = 100_000;
const LONG_AGO = '2020-01-01T00:00:00Z';
const tolerate = (key: string, seconds?: number): Toleration => ({
  key,
  operator: 'Exists',
  ...(seconds !== undefined && { tolerationSeconds: seconds }),
});
const stay = { kind: 'stay' };
const after = (seconds: number) => ({ kind: 'later', atMs: NOW_MS + seconds * 1000 });
const expired = (key: string) => ({ kind: 'evict', why: `the toleration of taint ${key} has expired` });
const untolerated = (key: string) => ({ kind: 'evict', why: `taint ${key} is not tolerated` });

it.each([
  ['no taint', [], [], undefined, stay],
  ['no toleration', ['a'], [], undefined, untolerated('a')],
  ['a toleration without a time', ['a'], [tolerate('a')], undefined, stay],
  ['the time runs from now, not from timeAdded', ['a'], [tolerate('a', 300)], undefined, after(300)],
  ['the first toleration of a taint counts', ['a'], [tolerate('a', 300), tolerate('a', 90)], undefined, after(300)],
  ['also if it has no time', ['a'], [tolerate('a'), tolerate('a', 90)], undefined, stay],
  ['the shortest of two taints counts', ['a', 'b'], [tolerate('a', 300), tolerate('b', 90)], undefined, after(90)],
  ['zero seconds', ['a', 'b'], [tolerate('a'), tolerate('b', 0)], undefined, expired('b')],
  ['negative seconds', ['a'], [tolerate('a', -1)], undefined, expired('a')],
  ['a shorter toleration does not move a scheduled eviction', ['a'], [tolerate('a', 1)], NOW_MS + 60_000, after(60)],
  ['nor does a longer one', ['a'], [tolerate('a', 900)], NOW_MS, expired('a')],
  ['one without a time cancels it', ['a'], [tolerate('a')], NOW_MS, stay],
  ['another taint does not wait for it', ['a', 'b'], [tolerate('a', 60)], NOW_MS + 60_000, untolerated('b')],
] as const)('%s', (_, keys, tolerations, scheduledMs, plan) => {
  const pod = { spec: { containers: [], tolerations }, status: { startTime: LONG_AGO } };
  const node = { spec: { taints: keys.map((key) => ({ key, effect: 'NoExecute', timeAdded: LONG_AGO })) } };
  expect(planEviction(pod, node, NOW_MS, scheduledMs)).toEqual(plan);
});
