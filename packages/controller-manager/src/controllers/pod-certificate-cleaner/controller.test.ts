import { resources } from '@wherry/api';
import { expect, it, onTestFinished } from 'vitest';
import { World } from '../../testing/world.ts';

it('deletes a request at the first check after it is 15 minutes old', async () => {
  const world = new World('podcertificaterequest-cleaner-controller');
  onTestFinished(() => world.close());
  await world.run(60_000, 10_000);
  await world.client.create(resources.podcertificaterequests, {
    metadata: { name: 'a', namespace: 'default' },
    spec: {},
  });
  await world.run(18 * 60_000, 10_000);
  expect(world.api.list(resources.podcertificaterequests)).toHaveLength(1);
  await world.run(2 * 60_000, 10_000);
  expect(world.api.list(resources.podcertificaterequests)).toEqual([]);
});
