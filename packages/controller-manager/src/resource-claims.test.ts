import { RESOURCE_CLAIM_FINALIZER, resources } from '@wherry/api';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { World } from './testing/world.ts';

let world: World;
beforeEach(() => {
  world = new World('resourceclaim-controller', 'resourcequota-controller');
  world.kubeletsRun = false;
});
afterEach(() => world.close());

const namespace = 'ns';
const spec = { devices: { requests: [{ name: 'r', exactly: { deviceClassName: 'gpu', count: 2 } }] } };
const allocation = { devices: { results: [{ request: 'r', driver: 'd', pool: 'p', device: 'g' }] } };
const claims = () => world.api.list(resources.resourceclaims);
const create = (resource, name, fields, metadata = {}) =>
  world.client.create(resource, { metadata: { name, namespace, ...metadata }, ...fields });
const setStatus = (resource, name, status) =>
  world.client.patch(resource, name, { status }, { namespace, subresource: 'status' });
const createPod = (name, entry, more = {}) =>
  create(resources.pods, name, { spec: { containers: [], resourceClaims: [{ name: 'gpu', ...entry }], ...more } });
const createTemplate = () =>
  create(resources.resourceclaimtemplates, 't', { spec: { metadata: { labels: { a: 'b' } }, spec } });
async function createAllocated(pods, others = []) {
  await create(resources.resourceclaims, 'c', { spec }, { finalizers: [RESOURCE_CLAIM_FINALIZER] });
  const reservedFor = pods.map(({ metadata: { name, uid } }) => ({ resource: 'pods', name, uid }));
  await setStatus(resources.resourceclaims, 'c', { allocation, reservedFor: [...reservedFor, ...others] });
  await world.run(1_000);
}

it.each([1, 2])('a pod gets one claim from its template, also after a crash at write %i', async (writes) => {
  const pod = await createPod('p', { resourceClaimTemplateName: 't' });
  await world.run(1_000);
  expect(world.api.list(resources.events)).toMatchObject([{ reason: 'FailedResourceClaimCreation' }]);
  world.writesLeft = writes;
  await createTemplate();
  await world.run(1_000);
  await world.restart();
  await world.run(1_000);
  const metadata = {
    generateName: 'p-gpu-',
    labels: { a: 'b' },
    annotations: { 'resource.kubernetes.io/pod-claim-name': 'gpu' },
  };
  const owner = { apiVersion: 'v1', kind: 'Pod', name: 'p', uid: pod.metadata.uid, controller: true };
  expect(claims()[0].metadata.ownerReferences).toEqual([owner]);
  expect(claims()).toMatchObject([{ metadata, spec }]);
  expect(world.api.list(resources.pods)[0].status.resourceClaimStatuses).toEqual([
    { name: 'gpu', resourceClaimName: claims()[0].metadata.name },
  ]);
});

it('a generated claim is made again if it is deleted, and deleted when its pod has ended', async () => {
  await createTemplate();
  await createPod('p', { resourceClaimTemplateName: 't' });
  await world.run(1_000);
  await world.client.delete(resources.resourceclaims, claims()[0].metadata.name, { namespace });
  await world.run(1_000);
  expect(claims()).toHaveLength(1);
  await setStatus(resources.pods, 'p', { phase: 'Succeeded' });
  await world.run(1_000);
  expect(claims()).toEqual([]);
});

it('a shared claim is reserved for a pod that was bound by hand, and released after its last pod', async () => {
  const first = await createPod('a', { resourceClaimName: 'c' });
  await createPod('b', { resourceClaimName: 'c' }, { nodeName: 'n' });
  await createAllocated([first]);
  const consumers = () => claims()[0].status.reservedFor.map(({ name }) => name);
  expect(consumers()).toEqual(['a', 'b']);
  await world.client.delete(resources.pods, 'a', { namespace, gracePeriodSeconds: 0 });
  await world.run(1_000);
  expect([consumers(), claims()[0].status.allocation]).toEqual([['b'], allocation]);
  await setStatus(resources.pods, 'b', { phase: 'Failed' });
  await world.run(1_000);
  expect([claims()[0].status, claims()[0].metadata.finalizers]).toEqual([{}, []]);
});

it.each([
  ['no consumer', [], 0],
  ['a consumer that is no pod', [{ apiGroup: 'example.com', resource: 'things', name: 'x', uid: 'x' }], 1],
])('a claim with %s stays allocated; after its deletion %j leave %i', async (_, consumers, left) => {
  await createAllocated([], consumers);
  expect(claims()[0].status.allocation).toEqual(allocation);
  await world.client.delete(resources.resourceclaims, 'c', { namespace });
  await world.run(1_000);
  expect(claims()).toHaveLength(left);
});

it('a quota counts the devices of claims by class', async () => {
  const name = 'gpu.deviceclass.resource.k8s.io/devices';
  await create(resources.resourceclaims, 'c', { spec });
  await create(resources.resourcequotas, 'q', { spec: { hard: { [name]: '5' } } });
  await world.run(1_000);
  expect(world.api.list(resources.resourcequotas)[0].status.used).toEqual({ [name]: '2' });
});
