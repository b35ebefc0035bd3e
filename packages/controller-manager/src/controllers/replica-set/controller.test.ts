import { internalError, resources } from '@wherry/api';
import { afterEach, expect, it } from 'vitest';
import { World } from '../../testing/world.ts';

let world: World;
afterEach(() => world.close());

it('says in its condition that it cannot delete pods', async () => {
  world = new World('replicaset-controller');
  world.api.fail = (call) => (call.startsWith('DELETE pods') ? internalError('broken') : undefined);
  const template = { metadata: { labels: { app: 'a' } }, spec: { containers: [] } };
  const spec = { replicas: 1, selector: { matchLabels: { app: 'a' } }, template };
  await world.client.create(resources.replicasets, { metadata: { name: 'a', namespace: 'ns' }, spec });
  await world.run(2_000, 100);
  await world.client.patch(resources.replicasets, 'a', { spec: { replicas: 0 } }, { namespace: 'ns' });
  await world.run(2_000, 100);
  expect(world.api.list(resources.replicasets)[0].status.conditions).toMatchObject([
    { reason: 'FailedDelete', message: 'unable to delete pods: Internal error occurred: broken' },
  ]);
});
