import { internalError, resources } from '@wherry/api';
import { afterEach, expect, it } from 'vitest';
import { World } from '../../testing/world.ts';

let world: World;
afterEach(() => world.close());

it('starts a run although a Job beyond the history limit cannot be deleted', async () => {
  world = new World('cronjob-controller');
  world.api.fail = (call) => (call.startsWith('DELETE jobs') ? internalError('broken') : undefined);
  const jobTemplate = { spec: { template: { spec: { containers: [] } } } };
  const spec = { schedule: '* * * * *', successfulJobsHistoryLimit: 0, jobTemplate };
  const { metadata } = await world.client.create(resources.cronjobs, {
    metadata: { name: 'c', namespace: 'ns' },
    spec,
  });
  const owner = { apiVersion: 'batch/v1', kind: 'CronJob', name: 'c', uid: metadata.uid, controller: true };
  const old = await world.client.create(resources.jobs, {
    metadata: { name: 'old', namespace: 'ns', ownerReferences: [owner] },
    ...jobTemplate,
  });
  const status = { conditions: [{ type: 'Complete', status: 'True' }] };
  await world.client.update(resources.jobs, { ...old, status }, { subresource: 'status' });
  await world.run(65_000, 1_000);
  expect(world.api.list(resources.jobs)).toHaveLength(2);
  expect(world.events().some((text) => text.startsWith('FailedDelete'))).toBe(true);
});

it('tries a run again with a back-off while the Job of another owner has its name', async () => {
  world = new World('cronjob-controller');
  const jobTemplate = { spec: { template: { spec: { containers: [] } } } };
  const dueMs = Math.floor(world.clock.now() / 3_600_000 + 1) * 3_600_000;
  const name = `c-${dueMs / 60_000}`;
  await world.client.create(resources.jobs, { metadata: { name, namespace: 'ns' }, ...jobTemplate });
  const spec = { schedule: '@hourly', jobTemplate };
  await world.client.create(resources.cronjobs, { metadata: { name: 'c', namespace: 'ns' }, spec });
  await world.run(dueMs - world.clock.now(), 60_000);
  await world.run(12_000, 5);
  expect(world.api.list(resources.jobs)).toHaveLength(1);
  await world.client.delete(resources.jobs, name, { namespace: 'ns' });
  // The pauses double from 5 ms, so the next attempt comes 20.5 s after the first.
  await world.run(7_000, 100);
  expect(world.api.list(resources.jobs)).toEqual([]);
  await world.run(3_000, 100);
  expect(world.api.list(resources.jobs)).toMatchObject([{ metadata: { name, ownerReferences: [{ name: 'c' }] } }]);
});
