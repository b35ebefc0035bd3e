import { type ApiObject, resources, type Service } from '@wherry/api';
import { afterEach, describe, expect, it } from 'vitest';
import { deployment } from './testing/objects.ts';
import { World } from './testing/world.ts';

let world: World;
afterEach(() => world.close());

const pods = () => world.api.list(resources.pods);
const stored = () => world.api.list(resources.deployments)[0];

describe('Service endpoints', () => {
  const service: Service = {
    metadata: { name: 'web', namespace: 'ns' },
    spec: {
      clusterIP: '10.96.0.9',
      ipFamilies: ['IPv4'],
      selector: { app: 'web' },
      ports: [{ port: 80, targetPort: 8080, protocol: 'TCP' }],
    },
  };
  it('follow pods as they start, terminate and are deleted', async () => {
    world = new World(
      'endpointslice-controller',
      'endpoints-controller',
      'deployment-controller',
      'replicaset-controller',
    );
    await world.addNode('n1');
    await world.client.create(resources.services, service);
    await world.client.create(resources.deployments, deployment('v1', 2));
    await world.run(1_000);
    const conditions = () =>
      world.api
        .list(resources.endpointslices)
        .flatMap(({ endpoints }) => endpoints.map((endpoint) => endpoint.conditions));
    const ready = { ready: true, serving: true, terminating: false };
    expect(conditions()).toEqual([ready, ready]);
    expect(world.api.list(resources.endpoints)[0]?.subsets?.[0]?.addresses?.length).toBe(2);
    world.kubeletsRun = false;
    await world.client.delete(resources.pods, pods()[0]?.metadata?.name ?? '', { namespace: 'ns' });
    await world.run(10, 10);
    expect(conditions()).toEqual([{ ready: false, serving: true, terminating: true }, ready]);
    await world.client.delete(resources.services, 'web', { namespace: 'ns' });
    await world.run(100);
    expect(world.api.list(resources.endpoints)).toEqual([]);
  });
  it('follow pods while a finalizer holds the deleted Service, but get no new slice', async () => {
    world = new World('endpointslice-controller', 'deployment-controller', 'replicaset-controller');
    const slices = () => world.api.list(resources.endpointslices);
    await world.addNode('n1');
    await world.client.create(resources.services, {
      ...service,
      metadata: { ...service.metadata, finalizers: ['a/b'] },
    });
    await world.run(100);
    await world.client.delete(resources.services, 'web', { namespace: 'ns' });
    await world.client.create(resources.deployments, deployment('v1', 2));
    await world.run(1_000);
    expect(slices().map(({ endpoints }) => endpoints.length)).toEqual([2]);
    await world.client.delete(resources.endpointslices, slices()[0]?.metadata?.name ?? '', { namespace: 'ns' });
    await world.run(1_000);
    expect(slices()).toEqual([]);
  });
  it('get zone hints if the Service enables them and nodes have zones', async () => {
    world = new World('endpointslice-controller', 'deployment-controller', 'replicaset-controller');
    for (const zone of ['a', 'b']) {
      await world.client.create(resources.nodes, {
        metadata: { name: `node-${zone}`, labels: { 'topology.kubernetes.io/zone': zone } },
        status: { allocatable: { cpu: '4' }, conditions: [{ type: 'Ready', status: 'True' }] },
      });
    }
    const annotations = { 'service.kubernetes.io/topology-mode': 'Auto' };
    await world.client.create(resources.services, { ...service, metadata: { ...service.metadata, annotations } });
    await world.client.create(resources.deployments, deployment('v1', 2));
    await world.run(1_000);
    const hints = () =>
      world.api
        .list(resources.endpointslices)
        .flatMap(({ endpoints }) => endpoints.flatMap((endpoint) => endpoint.hints?.forZones ?? []))
        .map(({ name }) => name)
        .sort();
    const told = () => world.api.list(resources.events).map(({ reason, message }) => `${reason} ${message}`);
    expect(hints()).toEqual(['a', 'b']);
    expect(told()).toContain('TopologyAwareHintsEnabled Topology Aware Hints has been enabled, addressType: IPv4');
    const status = { conditions: [{ type: 'Ready', status: 'False' }] };
    await world.client.patch(resources.nodes, 'node-b', { status }, { subresource: 'status', type: 'strategic' });
    await world.run(1_000);
    expect(hints()).toEqual([]);
    expect(told().filter((line) => line.startsWith('TopologyAwareHintsDisabled Insufficient Node'))).toHaveLength(1);
  });
});

describe('a plan logs the versions that it read, although its own writes reach the cache before their responses', () => {
  const versionsOf = (objects: readonly ApiObject[]) => objects.map(({ metadata }) => metadata?.resourceVersion);
  const inputsOf = (verb: string) =>
    world.plans
      .filter(({ actions }) => actions[0]?.verb === verb)
      .flatMap(({ inputs }) => inputs.map(({ resourceVersion }) => resourceVersion));

  it.each([
    ['Background', 'delete-background'],
    ['Orphan', 'orphan'],
  ] as const)('the garbage collector, with the policy %s', async (propagationPolicy, verb) => {
    world = new World('replicaset-controller', 'garbage-collector-controller');
    await world.addNode('n1');
    const { metadata, spec } = deployment('v1', 1);
    await world.client.create(resources.replicasets, { metadata, spec });
    await world.run(1_000);
    const read = versionsOf(pods());
    world.kubeletsRun = false;
    world.responseDelayMs = 10;
    await world.client.delete(resources.replicasets, 'web', { namespace: 'ns', propagationPolicy });
    await world.run(1_000);
    expect(inputsOf(verb)).toEqual(read);
  });

  it('the allocation of pod CIDRs', async () => {
    world = new World('node-ipam-controller');
    world.responseDelayMs = 10;
    const node = await world.client.create(resources.nodes, { metadata: { name: 'n1' } });
    await world.run(1_000);
    expect(inputsOf('allocate')).toEqual(versionsOf([node]));
  });
});

