import { resources, resourceTable } from '@wherry/api';
import { expect, it } from 'vitest';
import { decodeBuiltIn } from '../resources/decode-stored.ts';

const metadata = { name: 'one', uid: 'u' };
const keptIn = ({ metadata }) => JSON.parse(metadata.annotations['wherry.io/retired-fields']);

it("a pod's workloadRef moves into an annotation", () => {
  const workloadRef = { name: 'train', podGroup: 'workers' };
  const spec = { containers: [{ name: 'c', image: 'web' }], workloadRef };
  const pod = decodeBuiltIn(resources.pods, { apiVersion: 'v1', kind: 'Pod', metadata, spec });
  expect([pod.spec.workloadRef, keptIn(pod)]).toEqual([undefined, { 'spec.workloadRef': workloadRef }]);
});

it.each([
  [{ driver: 'gpu.example.com', deviceClassName: 'large' }, undefined],
  [{ driver: 'gpu.example.com' }, { driver: 'gpu.example.com' }],
])('a DeviceTaintRule with the selector %j selects no more devices than before: %j', (deviceSelector, expected) => {
  const spec = { deviceSelector, taint: { key: 'worn', effect: 'NoSchedule' } };
  const stored = { apiVersion: 'resource.k8s.io/v1alpha3', kind: 'DeviceTaintRule', metadata, spec };
  expect(decodeBuiltIn(resources.devicetaintrules, stored).spec.deviceSelector).toEqual(expected);
});

it('a StorageVersionMigration of v1alpha1 opens with its conditions', () => {
  const time = '2026-03-01T00:00:00Z';
  const stored = resourceTable.find(({ kind, version }) => kind === 'StorageVersionMigration' && version === 'v1beta1');
  const migration = decodeBuiltIn(stored, {
    apiVersion: 'storagemigration.k8s.io/v1alpha1',
    kind: 'StorageVersionMigration',
    metadata,
    spec: { resource: { group: 'batch', version: 'v1', resource: 'jobs' }, continueToken: 'next' },
    status: { conditions: [{ type: 'Running', status: 'True', reason: 'Begun', lastUpdateTime: time }] },
  });
  expect(migration.spec).toEqual({ resource: { group: 'batch', resource: 'jobs' } });
  expect(migration.status.conditions).toMatchObject([{ type: 'Running', lastTransitionTime: time }]);
  expect(keptIn(migration)).toEqual({ 'spec.continueToken': 'next', 'spec.resource.version': 'v1' });
});
