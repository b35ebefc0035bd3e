import { type Pod, resources } from '@wherry/api';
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
  for (const name of ['a', 'b']) await world.client.create(resources.pods, pod(name));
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
