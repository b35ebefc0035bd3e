import { type PersistentVolume, type Pod, resources } from '@wherry/api';
import { afterEach, describe, expect, it } from 'vitest';
import { claim, volume } from './testing/storage-objects.ts';
import { World } from './testing/world.ts';

let world: World;
afterEach(() => world.close());

const phases = (): readonly string[] =>
  [...world.api.list(resources.persistentvolumes), ...world.api.list(resources.persistentvolumeclaims)]
    .map(({ metadata, spec, status }) => {
      const partner = spec !== undefined && 'volumeName' in spec ? spec.volumeName : undefined;
      return [metadata?.name, status?.phase, partner].filter((word) => word !== undefined).join(' ');
    })
    .sort();
const reasons = () => world.api.list(resources.events).map(({ reason }) => reason);
const createClaim = (name: string, spec = {}) => {
  const { metadata: _, ...rest } = claim(name, spec);
  return world.client.create(resources.persistentvolumeclaims, { ...rest, metadata: { name } }, { namespace: 'ns' });
};
const createVolume = (one: PersistentVolume) => world.client.create(resources.persistentvolumes, one);

describe('claims and volumes', () => {
  it('are bound one to one, however often the controller is restarted', async () => {
    world = new World('persistentvolume-binder-controller');
    for (const name of ['a', 'b', 'c']) {
      await createClaim(name);
    }
    for (const name of ['v1', 'v2']) {
      await createVolume({ ...volume(name), status: { phase: 'Pending' } });
    }
    for (let turn = 0; turn < 15; turn++) {
      await world.run(10, 5);
      await world.restart();
    }
    await world.run(16_000, 1_000);
    const bound = phases().filter((line) => line.includes('Bound'));
    expect(bound.filter((line) => line.startsWith('v')).length).toBe(2);
    expect(new Set(bound.flatMap((line) => line.split(' ').slice(2))).size).toBe(2);
    expect(phases().filter((line) => line.includes('Pending')).length).toBe(1);
    expect(reasons()).toContain('FailedBinding');
  });

  it('are unbound when the claim is deleted', async () => {
    world = new World('persistentvolume-binder-controller');
    await createVolume(volume('v'));
    await createClaim('a');
    await world.run(1_000);
    expect(phases()).toEqual(['a Bound v', 'v Bound']);
    await world.client.delete(resources.persistentvolumeclaims, 'a', { namespace: 'ns' });
    await world.run(1_000);
    expect(phases()).toEqual(['v Released']);
    // A new claim with the old name is a different claim.
    await createClaim('a');
    await world.run(1_000);
    expect(phases()).toEqual(['a Pending', 'v Released']);
    await world.client.patch(resources.persistentvolumes, 'v', { spec: { claimRef: null } });
    await world.run(15_000);
    expect(phases()).toEqual(['a Bound v', 'v Bound']);
  });
});

it('a re-created pod does not use a claim that is being deleted with its predecessor', async () => {
  world = new World('statefulset-controller');
  const set = {
    metadata: { name: 'db', namespace: 'ns' },
    spec: {
      replicas: 2,
      serviceName: 'db',
      selector: { matchLabels: { app: 'db' } },
      template: { metadata: { labels: { app: 'db' } }, spec: { containers: [{ name: 'c' }] } },
      volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: {} }],
      persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Retain', whenScaled: 'Delete' },
    },
  };
  const names = (): readonly unknown[] =>
    [...world.api.list(resources.pods), ...world.api.list(resources.persistentvolumeclaims)].map(
      ({ metadata }) => metadata?.name,
    );
  const scaleTo = async (replicas: number) => {
    await world.client.patch(resources.statefulsets, 'db', { spec: { replicas } }, { namespace: 'ns' });
    await world.run(2_000);
  };
  await world.client.create(resources.statefulsets, set);
  await world.run(2_000);
  await scaleTo(1);
  await scaleTo(2);
  expect(names()).toEqual(['db-0', 'data-db-0', 'data-db-1']);
  // Stands in for the garbage collector.
  await world.client.delete(resources.persistentvolumeclaims, 'data-db-1', { namespace: 'ns' });
  await world.run(2_000);
  expect(names()).toEqual(['db-0', 'db-1', 'data-db-0', 'data-db-1']);
});

it('a pod with an ephemeral volume gets its claim, and no other', async () => {
  world = new World('ephemeral-volume-controller');
  const volumeClaimTemplate = { metadata: { labels: { a: 'b' } }, spec: claim('x').spec ?? {} };
  const pod = (name: string): Pod => ({
    metadata: { name },
    spec: { containers: [], volumes: [{ name: 'data', ephemeral: { volumeClaimTemplate } }] },
  });
  await createClaim('q-data');
  const created = await world.client.create(resources.pods, pod('p'), { namespace: 'ns' });
  await world.client.create(resources.pods, pod('q'), { namespace: 'ns' });
  await world.run(2_000);
  const claims = world.api.list(resources.persistentvolumeclaims);
  const { metadata } = claims.find((one) => one.metadata?.name === 'p-data') ?? {};
  expect(metadata).toMatchObject({ labels: { a: 'b' }, ownerReferences: [{ uid: created.metadata?.uid }] });
  expect(claims.length).toBe(2);
  expect(world.api.list(resources.events).map(({ message }) => message)).toEqual([
    'ephemeral volume data: PVC ns/q-data was not created for pod ns/q (pod is not owner)',
  ]);
});

it('an expanded claim gets an ExternalExpanding event', async () => {
  world = new World('persistentvolume-binder-controller', 'persistentvolume-expander-controller');
  await createVolume(volume('v'));
  await createClaim('a');
  await world.run(1_000);
  const spec = { resources: { requests: { storage: '2Gi' } } };
  await world.client.patch(resources.persistentvolumeclaims, 'a', { spec }, { namespace: 'ns' });
  await world.run(1_000);
  expect(reasons()).toEqual(['ExternalExpanding']);
});

it('a volume is detached from a deleted node once its kubelet can be presumed dead', async () => {
  world = new World('persistentvolume-attach-detach-controller');
  const csi = { driver: 'd', volumeHandle: 'h' };
  const bound = await createClaim('a', { volumeName: 'v' });
  const claimRef = { namespace: 'ns', name: 'a', uid: bound.metadata?.uid ?? '' };
  await createVolume(volume('v', { csi, claimRef }));
  await world.client.patch(resources.persistentvolumeclaims, 'a', { status: { phase: 'Bound' } }, { namespace: 'ns' });
  const annotations = { 'volumes.kubernetes.io/controller-managed-attach-detach': 'true' };
  await world.client.create(resources.nodes, {
    metadata: { name: 'n', annotations },
    status: { volumesInUse: ['kubernetes.io/csi/d^h'] },
  });
  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'a' } }];
  const pod: Pod = { metadata: { name: 'p' }, spec: { nodeName: 'n', containers: [], volumes } };
  await world.client.create(resources.pods, pod, { namespace: 'ns' });
  await world.run(1_000);
  const attachments = () => world.api.list(resources.volumeattachments).map(({ spec }) => spec.nodeName);
  expect(attachments()).toEqual(['n']);
  await world.client.delete(resources.nodes, 'n');
  await world.client.delete(resources.pods, 'p', { namespace: 'ns', gracePeriodSeconds: 0 });
  await world.run(300_000, 10_000);
  expect(attachments()).toEqual(['n']);
  await world.run(70_000, 10_000);
  expect(attachments()).toEqual([]);
});
