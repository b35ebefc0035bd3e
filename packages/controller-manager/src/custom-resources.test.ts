import { type ApiObject, type Resource, resources } from '@wherry/api';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { World } from './testing/world.ts';

const alpha: Resource = {
  group: 'example.com',
  version: 'v1alpha1',
  resource: 'widgets',
  kind: 'Widget',
  namespaced: true,
};
const stable = { ...alpha, version: 'v1' };
const inNamespace = { namespace: 'ns' };
let world: World;

const names = (resource: Resource) => world.api.list(resource).map(({ metadata }) => metadata?.name);

/** Changes the served resources, and waits for the next discovery. */
async function serve(...custom: Resource[]) {
  world.api.custom = custom;
  await world.client.create(resources.customresourcedefinitions, { metadata: { generateName: 'change-' } } as never);
  await world.run(31_000, 1_000);
}

function create(resource: Resource, name: string, owner?: ApiObject) {
  const { name: ownerName = '', uid = '' } = owner?.metadata ?? {};
  const reference = {
    apiVersion: 'example.com/v1alpha1',
    kind: 'Widget',
    name: ownerName,
    uid,
    blockOwnerDeletion: true,
  };
  const ownerReferences = owner === undefined ? [] : [reference];
  return world.client.create(resource, { metadata: { name, ...inNamespace, ownerReferences } });
}

beforeEach(async () => {
  world = new World('garbage-collector-controller', 'resourcequota-controller');
  await serve(alpha);
});
afterEach(() => world.close());

it('garbage collection and quota continue when another version is served', async () => {
  await create(alpha, 'dependent', await create(alpha, 'before'));
  const spec = { hard: { 'count/widgets.example.com': '5' } };
  await world.client.create(resources.resourcequotas, { metadata: { name: 'q', ...inNamespace }, spec });
  await serve(stable);
  await create(resources.configmaps, 'map', await create(stable, 'after'));
  await create(stable, 'kept');
  await world.run(1_000);
  await world.client.delete(stable, 'before', { ...inNamespace, propagationPolicy: 'Foreground' });
  await world.client.delete(stable, 'after', inNamespace);
  await world.run(1_000);
  expect([names(stable), names(resources.configmaps)]).toEqual([['kept'], []]);
  expect(world.api.list(resources.resourcequotas)[0]?.status?.used).toEqual({ 'count/widgets.example.com': '1' });
});

it('an owner is not treated as absent because its version is not served', async () => {
  await serve();
  // The collector's discovery is behind: it lists v1alpha1, which the server has stopped serving.
  const answer = world.api.request.bind(world.api);
  world.api.request = (request) => {
    world.api.custom = [request.path === '/apis' ? alpha : stable];
    return answer(request);
  };
  await serve(stable);
  await create(resources.configmaps, 'map', await create(stable, 'owner'));
  await world.run(1_000);
  expect(world.api.reads).toContain('/apis/example.com/v1alpha1/namespaces/ns/widgets/owner');
  expect(names(resources.configmaps)).toEqual(['map']);
});

it('an unserved resource is not requested, and its dependents stay until their owner is deleted', async () => {
  await create(resources.configmaps, 'map', await create(alpha, 'owner'));
  await serve();
  world.api.reads.length = 0;
  await world.run(60_000, 1_000);
  expect(world.api.reads.filter((path) => path.includes('widgets'))).toEqual([]);
  expect(names(resources.configmaps)).toEqual(['map']);
  world.api.custom = [stable];
  await world.client.delete(stable, 'owner', inNamespace);
  await serve(stable);
  expect(names(resources.configmaps)).toEqual([]);
});
