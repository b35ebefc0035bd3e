import { resources } from '@wherry/api';
import { expect, test } from 'vitest';
import { World } from '../../testing/world.ts';
import { TTL_ANNOTATION } from './plan.ts';

test('when the cluster grows, a node gets the longer TTL with its next update', async () => {
  await using stack = new AsyncDisposableStack();
  const world = stack.adopt(new World('ttl-controller'), (made) => made.close());
  const ttls = () => world.api.list(resources.nodes).map(({ metadata }) => metadata.annotations[TTL_ANNOTATION]);
  for (let index = 0; index <= 100; index++) {
    await world.addNode(`n${index}`);
    if (index >= 99) {
      await world.run(3_000);
    }
  }
  expect(ttls().filter((ttl) => ttl === '15')).toHaveLength(1);
  await world.client.patch(resources.nodes, 'n0', { metadata: { labels: { a: 'b' } } });
  await world.run(100);
  expect(ttls().filter((ttl) => ttl === '15')).toHaveLength(2);
});