describe('garbage collector', () => {
  const all = ['deployment-controller', 'replicaset-controller', 'garbage-collector-controller'];
  const setup = async () => {
    world = new World(...all);
    await world.client.create(resources.deployments, deployment('v1', 2));
    await world.run(1_000);
  };
  it('deletes the dependents of a deleted owner', async () => {
    await setup();
    await world.client.delete(resources.deployments, 'web', { namespace: 'ns' });
    await world.run(1_000);
    expect([world.api.list(resources.replicasets), pods()]).toEqual([[], []]);
  });
  it.each([
    ['its only owner', false],
    ['the owner that is left', true],
  ])('keeps a dependent while its cache lacks %s', async (_, hasGoneOwner) => {
    world = new World('garbage-collector-controller');
    world.send = (request) => {
      const isStalled = request.path.includes('/configmaps') && JSON.stringify(request).includes('watch');
      if (!isStalled) {
        return world.api.request(request);
      }
      return new Promise((_, reject) => request.signal.addEventListener('abort', () => reject(request.signal.reason)));
    };
    await world.run(31_000, 1_000);
    const scope = { namespace: 'ns' };
    const { metadata } = await world.client.create(resources.configmaps, { metadata: { name: 'owner' } }, scope);
    const living = { apiVersion: 'v1', kind: 'ConfigMap', name: 'owner', uid: metadata.uid };
    const ownerReferences = hasGoneOwner ? [living, { ...living, name: 'gone', uid: 'gone' }] : [living];
    await world.client.create(resources.secrets, { metadata: { name: 'dependent', ownerReferences } }, scope);
    await world.run(1_000);
    expect(world.api.list(resources.secrets).map((secret) => secret.metadata.ownerReferences)).toEqual([[living]]);
  });
  it('foreground: dependents are deleted first', async () => {
    await setup();
    world.kubeletsRun = false;
    await world.client.delete(resources.deployments, 'web', { namespace: 'ns', propagationPolicy: 'Foreground' });
    await world.run(500);
    expect(stored()?.metadata?.finalizers).toEqual(['foregroundDeletion']);
    expect(pods().every((pod) => pod.metadata?.deletionTimestamp !== undefined)).toBe(true);
    world.kubeletsRun = true;
    await world.run(1_000);
    expect([stored(), world.api.list(resources.replicasets), pods()]).toEqual([undefined, [], []]);
  });
  it('orphan: dependents stay', async () => {
    await setup();
    await world.client.delete(resources.deployments, 'web', { namespace: 'ns', propagationPolicy: 'Orphan' });
    await world.run(1_000);
    expect(stored()).toBeUndefined();
    expect(world.api.list(resources.replicasets).map((set) => set.metadata?.ownerReferences)).toEqual([[]]);
    expect(pods().length).toBe(2);
  });
  it('collects an object whose owner never existed', async () => {
    await setup();
    const ownerReferences = [{ apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'ghost', uid: 'ghost' }];
    await world.client.create(resources.configmaps, { metadata: { name: 'lost', namespace: 'ns', ownerReferences } });
    await world.run(500);
    expect(world.api.list(resources.configmaps)).toEqual([]);
  });
});

describe('namespaces', () => {
  it('get a ServiceAccount and the CA, and are deleted with their content, pods first', async () => {
    world = new World('serviceaccount-controller', 'root-ca-certificate-publisher-controller', 'namespace-controller');
    await world.client.create(resources.namespaces, {
      metadata: { name: 'ns' },
      spec: { finalizers: ['kubernetes'] },
      status: { phase: 'Active' },
    });
    await world.run(500);
    expect(world.api.list(resources.serviceaccounts).map(({ metadata }) => metadata?.name)).toEqual(['default']);
    expect(world.api.list(resources.configmaps)[0]?.data).toEqual({ 'ca.crt': 'CA' });
    await world.client.create(resources.pods, {
      metadata: { name: 'p', namespace: 'ns' },
      spec: { containers: [], nodeName: 'n' },
    });
    world.kubeletsRun = false;
    await world.client.delete(resources.namespaces, 'ns');
    // For 5 s the content is left to the client, also when that deletes some of it.
    await world.client.delete(resources.serviceaccounts, 'default', { namespace: 'ns' });
    await world.run(4_900);
    expect(pods().map(({ metadata }) => metadata?.deletionTimestamp)).toEqual([undefined]);
    await world.run(1_000);
    const [namespace] = world.api.list(resources.namespaces);
    // Upstream counts the remaining content only once the pods are gone.
    expect(namespace?.status?.conditions?.find(({ type }) => type === 'NamespaceContentRemaining')?.message).toBe(
      'All content successfully removed',
    );
    expect(world.api.list(resources.configmaps).length).toBe(1);
    world.kubeletsRun = true;
    await world.run(5_000);
    expect(world.api.list(resources.namespaces)).toEqual([]);
    expect([...world.api.list(resources.configmaps), ...world.api.list(resources.serviceaccounts)]).toEqual([]);
  });
});
