// The waits of the controllers that are no workload's, without any mitigation.
import { getCondition, type Resource, resources } from '@wherry/api';
import { afterEach, describe, expect, it } from 'vitest';
import { claim, volume } from './testing/storage-objects.ts';
import { World, type WorldSettings } from './testing/world.ts';

let world: World;
afterEach(() => world.close());

const ns = { namespace: 'ns' };
const LIMIT = { qps: 20, burst: 30 };

function start(controller: string, settings: Partial<WorldSettings> = {}): void {
  world = new World({ controllers: [controller], ...settings });
  world.kubeletsRun = false;
}

/** The seconds until the condition holds, to a tenth. */
async function secondsUntil(holds: () => boolean): Promise<number> {
  for (let tenths = 1; tenths < 1_000; tenths++) {
    await world.run(100);
    if (holds()) {
      return tenths / 10;
    }
  }
  return Number.POSITIVE_INFINITY;
}

const none = (resource: Resource) => () => world.api.list(resource).length === 0;

async function createPods(count: number, spec: object, metadata: object = {}): Promise<void> {
  for (let index = 0; index < count; index++) {
    const status = { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] };
    const pod = { metadata: { name: `p${index}`, ...ns, ...metadata }, spec: { containers: [], ...spec }, status };
    await world.client.create(resources.pods, pod);
  }
}

describe('the node controller', () => {
  const nodes = () => world.api.list(resources.nodes);
  const tainted = () => nodes().filter(({ spec }) => spec?.taints?.some(({ effect }) => effect === 'NoExecute')).length;
  const report = (name: string, status: string) => {
    const conditions = [{ type: 'Ready', status, lastHeartbeatTime: new Date(world.clock.now()).toISOString() }];
    return world.client.patch(resources.nodes, name, { status: { conditions } }, { subresource: 'status' });
  };

  async function startWith(count: number, settings: Partial<WorldSettings> = {}): Promise<void> {
    start('node-lifecycle-controller', settings);
    for (let index = 0; index < count; index++) {
      await world.addNode(`n${index}`);
    }
    await world.run(6_000);
  }

  it('taints nodes at its rate between two checks', async () => {
    await startWith(7, { options: { nodeEvictionRate: 2 } });
    await Promise.all(['n0', 'n1', 'n2'].map((name) => report(name, 'False')));
    await secondsUntil(() => tainted() === 1);
    expect(await secondsUntil(() => tainted() === 3)).toBe(1);
  });

  it('removes a NoExecute taint only at a check', async () => {
    await startWith(2);
    await report('n0', 'False');
    await secondsUntil(() => tainted() === 1);
    await report('n0', 'True');
    expect(await secondsUntil(() => tainted() === 0)).toBeCloseTo(5, 0);
  });

  it('counts the grace period from the check that saw the heartbeat', async () => {
    await startWith(1, { options: { nodeMonitorGracePeriodMs: 9_000 } });
    await report('n0', 'True');
    const isUnknown = () => getCondition(nodes()[0]?.status?.conditions, 'Ready')?.status === 'Unknown';
    expect(await secondsUntil(isUnknown)).toBeCloseTo(4 + 10, 0);
  });

  it('begins its next period when it has marked the pods, and taints before that', async () => {
    await startWith(2, { limit: { qps: 10, burst: 10 }, options: { nodeMonitorGracePeriodMs: 20_000 } });
    await createPods(50, { nodeName: 'n0' });
    await world.run(10_000);
    await report('n1', 'True');
    await secondsUntil(() => tainted() === 1);
    await report('n0', 'True');
    // A patch and an event for each pod take 9 s.
    expect(await secondsUntil(() => tainted() === 0)).toBeCloseTo(9 + 5, 0);
  });
});

