import { internalError, type Pod, resources } from '@wherry/api';
import { rfc3339 } from '@wherry/formats';
import { afterEach, expect, it } from 'vitest';
import { World } from '../../testing/world.ts';

let world: World;
afterEach(() => world.close());

/** The status of a budget with maxUnavailable 1 over two pods of one owner. */
async function statusWith(owner: { apiVersion: string; kind: string; name: string; uid: string }) {
  const pod = (name: string): Pod => ({
    metadata: { name, namespace: 'ns', labels: { app: 'a' }, ownerReferences: [{ ...owner, controller: true }] },
    spec: { containers: [] },
  });
  for (const name of ['a', 'b']) {
    await world.client.create(resources.pods, pod(name));
  }
  const spec = { maxUnavailable: 1, selector: { matchLabels: { app: 'a' } } };
  await world.client.create(resources.poddisruptionbudgets, { metadata: { name: 'b', namespace: 'ns' }, spec });
  await world.run(1_000);
  return world.api.list(resources.poddisruptionbudgets)[0]?.status;
}

it('reads the scale subresource of a custom owner', async () => {
  world = new World('disruption-controller');
  // A Deployment never owns pods directly, so the controller treats it like a custom owner.
  const metadata = { name: 'web', namespace: 'ns' };
  const template = { spec: { containers: [] } };
  const stored = await world.client.create(resources.deployments, {
    metadata,
    spec: { replicas: 2, selector: {}, template },
  });
  const uid = stored.metadata?.uid ?? '';
  const status = await statusWith({ apiVersion: 'apps/v1', kind: 'Deployment', name: 'web', uid });
  expect(status).toMatchObject({ expectedPods: 2, desiredHealthy: 1, disruptionsAllowed: 1 });
});

it('counts the new scale of an owner only when a pod changes', async () => {
  world = new World('disruption-controller');
  const spec = { replicas: 2, selector: {}, template: { spec: { containers: [] } } };
  const set = await world.client.create(resources.replicasets, { metadata: { name: 'web', namespace: 'ns' }, spec });
  await statusWith({ apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'web', uid: set.metadata.uid });
  const expectedPods = () => world.api.list(resources.poddisruptionbudgets)[0]?.status?.expectedPods;
  await world.client.update(resources.replicasets, { ...set, spec: { ...spec, replicas: 5 } });
  await world.run(60_000, 1_000);
  expect(expectedPods()).toBe(2);
  await world.client.delete(resources.pods, 'a', { namespace: 'ns' });
  await world.run(1_000);
  expect(expectedPods()).toBe(5);
});

it('does not take a custom kind named Deployment for the built-in one', async () => {
  world = new World('disruption-controller');
  const metadata = { name: 'web', namespace: 'ns' };
  const spec = { selector: {}, template: { spec: { containers: [] } } };
  await world.client.create(resources.deployments, { metadata, spec: { ...spec, replicas: 9 } });
  const ownerReferences = [
    { apiVersion: 'shop.example/v1', kind: 'Deployment', name: 'web', uid: 'c', controller: true },
  ];
  const set = await world.client.create(resources.replicasets, {
    metadata: { ...metadata, ownerReferences },
    spec: { ...spec, replicas: 2 },
  });
  const status = await statusWith({ apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'web', uid: set.metadata.uid });
  expect(status).toMatchObject({ expectedPods: 2 });
});

it('allows no disruptions when the owner has no scale subresource', async () => {
  world = new World('disruption-controller');
  const status = await statusWith({ apiVersion: 'batch/v1', kind: 'Job', name: 'work', uid: 'j' });
  expect(status).toMatchObject({
    disruptionsAllowed: 0,
    conditions: [{ reason: 'SyncFailed', message: 'jobs.batch does not implement the scale subresource' }],
  });
});

it('allows no disruptions when the owner is gone', async () => {
  world = new World('disruption-controller');
  const status = await statusWith({ apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'gone', uid: 'r' });
  expect(status?.conditions).toMatchObject([{ reason: 'SyncFailed', message: 'found no controllers for pod "a"' }]);
});

it('allows no disruptions when the scale of the owner cannot be read', async () => {
  world = new World('disruption-controller');
  world.api.fail = (call) => (call.startsWith('GET deployments') ? internalError('broken') : undefined);
  const status = await statusWith({ apiVersion: 'apps/v1', kind: 'Deployment', name: 'web', uid: 'd' });
  const conditions = [{ reason: 'SyncFailed', message: expect.stringContaining('broken') }];
  expect(status).toMatchObject({ disruptionsAllowed: 0, conditions });
});

it('reports unmanaged pods with the selector, and an evicted pod that is not deleted', async () => {
  world = new World('disruption-controller');
  const metadata = { name: 'a', namespace: 'ns', labels: { app: 'a' } };
  await world.client.create(resources.pods, { metadata, spec: { containers: [] } });
  const spec = { maxUnavailable: 1, selector: { matchLabels: { app: 'a' } } };
  const budget = await world.client.create(resources.poddisruptionbudgets, { metadata, spec });
  const counts = { currentHealthy: 0, desiredHealthy: 0, disruptionsAllowed: 0, expectedPods: 0 };
  const status = { ...counts, disruptedPods: { a: rfc3339(world.clock.now()) } };
  await world.client.update(resources.poddisruptionbudgets, { ...budget, status }, { subresource: 'status' });
  await world.run(121_000, 1_000);
  expect(world.events()).toContain("NotDeleted: Pod was expected by PDB ns/ns to be deleted but it wasn't");
  expect(world.events()[0]).toContain('(selector: &LabelSelector{MatchLabels:map[string]string{app: a,},');
});

it.each([
  ['EvictionByEvictionAPI', 'Running', 'False'],
  ['TerminationByKubelet', 'Running', 'True'],
  ['EvictionByEvictionAPI', 'Failed', 'True'],
])('two minutes after %s, DisruptionTarget of a %s pod that is not deleted is %s', async (reason, phase, expected) => {
  world = new World('disruption-controller');
  const metadata = { name: 'a', namespace: 'ns' };
  const pod = await world.client.create(resources.pods, { metadata, spec: { containers: [] } });
  const target = { type: 'DisruptionTarget', status: 'True', reason, lastTransitionTime: rfc3339(world.clock.now()) };
  const status = { phase, conditions: [{ type: 'Ready', status: 'True' }, target] };
  await world.client.update(resources.pods, { ...pod, status }, { subresource: 'status' });
  const conditions = () => world.api.list(resources.pods)[0]?.status?.conditions;
  await world.run(118_000, 1_000);
  expect(conditions()).toEqual(status.conditions);
  await world.run(4_000, 1_000);
  expect(conditions()?.map((one) => one.status)).toEqual(['True', expected]);
  expect(conditions()?.[1]?.reason).toBe(expected === 'True' ? reason : undefined);
});
