import { resources } from '@wherry/api';
import { afterEach, expect, it } from 'vitest';
import { World } from '../../testing/world.ts';

let world: World;
afterEach(() => world.close());

it('reports that the content is gone in a namespace that another finalizer holds', async () => {
  world = new World('namespace-controller');
  const metadata = { name: 'held', finalizers: ['example.com/hold'] };
  await world.client.create(resources.namespaces, { metadata, spec: { finalizers: ['kubernetes'] } });
  await world.client.delete(resources.namespaces, 'held');
  await world.run(10_000, 500);
  const held = world.api.list(resources.namespaces).find((one) => one.metadata.name === 'held');
  expect(held?.spec?.finalizers ?? []).toEqual([]);
  expect(held?.status?.conditions).toContainEqual(expect.objectContaining({ reason: 'ContentRemoved' }));
});
