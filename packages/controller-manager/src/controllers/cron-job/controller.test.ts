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

it('starts a run once the Job of another owner that has its name is deleted', async () => {
  world = new World('cronjob-controller');
  const jobTemplate = { spec: { template: { spec: { containers: [] } } } };
  const name = `c-${Math.floor(world.clock.now() / 3_600_000 + 1) * 60}`;
  await world.client.create(resources.jobs, { metadata: { name, namespace: 'ns' }, ...jobTemplate });
  const spec = { schedule: '@hourly', jobTemplate };
  await world.client.create(resources.cronjobs, { metadata: { name: 'c', namespace: 'ns' }, spec });
  await world.run(3_660_000, 60_000);
  expect(world.api.list(resources.jobs)).toHaveLength(1);
  await world.client.delete(resources.jobs, name, { namespace: 'ns' });
  await world.run(1_000);
  expect(world.api.list(resources.jobs)).toMatchObject([{ metadata: { name, ownerReferences: [{ name: 'c' }] } }]);
});
