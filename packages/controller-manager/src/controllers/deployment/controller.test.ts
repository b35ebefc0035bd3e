import { internalError, resources } from '@wherry/api';
import { afterEach, expect, it } from 'vitest';
import { World } from '../../testing/world.ts';

let world: World;
afterEach(() => world.close());

it.each([
  [600, ['ReplicaSetCreateError']],
  [2 ** 31 - 1, []],
])('with a deadline of %i s, a ReplicaSet that is refused gives the conditions %j', async (seconds, reasons) => {
  world = new World('deployment-controller');
  world.api.fail = (call) => (call.startsWith('POST replicasets') ? internalError('broken') : undefined);
  const template = { metadata: { labels: { app: 'a' } }, spec: { containers: [] } };
  const spec = { replicas: 1, progressDeadlineSeconds: seconds, selector: { matchLabels: { app: 'a' } }, template };
  await world.client.create(resources.deployments, { metadata: { name: 'a', namespace: 'ns' }, spec });
  await world.run(2_000, 100);
  const [{ status }] = world.api.list(resources.deployments);
  expect((status?.conditions ?? []).map(({ reason }) => reason)).toEqual(reasons);
  expect(world.events().some((text) => text.startsWith('ReplicaSetCreateError'))).toBe(true);
});

it('does not scale down a ReplicaSet that has changed since the plan', async () => {
  world = new World('deployment-controller');
  const options = { namespace: 'ns' };
  const template = (image) => ({ metadata: { labels: { app: 'a' } }, spec: { containers: [{ name: 'a', image }] } });
  const strategy = { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } };
  const spec = { replicas: 2, strategy, selector: { matchLabels: { app: 'a' } }, template: template('old') };
  await world.client.create(resources.deployments, { metadata: { name: 'a', ...options }, spec });
  await world.run(1_000);
  const [old] = world.api.list(resources.replicasets);
  const codes = [];
  world.responseDelayMs = 100;
  world.send = async (request) => {
    // The plan creates the new ReplicaSet first. Meanwhile the pods of the old one become available.
    if (request.method === 'POST' && request.path.includes('replicasets')) {
      const patch = { status: { replicas: 2, availableReplicas: 2 } };
      await world.client.patch(resources.replicasets, old.metadata.name, patch, { ...options, subresource: 'status' });
    }
    const response = await world.api.request(request);
    if (request.method === 'PATCH' && request.path.includes(old.metadata.name)) {
      codes.push(response.status);
    }
    return response;
  };
  await world.client.patch(resources.deployments, 'a', { spec: { template: template('new') } }, options);
  await world.run(2_000);
  expect(codes.slice(0, 2)).toEqual([409, 200]);
});

it('keeps to maxSurge when the template changes after a scaling whose response was lost', async () => {
  world = new World('deployment-controller');
  const options = { namespace: 'ns' };
  const template = (image) => ({ metadata: { labels: { app: 'a' } }, spec: { containers: [{ name: 'a', image }] } });
  const strategy = { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } };
  const spec = { replicas: 1, strategy, selector: { matchLabels: { app: 'a' } }, template: template('1') };
  const setImage = (image) =>
    world.client.patch(resources.deployments, 'a', { spec: { template: template(image) } }, options);
  const sizes = () => world.api.list(resources.replicasets).map((set) => set.spec.replicas);
  let lag: Promise<void> | undefined;
  async function* delayed(body) {
    for await (const chunk of body) {
      await lag;
      yield chunk;
    }
  }
  world.send = async (request) => {
    if (!request.path.includes('replicasets')) {
      return world.api.request(request);
    }
    const isLost = lag === undefined && request.method === 'PATCH' && sizes().join() === '0,0';
    if (isLost) {
      lag = world.clock.sleep(5_000);
    }
    const response = await world.api.request(request);
    if (request.path.includes('watch=true')) {
      return { ...response, body: delayed(response.body) };
    }
    if (!isLost) {
      return response;
    }
    await setImage('3');
    throw new Error('the response is lost');
  };
  await world.client.create(resources.deployments, { metadata: { name: 'a', ...options }, spec });
  await world.run(1_000);
  await setImage('2');
  await world.run(2_000);
  const duringLag = sizes().sort();
  await world.run(10_000);
  expect(duringLag).toEqual([0, 1]);
  expect(sizes().sort()).toEqual([0, 0, 1]);
});
