import { expect, it } from 'vitest';
import type { Pod, PodCondition } from '../generated/types.ts';
import { withEffectiveResources } from './effective-resources.ts';

const resized = (wanted: string, actual: string, conditions: readonly PodCondition[] = []): Pod => {
  const status = { name: 'main', image: 'app:1', imageID: '', ready: true, restartCount: 0 };
  const resources = { requests: { cpu: actual } };
  return {
    spec: { containers: [{ name: 'main', resources: { requests: { cpu: wanted } } }] },
    status: { conditions, containerStatuses: [{ ...status, resources }] },
  };
};
const infeasible = { type: 'PodResizePending', status: 'True', reason: 'Infeasible' };

it.each([
  ['grows', resized('2', '1'), '2'],
  ['shrinks', resized('500m', '1'), '1'],
  ['can never grow', resized('64', '1', [infeasible]), '1'],
  ['stays', resized('1', '1'), '1'],
])('a pod that %s is counted with the larger request', (_, given, cpu) => {
  expect(withEffectiveResources(given).spec?.containers[0]?.resources?.requests).toEqual({ cpu });
});
