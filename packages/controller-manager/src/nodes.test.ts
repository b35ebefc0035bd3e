import { getCondition, internalError, resources } from '@wherry/api';
import { afterEach, describe, expect, it } from 'vitest';
import { World, type WorldSettings } from './testing/world.ts';

const controllers = ['node-ipam-controller', 'node-lifecycle-controller', 'taint-eviction-controller'];

let world: World;
afterEach(() => world.close());

const node = (name: string) => world.api.list(resources.nodes).find(({ metadata }) => metadata?.name === name);
const readyOf = (name: string) => getCondition(node(name)?.status?.conditions, 'Ready');
const effectsOn = (name: string) => (node(name)?.spec?.taints ?? []).map(({ effect }) => effect);
const pod = () => world.api.list(resources.pods)[0];
const isEvicted = () => world.api.list(resources.pods).some(({ metadata }) => metadata?.deletionTimestamp);

/** The nodes, with a running pod on each. An evicted pod stays Terminating. */
async function start(names: readonly string[], tolerationSeconds: number, settings: Partial<WorldSettings> = {}) {
  world = new World({ controllers, ...settings });
  const tolerations = [{ operator: 'Exists', effect: 'NoExecute', tolerationSeconds }];
  for (const name of names) {
    await world.addNode(name);
    const spec = { nodeName: name, containers: [], tolerations };
    await world.client.create(resources.pods, { metadata: { name, namespace: 'ns' }, spec });
  }
  await world.run(100);
  world.kubeletsRun = false;
}

async function report(name: string, status = 'True') {
  const conditions = [{ type: 'Ready', status, lastHeartbeatTime: new Date(world.clock.now()).toISOString() }];
  const options = { subresource: 'status', type: 'strategic' } as const;
  await world.client.patch(resources.nodes, name, { status: { conditions } }, options);
}

async function pass(seconds: number, ...alive: readonly string[]) {
  for (let passed = 0; passed < seconds; passed++) {
    for (const name of alive) {
      await report(name);
    }
    await world.run(1_000, 1_000);
  }
}

it('the pods of a node that was not ready before it fell silent stay ready', async () => {
  await start(['a', 'b', 'c'], 300);
  await report('a', 'False');
  await pass(60, 'c');
  expect([readyOf('a')?.status, readyOf('b')?.status]).toEqual(['Unknown', 'Unknown']);
  const pods = world.api.list(resources.pods);
  expect(pods.map(({ status }) => getCondition(status?.conditions, 'Ready')?.status)).toEqual([
    'True',
    'False',
    'True',
  ]);
});

it('nodes get a pod CIDR, become unreachable, have their pods evicted and recover', async () => {
  await start(['a', 'b', 'c'], 300);
  expect(['a', 'b', 'c'].map((name) => node(name)?.spec?.podCIDR)).toEqual([
    '10.244.0.0/24',
    '10.244.1.0/24',
    '10.244.2.0/24',
  ]);
  // The grace period begins at the check that sees the node, which is up to 5 s after its creation.
  await pass(50, 'b', 'c');
  expect(readyOf('a')?.status).toBe('True');
  await pass(6, 'b', 'c');
  expect(readyOf('a')).toMatchObject({ status: 'Unknown', reason: 'NodeStatusUnknown' });
  expect(node('a')?.spec?.taints?.map(({ key, effect }) => `${key} ${effect}`)).toEqual([
    'node.kubernetes.io/unreachable NoSchedule',
    'node.kubernetes.io/unreachable NoExecute',
  ]);
  expect(effectsOn('b')).toEqual([]);
  expect(getCondition(pod()?.status?.conditions, 'Ready')?.status).toBe('False');
  await pass(295, 'b', 'c');
  expect(isEvicted()).toBe(false);
  await pass(10, 'b', 'c');
  expect(isEvicted()).toBe(true);
  expect(getCondition(pod()?.status?.conditions, 'DisruptionTarget')).toMatchObject({
    reason: 'DeletionByTaintManager',
    observedGeneration: 1,
  });
  await pass(6, 'a', 'b', 'c');
  expect(node('a')?.spec?.taints).toEqual([]);
});

it.each([[['a']], [['a', 'b', 'c']]])('no pod is evicted when all of %j miss their heartbeats', async (names) => {
  await start(names, 0);
  await pass(120);
  expect([readyOf('a')?.status, effectsOn('a'), isEvicted()]).toEqual(['Unknown', ['NoSchedule'], false]);
});

