import { internalError, resources } from '@wherry/api';
import { expect, it, onTestFinished } from 'vitest';
import { World } from '../../testing/world.ts';

// `retries` in taint_eviction.go is 5, and PodUpdated ignores a pod whose tolerations and node are the same.
it('gives an eviction up after five attempts, until the taints change', async () => {
  const world = new World('taint-eviction-controller');
  onTestFinished(() => world.close());
  let attempts = 0;
  world.api.fail = (call) => {
    if (!call.startsWith('DELETE pods')) {
      return undefined;
    }
    attempts++;
    return internalError('broken');
  };
  const taints = [{ key: 'a', effect: 'NoExecute' }];
  const node = await world.client.create(resources.nodes, { metadata: { name: 'n' }, spec: { taints } });
  const spec = { nodeName: 'n', containers: [] };
  await world.client.create(resources.pods, { metadata: { name: 'p', namespace: 'ns' }, spec });
  await world.run(60_000, 100);
  expect(attempts).toBe(5);

  world.api.fail = () => undefined;
  await world.client.update(resources.nodes, { ...node, spec: { taints: [{ key: 'b', effect: 'NoExecute' }] } });
  await world.run(1_000);
  expect(world.api.list(resources.pods).filter(({ metadata }) => metadata.deletionTimestamp === undefined)).toEqual([]);
});
