// The expected results are those of the table in upstream's autoregister_controller.go.
import { expect, test } from 'vitest';
import { AUTOMANAGED } from '../aggregation/local-services.ts';
import { startTestServer } from '../testing/test-server.ts';
import { AutoRegistration } from './auto-registration.ts';

const PATH = '/apis/apiregistration.k8s.io/v1/apiservices';

async function startServer() {
  const api = await startTestServer();
  const create = async (group, label) => {
    const metadata = { name: `v1.${group}`, labels: label === undefined ? {} : { [AUTOMANAGED]: label } };
    const spec = { group, version: 'v1', groupPriorityMinimum: 1, versionPriority: 7 };
    expect((await api.request('POST', PATH, { body: { metadata, spec } })).status).toBe(201);
  };
  const sync = async (registration) => {
    await api.server.registry.objects.fresh();
    await registration.sync();
  };
  const priorityOf = async (group) => (await api.request('GET', `${PATH}/v1.${group}`)).json.spec?.versionPriority;
  return { api, create, sync, priorityOf };
}

test('the label decides whether an APIService without a local group is deleted', async () => {
  const { api, create, sync } = await startServer();
  await using _ = api;
  const labels = ['true', 'onstart', 'false', 'True', '', undefined];
  for (const [index, label] of labels.entries()) {
    await create(`before-${index}.test`, label);
  }
  await api.server.registry.objects.fresh();
  const registration = new AutoRegistration(api.server);
  for (const [index, label] of labels.entries()) {
    await create(`after-${index}.test`, label);
  }
  await sync(registration);
  const { items } = (await api.request('GET', PATH)).json;
  expect(items.map(({ spec }) => spec.group).filter((group) => group?.endsWith('.test'))).toEqual([
    ...[1, 2, 3, 4, 5].map((index) => `after-${index}.test`),
    ...[2, 3, 4, 5].map((index) => `before-${index}.test`),
  ]);
});

test('that of a built-in group is created and corrected only at a start, and only if it is managed', async () => {
  const { api, create, sync, priorityOf } = await startServer();
  await using _ = api;
  await create('apps', 'onstart');
  await create('batch', 'false');
  const registration = new AutoRegistration(api.server);
  await sync(registration);
  expect([await priorityOf('apps'), await priorityOf('batch'), await priorityOf('policy')]).toEqual([15, 7, 15]);

  for (const group of ['apps', 'policy']) {
    await api.request('DELETE', `${PATH}/v1.${group}`);
  }
  await create('apps', 'true');
  await sync(registration);
  expect([await priorityOf('apps'), await priorityOf('policy')]).toEqual([7, undefined]);
});

test('a restart writes nothing', async () => {
  const { api, sync } = await startServer();
  await using _ = api;
  await sync(new AutoRegistration(api.server));
  const { items } = (await api.request('GET', PATH)).json;
  await sync(new AutoRegistration(api.server));
  expect((await api.request('GET', PATH)).json.items).toEqual(items);
});