it('an eviction for a taint takes three requests', async () => {
  start('taint-eviction-controller', { limit: LIMIT });
  await createPods(100, { nodeName: 'a' });
  const spec = { taints: [{ key: 'x', effect: 'NoExecute' }] };
  await world.client.create(resources.nodes, { metadata: { name: 'a' }, spec });
  const isEvicted = ({ metadata }) => metadata.deletionTimestamp !== undefined;
  expect(await secondsUntil(() => world.api.list(resources.pods).some(isEvicted))).toBeCloseTo(8.7, 0);
  expect(await secondsUntil(() => world.api.list(resources.pods).every(isEvicted))).toBeCloseTo(5, 0);
});

it('the pod garbage collector checks at its start, so a quarantine ends 40 s later', async () => {
  start('pod-garbage-collector-controller');
  await createPods(1, { nodeName: 'missing' });
  await world.restart();
  expect(await secondsUntil(none(resources.pods))).toBeCloseTo(40, 0);
});

describe('the garbage collector', () => {
  it.each([
    ['Background', 2],
    ['Foreground', 3],
    ['Orphan', 1],
  ] as const)('with the policy %s sends %i of its 40 requests a second for a dependent', async (policy, requests) => {
    start('garbage-collector-controller', { limit: LIMIT });
    const { metadata } = await world.client.create(resources.configmaps, { metadata: { name: 'owner', ...ns } });
    const ownerReferences = [
      { apiVersion: 'v1', kind: 'ConfigMap', name: 'owner', uid: metadata.uid, blockOwnerDeletion: true },
    ];
    for (let index = 0; index < 200; index++) {
      await world.client.create(resources.secrets, { metadata: { name: `s${index}`, ...ns, ownerReferences } });
    }
    await world.run(20_000, 1_000);
    await world.client.delete(resources.configmaps, 'owner', { ...ns, propagationPolicy: policy });
    const isDone = () => world.api.list(resources.secrets).every(({ metadata }) => !metadata.ownerReferences?.length);
    expect(await secondsUntil(isDone)).toBeCloseTo((200 * requests - 30) / 40, 0);
  });

  const widgets = { group: 'example.com', version: 'v1', resource: 'widgets', kind: 'Widget', namespaced: true };

  async function defineWidgets(afterMs: number): Promise<void> {
    await world.run(afterMs, 1_000);
    world.api.custom = [widgets];
    await world.client.create(resources.customresourcedefinitions, { metadata: { name: 'widgets' } } as never);
  }

  it.each([
    [[], 19],
    [['prompt-controllers'], 4],
  ] as const)('with %j finds a new kind at its next discovery, after %i s', async (mitigations, seconds) => {
    start('garbage-collector-controller', { mitigations });
    await defineWidgets(11_000);
    await world.client.create(widgets, { metadata: { name: 'a', ...ns } });
    await world.client.delete(widgets, 'a', { ...ns, propagationPolicy: 'Foreground' });
    expect(await secondsUntil(none(widgets))).toBeCloseTo(seconds, 0);
  });

  it('polls an owner whose kind it can resolve, and does not watch yet', async () => {
    start('garbage-collector-controller');
    await defineWidgets(32_000);
    const { metadata } = await world.client.create(widgets, { metadata: { name: 'a', ...ns } });
    const ownerReferences = [{ apiVersion: 'example.com/v1', kind: 'Widget', name: 'a', uid: metadata.uid }];
    await world.client.create(resources.secrets, { metadata: { name: 'a', ...ns, ownerReferences } });
    await world.run(3_000);
    await world.client.delete(widgets, 'a', ns);
    // The back-offs add up to 5.1 s.
    expect(await secondsUntil(none(resources.secrets))).toBeCloseTo(2.1, 0);
  });
});

