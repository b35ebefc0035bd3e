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
