import { expect, it } from 'vitest';
import { emptyRuntimePod } from '../runtime/plan/runtime-state.ts';
import { loggedContainer } from './pod-lookup.ts';

const terminated = { name: 'c', state: { terminated: { exitCode: 137 } } };

it.each([
  [{ phase: 'Pending' }, 'is waiting to start: ContainerCreating'],
  [{ phase: 'Failed' }, 'is not available'],
  [{ phase: 'Failed', containerStatuses: [terminated] }, 'is terminated'],
])('loggedContainer explains why a container that never ran has no log: %j', (status, why) => {
  const found = {
    pod: { metadata: { name: 'p' }, status },
    spec: { name: 'c' },
    runtime: emptyRuntimePod('u', 'p', 'n'),
  };
  expect(() => loggedContainer(found, false)).toThrow(`container "c" in pod "p" ${why}`);
});
