import { resources } from '@wherry/api';
import { afterEach, expect, it } from 'vitest';
import { World } from '../../testing/world.ts';

let world: World;
afterEach(() => world.close());

const options = { namespace: 'ns' };
const ownedBy = ({ name, uid }) => ({ ownerReferences: [{ apiVersion: 'v1', kind: 'ConfigMap', name, uid }] });

it.each([
  ['a living owner', (owner) => ownedBy(owner.metadata), 1],
  ['no owner', () => ({ ownerReferences: [] }), 1],
  ['a label', () => ({ labels: { a: 'b' } }), 0],
])('a dependent is given %s while its deletion is on its way', async (_, change, left) => {
  world = new World('garbage-collector-controller');
  const owner = await world.client.create(resources.configmaps, { metadata: { name: 'living', ...options } });
  let isChanged = false;
  world.send = async (request) => {
    if (request.method === 'DELETE' && !isChanged) {
      isChanged = true;
      await world.client.patch(resources.secrets, 'a', { metadata: change(owner) }, options);
      // The collector's watch delivers the change before the conflict arrives.
      await world.clock.sleep(100);
    }
    return world.api.request(request);
  };
  const metadata = { name: 'a', ...options, ...ownedBy({ name: 'gone', uid: 'gone' }) };
  await world.client.create(resources.secrets, { metadata });
  await world.run(3_000);
  expect(isChanged).toBe(true);
  expect(world.api.list(resources.secrets)).toHaveLength(left);
});
