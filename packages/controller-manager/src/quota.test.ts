import { type ApiObject, type PersistentVolumeClaim, resources } from '@wherry/api';
import { afterEach, expect, it } from 'vitest';
import { World } from './testing/world.ts';

let world: World;
afterEach(() => world.close());

const used = () => world.api.list(resources.resourcequotas)[0]?.status?.used;

it('a quota is counted when it appears, when objects are deleted, and not when they are created', async () => {
  world = new World('resourcequota-controller');
  const map = (name: string) => ({ metadata: { name, namespace: 'ns' } });
  await world.client.create(resources.configmaps, map('a'));
  await world.client.create(resources.configmaps, map('elsewhere'), { namespace: 'other' }).catch(() => undefined);
  await world.client.create(resources.resourcequotas, {
    metadata: { name: 'q', namespace: 'ns' },
    spec: { hard: { configmaps: '5', 'count/configmaps': '5', pods: '1' } },
  });
  await world.run(1_000);
  expect(used()).toEqual({ configmaps: '1', 'count/configmaps': '1', pods: '0' });
  await world.client.create(resources.configmaps, map('b'));
  await world.run(1_000);
  // The API server reserves quota on create; the controller's periodic recount comes later.
  expect(used()?.['configmaps']).toBe('1');
  await world.client.delete(resources.configmaps, 'a', { namespace: 'ns' });
  await world.client.delete(resources.configmaps, 'b', { namespace: 'ns' });
  await world.run(1_000);
  expect(used()?.['configmaps']).toBe('0');
  await world.client.create(resources.configmaps, map('c'));
  await world.run(310_000, 10_000);
  expect(used()?.['configmaps']).toBe('1');
});

it.each([
  {
    resource: resources.pods,
    spec: { containers: [{ name: 'c' }] },
    change: { activeDeadlineSeconds: 30 },
    scope: { scopeName: 'NotTerminating', operator: 'Exists' },
  },
  {
    resource: resources.persistentvolumeclaims,
    spec: { volumeAttributesClassName: 'gold' },
    change: { volumeAttributesClassName: 'silver' },
    scope: { scopeName: 'VolumeAttributesClass', operator: 'In', values: ['gold'] },
  },
])(
  'a quota is released when an update leaves its scope $scope.scopeName',
  async ({ resource, spec, change, scope }) => {
    world = new World('resourcequota-controller');
    const metadata = { name: 'a', namespace: 'ns' };
    const object = { metadata, spec };
    await world.client.create<ApiObject>(resource, object);
    const limits = { hard: { [resource.resource]: '1' }, scopeSelector: { matchExpressions: [scope] } };
    await world.client.create(resources.resourcequotas, { metadata, spec: limits });
    await world.run(1_000);
    expect(used()).toEqual({ [resource.resource]: '1' });
    await world.client.patch<ApiObject>(resource, 'a', { spec: change }, { namespace: 'ns' });
    await world.run(1_000);
    expect(used()).toEqual({ [resource.resource]: '0' });
  },
);

it('a quota counts what it can while an aggregated API server is unavailable', async () => {
  world = new World('resourcequota-controller');
  const { api } = world;
  const answer = api.request.bind(api);
  const verbs = ['create', 'delete', 'get', 'list', 'watch'];
  const served = [{ resource: 'foos', scope: 'Namespaced', verbs, responseKind: { kind: 'Foo' } }];
  const groups = { items: [{ metadata: { name: 'example.com' }, versions: [{ version: 'v1', resources: served }] }] };
  api.request = async (request) => {
    if (request.path.startsWith('/apis/example.com')) {
      throw new Error('it is silent');
    }
    if (request.path !== '/apis') {
      return answer(request);
    }
    const body = (async function* () {
      yield Buffer.from(JSON.stringify(groups));
    })();
    return { status: 200, headers: {}, body };
  };
  await world.client.create(resources.configmaps, { metadata: { name: 'a', namespace: 'ns' } });
  await world.client.create(resources.resourcequotas, {
    metadata: { name: 'q', namespace: 'ns' },
    spec: { hard: { configmaps: '5', 'count/foos.example.com': '5' } },
  });
  await world.run(5_000);
  expect(used()).toEqual({ configmaps: '1' });
});

it('a deleted claim is removed when its last pod is gone', async () => {
  world = new World('persistentvolumeclaim-protection-controller');
  world.kubeletsRun = false;
  const claim: PersistentVolumeClaim = { metadata: { name: 'data', namespace: 'ns' } };
  await world.client.create(resources.persistentvolumeclaims, claim);
  await world.client.create(resources.pods, {
    metadata: { name: 'p', namespace: 'ns' },
    spec: {
      nodeName: 'n1',
      containers: [{ name: 'c' }],
      volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'data' } }],
    },
  });
  await world.run(1_000);
  const claims = () => world.api.list(resources.persistentvolumeclaims);
  expect(claims()[0]?.metadata?.finalizers).toEqual(['kubernetes.io/pvc-protection']);
  await world.client.delete(resources.persistentvolumeclaims, 'data', { namespace: 'ns' });
  await world.run(1_000);
  expect(claims()[0]?.metadata?.deletionTimestamp).toBeDefined();
  await world.client.delete(resources.pods, 'p', { namespace: 'ns', gracePeriodSeconds: 0 });
  await world.run(1_000);
  expect(claims()).toEqual([]);
});
