import { expect, test, vi } from 'vitest';
import { PodCounts } from './pod-counts.ts';

const pod = (app) => ({ namespace: 'shop', labels: { app }, terminating: false });
const isWeb = ({ labels }) => labels.app === 'web';

test('a query is evaluated once for equal pods, whether they come before or after it', () => {
  const counts = new PodCounts({ rowsEnd: 3 });
  const matches = vi.fn(isWeb);
  for (const row of [0, 0, 1]) {
    counts.changed(pod('web'), row, 1);
  }
  counts.of('web', matches);
  for (const app of ['web', 'db', 'db']) {
    counts.changed(pod(app), 2, 1);
  }
  counts.changed(pod('web'), 1, -1);
  expect([...counts.of('web', matches).subarray(0, 3)]).toEqual([2, 0, 1]);
  expect(matches).toHaveBeenCalledTimes(2);
});

test('a query follows a group that emptied and came back, and is counted anew after its eviction', () => {
  const counts = new PodCounts({ rowsEnd: 1 });
  counts.of('web', isWeb);
  for (const sign of [1, -1, 1]) {
    counts.changed(pod('web'), 0, sign);
  }
  expect(counts.of('web', isWeb)[0]).toBe(1);
  for (let index = 0; index < 600; index++) {
    counts.of(`other ${index}`, () => false);
  }
  counts.changed(pod('web'), 0, 1);
  expect(counts.of('web', isWeb)[0]).toBe(2);
});