describe('a namespace', () => {
  async function deleteNamespace(): Promise<void> {
    await world.client.create(resources.namespaces, { metadata: { name: 'ns' }, spec: { finalizers: ['kubernetes'] } });
    await world.client.delete(resources.namespaces, 'ns');
  }

  it.each([
    ['5 s after its conditions were first written', 30, 6, 10],
    ['after half of the grace period and a second', 30, 11, 26],
    ['after a back-off once the grace period is over', 4, 16, 25.5],
  ])('is tried again %s', async (_, terminationGracePeriodSeconds, goneAfterSeconds, seconds) => {
    start('namespace-controller');
    await createPods(1, { nodeName: 'a', terminationGracePeriodSeconds });
    await deleteNamespace();
    await world.run(goneAfterSeconds * 1_000);
    await world.client.delete(resources.pods, 'p0', { ...ns, gracePeriodSeconds: 0 });
    expect(goneAfterSeconds + (await secondsUntil(none(resources.namespaces)))).toBeCloseTo(seconds, 0);
  });

  it('is tried again every second with prompt-controllers', async () => {
    start('namespace-controller', { mitigations: ['prompt-controllers'] });
    await createPods(1, { nodeName: 'a', terminationGracePeriodSeconds: 30 });
    await deleteNamespace();
    await world.run(11_100);
    await world.client.delete(resources.pods, 'p0', { ...ns, gracePeriodSeconds: 0 });
    expect(await secondsUntil(none(resources.namespaces))).toBeCloseTo(1, 0);
  });

  it('is tried again 5 s after a resync', async () => {
    start('namespace-controller', { options: { namespaceSyncPeriodMs: 20_000 } });
    await createPods(1, { nodeName: 'a', terminationGracePeriodSeconds: 300 });
    await deleteNamespace();
    await world.run(11_000);
    await world.client.delete(resources.pods, 'p0', { ...ns, gracePeriodSeconds: 0 });
    expect(await secondsUntil(none(resources.namespaces))).toBeCloseTo(14, 0);
  });
});

it("a quota is counted again at the controller's resync, whenever it was made", async () => {
  start('resourcequota-controller', { options: { resourceQuotaSyncPeriodMs: 30_000 } });
  await world.run(10_000);
  await world.client.create(resources.resourcequotas, {
    metadata: { name: 'q', ...ns },
    spec: { hard: { pods: '5' } },
  });
  await world.run(1_000);
  await createPods(1, {});
  const isCounted = () => world.api.list(resources.resourcequotas)[0]?.status?.used?.['pods'] === '1';
  expect(await secondsUntil(isCounted)).toBeCloseTo(19, 0);
});

it.each([
  [[], 11],
  [['prompt-controllers'], 0],
] as const)('with the mitigations %j a waiting claim gets a new volume after %i s', async (mitigations, seconds) => {
  start('persistentvolume-binder-controller', { mitigations });
  await world.run(3_000);
  await world.client.create(resources.persistentvolumeclaims, claim('a'));
  await world.run(1_000);
  await world.client.create(resources.persistentvolumes, volume('a'));
  const isBound = () => world.api.list(resources.persistentvolumeclaims)[0]?.status?.phase === 'Bound';
  expect(await secondsUntil(isBound)).toBeCloseTo(seconds, 0);
});

it('an old certificate request is deleted at an hourly check', async () => {
  start('certificatesigningrequest-cleaner-controller');
  await world.run(600_000, 600_000);
  const conditions = [{ type: 'Denied', status: 'True', lastUpdateTime: new Date(world.clock.now()).toISOString() }];
  const request = { metadata: { name: 'a' }, spec: { request: '', signerName: 'a/b' }, status: { conditions } };
  await world.client.create(resources.certificatesigningrequests, request);
  await world.run(6_590_000, 10_000);
  expect(await secondsUntil(none(resources.certificatesigningrequests))).toBeCloseTo(10, 0);
});

it('a controller starts after one to two times the start interval', async () => {
  start('serviceaccount-controller', { options: { controllerStartIntervalMs: 10_000 } });
  await world.client.create(resources.namespaces, { metadata: { name: 'ns' }, status: { phase: 'Active' } });
  const seconds = await secondsUntil(() => world.api.list(resources.serviceaccounts).length > 0);
  expect(seconds).toBeGreaterThan(10);
  expect(seconds).toBeLessThan(20);
});
