import { resources } from '@wherry/api';
import { expect, it } from 'vitest';
import { workloadDueActions } from './workloads.ts';

const complete = { conditions: [{ type: 'Complete', status: 'True' }] };

it.each([
  ['its back-off', { spec: {}, status: { failed: 1 } }, 0],
  ['its TTL', { spec: { ttlSecondsAfterFinished: 5 }, status: complete }, 0],
  ['its first pod', { spec: {}, status: {} }, 1],
])('a wrong clock explains only late timers: a Job that waits for %s', (_, fields, dueActionsLeft) => {
  const job = { kind: 'Job', metadata: { name: 'a', namespace: 'default', uid: '1' }, ...fields };
  const moment = {
    get: () => ({ status: { phase: 'Active' } }),
    list: (resource) => (resource === resources.jobs ? [job] : []),
  };
  expect(workloadDueActions({ ...moment, hadClockFault: false })).toHaveLength(1);
  expect(workloadDueActions({ ...moment, hadClockFault: true })).toHaveLength(dueActionsLeft);
});

it('a CronJob has until after its next run to delete an old Job', () => {
  const metadata = { name: 'a', namespace: 'default', uid: '1', creationTimestamp: new Date(0).toISOString() };
  const cronJob = { kind: 'CronJob', metadata, spec: { schedule: '* * * * *', successfulJobsHistoryLimit: 0 } };
  const ownerReferences = [{ uid: '1', controller: true }];
  const job = { kind: 'Job', metadata: { ownerReferences }, status: { ...complete, completionTime: '' } };
  const moment = {
    nowMs: 0,
    get: () => ({ status: { phase: 'Active' } }),
    list: (resource) => ({ cronjobs: [cronJob], jobs: [job] })[resource.resource] ?? [],
  };
  expect(workloadDueActions(moment)).toMatchObject([{ text: expect.stringContaining('keeps more'), withinMs: 90_000 }]);
});
