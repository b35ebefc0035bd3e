import type { Pod } from '@wherry/api';
import { expect, test } from 'vitest';
import { Owners } from './owners.ts';
import { scriptedClient } from './testing/scripted-client.ts';

const ownedBy = (apiVersion: string, kind: string, name: string) => ({
  ownerReferences: [{ apiVersion, kind, name, uid: name, controller: true }],
});
const api: Readonly<Record<string, unknown>> = {
  '/apis/apps/v1/namespaces/ns/replicasets/web-1': {
    metadata: { uid: 'web-1', ...ownedBy('apps/v1', 'Deployment', 'web') },
  },
  '/apis/apps/v1/namespaces/ns/deployments/web': { metadata: { uid: 'web' }, spec: { replicas: 3 } },
  // Owned by an operator whose object has no scale subresource, so the StatefulSet is the target.
  '/apis/apps/v1/namespaces/ns/statefulsets/db': { metadata: { ...ownedBy('example.com/v1', 'Database', 'db') } },
  '/apis/example.com/v1': {
    resources: [
      { name: 'databases', kind: 'Database' },
      { name: 'fleets', kind: 'Fleet' },
      { name: 'fleets/scale', kind: 'Scale' },
    ],
  },
  '/apis/example.com/v1/namespaces/ns/fleets/f/scale': { metadata: { uid: 'f' }, spec: { replicas: 4 } },
};
const owners = () =>
  new Owners(
    scriptedClient((_, path) => api[path]),
    new AbortController().signal,
  );

test.each<[string, Pod['metadata'], string | undefined]>([
  ['its Deployment, over the ReplicaSet', ownedBy('apps/v1', 'ReplicaSet', 'web-1'), 'Deployment/web'],
  ['anything with a scale', ownedBy('example.com/v1', 'Fleet', 'f'), 'Fleet/f'],
  ['the last that can be scaled', ownedBy('apps/v1', 'StatefulSet', 'db'), 'StatefulSet/db'],
  ['none when that one is gone', ownedBy('apps/v1', 'ReplicaSet', 'old'), undefined],
  ['none for a static pod', ownedBy('v1', 'Node', 'n1'), undefined],
  ['none when it has no owner', {}, undefined],
])('the target for a pod is %s', async (_, metadata, expected) => {
  expect(await owners().targetOf({ ...(metadata && { metadata }) }, 'ns')).toBe(expected);
});

test.each<[string, string, string, string | undefined]>([
  ['apps/v1', 'Deployment', 'web', undefined],
  ['example.com/v1', 'Fleet', 'f', undefined],
  ['apps/v1', 'Deployment', 'gone', 'Cannot read targetRef. Reason: Deployment ns/gone does not exist'],
  [
    'apps/v1',
    'ReplicaSet',
    'web-1',
    'The target apps/v1.ReplicaSet/web-1 has a parent controller but it should point to a topmost well-known or scalable controller',
  ],
  [
    'example.com/v1',
    'Database',
    'db',
    'Cannot read targetRef. Reason: unhandled targetRef example.com/v1 / Database / db',
  ],
])('validateTarget %s %s %s', async (apiVersion, kind, name, expected) => {
  const found = await owners().validateTarget('ns', { apiVersion, kind, name });
  expect(found?.split(', last error')[0]).toBe(expected);
});

test('replicasOf returns the replicas of the owners between a pod and its target', async () => {
  const asked = owners();
  await asked.targetOf({ metadata: ownedBy('example.com/v1', 'Fleet', 'f') }, 'ns');
  expect([asked.replicasOf('f'), asked.replicasOf('other')]).toEqual([4, undefined]);
});
