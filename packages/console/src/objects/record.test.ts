import { resources } from '@wherry/api';
import { expect, it } from 'vitest';
import { toRecord } from './record.ts';

it.each([
  [{ terminated: { exitCode: 137, reason: 'OOMKilled' } }, 'OOMKilled', 'bad'],
  [{ terminated: { exitCode: 1, reason: 'Error' } }, 'Error', 'bad'],
  [{ waiting: { reason: 'CrashLoopBackOff' } }, 'CrashLoopBackOff', 'bad'],
  [{ running: {} }, 'NotReady', 'busy'],
])('shows a pod whose container is %j as %s', (state, status, tone) => {
  const initContainerStatuses = [{ state: { terminated: { exitCode: 0, reason: 'Completed' } } }];
  const pod = {
    metadata: { name: 'a', namespace: 'n' },
    status: { phase: 'Running', initContainerStatuses, containerStatuses: [{ state }] },
  };
  expect(toRecord(resources.pods, pod).item).toMatchObject({ status, tone });
});
