import { internalError, resources } from '@wherry/api';
import { afterEach, expect, it } from 'vitest';
import { job } from '../../testing/objects.ts';
import { World } from '../../testing/world.ts';
import { TRACKING_FINALIZER } from './new-pods.ts';

let world: World;
afterEach(() => world.close());

it('ignores a Job with a different managedBy, and its pods', async () => {
  world = new World('job-controller');
  const { metadata } = await world.client.create(resources.jobs, job({ managedBy: 'example.com/kueue' }));
  const owner = { apiVersion: 'batch/v1', kind: 'Job', name: 'work', uid: metadata?.uid ?? '', controller: true };
  const pod = { name: 'p', namespace: 'ns', ownerReferences: [owner], finalizers: [TRACKING_FINALIZER] };
  await world.client.create(resources.pods, { metadata: pod, spec: { containers: [] } });
  await world.run(1_000);
  const status = { conditions: [{ type: 'Complete', status: 'True' }] };
  await world.client.patch(resources.jobs, 'work', { status }, { namespace: 'ns', subresource: 'status' });
  await world.run(1_000);
  expect(world.api.list(resources.pods).map((one) => one.metadata?.finalizers)).toEqual([[TRACKING_FINALIZER]]);
  expect(world.api.list(resources.jobs)[0]?.status).toEqual(status);
});

it.each([[[]], [['prompt-controllers']]] as const)(
  'with %j waits a second after a failed creation',
  async (mitigations) => {
    world = new World({ controllers: ['job-controller'], mitigations });
    let attempts = 0;
    world.api.fail = (call) => (call.startsWith('POST pods') && ++attempts === 1 ? internalError('broken') : undefined);
    const spec = { parallelism: 1, completions: 1, template: { spec: { restartPolicy: 'Never', containers: [] } } };
    await world.client.create(resources.jobs, { metadata: { name: 'j', namespace: 'ns' }, spec });
    await world.run(900, 100);
    expect(attempts).toBe(1);
    await world.run(500, 100);
    expect(attempts).toBe(2);
  },
);
