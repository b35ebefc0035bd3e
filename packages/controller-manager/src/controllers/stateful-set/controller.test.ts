import { forbidden, resources } from '@wherry/api';
import { expect, onTestFinished, test } from 'vitest';
import { World } from '../../testing/world.ts';

const set = {
  metadata: { name: 'db', namespace: 'ns' },
  spec: {
    replicas: 1,
    selector: { matchLabels: { app: 'db' } },
    template: { metadata: { labels: { app: 'db' } }, spec: { containers: [{ name: 'c' }] } },
    volumeClaimTemplates: [{ metadata: { name: 'data' } }],
  },
};
const noRoom = forbidden(resources.persistentvolumeclaims, 'data-db-0', 'exceeded quota');
const refuseClaims = ({ api }) => {
  api.fail = (request) => (request.startsWith('POST persistentvolumeclaims') ? noRoom : undefined);
};
const takeName = ({ client }) =>
  client.create(resources.pods, { metadata: { name: 'db-0', namespace: 'ns' }, spec: { containers: [] } });
const claimCreated = 'SuccessfulCreate: Create Claim data-db-0 Pod db-0 in StatefulSet db success';

test.each([
  ['all is well', () => {}, [claimCreated, 'SuccessfulCreate: Create Pod db-0 in StatefulSet db successful']],
  ['another pod has the name', takeName, [claimCreated]],
  [
    'the claim is refused',
    refuseClaims,
    [
      `FailedCreate: Create Claim data-db-0 for Pod db-0 in StatefulSet db failed error: ${noRoom.message}`,
      `FailedCreate: Create Pod db-0 in StatefulSet db failed error: failed to create PVC data-db-0: ${noRoom.message}`,
    ],
  ],
])('the events when %s', async (_, prepare, expected) => {
  const world = new World('statefulset-controller');
  onTestFinished(() => world.close());
  await prepare(world);
  await world.client.create(resources.statefulsets, set);
  await world.run(300);
  expect(world.events()).toEqual(expected);
});