it('an eviction is cancelled when the last node becomes unreachable too', async () => {
  await start(['a', 'b'], 10);
  await pass(9, 'b');
  await pass(47);
  expect(effectsOn('a')).toEqual(['NoSchedule', 'NoExecute']);
  await pass(60);
  expect([effectsOn('a'), effectsOn('b'), isEvicted()]).toEqual([['NoSchedule'], ['NoSchedule'], false]);
});

it('no pod is evicted when the only node reports that it is not ready', async () => {
  await start(['a'], 0);
  await report('a', 'False');
  await pass(20);
  expect([effectsOn('a'), isEvicted()]).toEqual([['NoSchedule'], false]);
});

it('a new leader gives pods their whole toleration again', async () => {
  await start(['a', 'b'], 300);
  await pass(260, 'b');
  await world.restart();
  await pass(295, 'b');
  expect(isEvicted()).toBe(false);
  await pass(10, 'b');
  expect(isEvicted()).toBe(true);
});

it('a failed eviction is retried without waiting for the toleration again', async () => {
  await start(['a', 'b'], 300);
  await world.client.patch(resources.nodes, 'a', { spec: { taints: [{ key: 'x', effect: 'NoExecute' }] } });
  await pass(299, 'a', 'b');
  // `retries` in taint_eviction.go is 5.
  let attempts = 0;
  world.api.fail = (call) => (call.startsWith('DELETE pods') && ++attempts < 5 ? internalError('broken') : undefined);
  expect(isEvicted()).toBe(false);
  await pass(10, 'a', 'b');
  expect(attempts).toBe(5);
  expect(isEvicted()).toBe(true);
});

describe('the Lease of a silent node is read from the API server', () => {
  const namespace = 'kube-node-lease';
  const spec = () => ({ renewTime: new Date(world.clock.now()).toISOString() });
  const markedNodes = () => world.api.writes.filter((write) => write.startsWith('PATCH nodes/status'));

  async function renewLeases(seconds: number, ...alive: readonly string[]) {
    for (let passed = 0; passed < seconds; passed++) {
      for (const name of alive) {
        await world.client.patch(resources.leases, name, { spec: spec() }, { namespace });
      }
      await world.run(1_000, 1_000);
    }
  }

  async function startWithLeases(settings = {}) {
    await start(['a', 'b'], 300, settings);
    for (const name of ['a', 'b']) {
      await world.client.create(resources.leases, { metadata: { name, namespace }, spec: spec() });
    }
    await renewLeases(10, 'a', 'b');
  }

  function refuse(paths: RegExp): () => void {
    const { send } = world;
    world.send = async (request) => {
      if (paths.test(request.path)) {
        throw new Error('connect ECONNREFUSED');
      }
      return send(request);
    };
    return () => {
      world.send = send;
    };
  }

  it.each([
    [true, 0],
    [false, 2],
  ])('with the gate %s, a stale cache of Leases marks %i healthy nodes', async (isOn, count) => {
    await startWithLeases({ gates: new Map([['NodeControllerLeaseCircuitBreaker', isOn]]) });
    const { send } = world;
    world.send = async (request) => {
      if (/leases\?.*watch=true/.test(request.path)) {
        await world.clock.sleep(600_000, request.signal);
      }
      return send(request);
    };
    await world.restart();
    await renewLeases(70, 'a', 'b');
    expect(markedNodes()).toHaveLength(count);
  });

  it('and no node is marked while that read fails, however long it has been silent', async () => {
    await startWithLeases();
    const allowAgain = refuse(/kube-node-lease\/leases/);
    await renewLeases(120, 'b');
    expect(markedNodes()).toEqual([]);
    allowAgain();
    await renewLeases(6, 'b');
    expect(markedNodes()).toEqual(['PATCH nodes/status a']);
  });

  it('only after its grace period', async () => {
    await startWithLeases();
    const reads = () => world.api.reads.filter((path) => path.includes(`${namespace}/leases`));
    await renewLeases(48);
    expect(reads()).toEqual([]);
    await renewLeases(10);
    expect([reads().length > 0, markedNodes().length]).toEqual([true, 2]);
  });
});
