// Times that follow from upstream's source, and that no experiment on the official programs can show reliably.
import { resources } from '@wherry/api';
import { describe, expect, it } from 'vitest';
import { measuredRuntime } from '../capacity/generated/measured-runtime.ts';
import { runCommand } from '../commands/run-command.ts';
import { play } from '../testing/play.ts';
import { SimulatedCluster } from './cluster.ts';

const namespace = 'default';
const containers = [{ name: 'main', image: 'wherry/echo:1' }];

async function start(settings) {
  const cluster = new SimulatedCluster({
    seed: 1,
    nextTurn: setImmediate,
    nodes: 0,
    failures: 'upstream',
    ...settings,
  });
  await cluster.run(cluster.up());
  const { client } = cluster;
  const { clock } = cluster.world;
  /** How long the work takes. */
  const timeOf = async (work) => {
    const startMs = clock.monotonicMs();
    await cluster.run(work());
    return clock.monotonicMs() - startMs;
  };
  const wherry = async (line) => {
    const { code, output } = await runCommand(cluster, line.split(' '), new AbortController().signal);
    expect(code, output).toBe(0);
  };
  const createPods = async (count, spec, labels = {}) => {
    for (let index = 0; index < count; index++) {
      const metadata = { name: `pod-${index}`, namespace, labels };
      await cluster.run(client.create(resources.pods, { metadata, spec: { containers, ...spec } }));
    }
  };
  return { cluster, client, timeOf, wherry, createPods };
}

describe('a member of the store that has been silent for 50 s', () => {
  const idle = ['roles', 'podtemplates', 'networkpolicies', 'limitranges', 'ingresses', 'cronjobs'];

  /** For each kind, how many seconds three reads take: one for each member. */
  async function readSeconds({ client, timeOf }) {
    const seconds = [];
    for (const name of idle) {
      const read = () =>
        client.get(resources[name], 'a', { namespace }).catch(({ reason }) => expect(reason).toBe('NotFound'));
      const ms = (await timeOf(read)) + (await timeOf(read)) + (await timeOf(read));
      seconds.push(Math.round(ms / 1_000));
    }
    return seconds;
  }

  async function freeze() {
    const started = await start({ stores: 3 });
    await started.cluster.run(started.wherry('store move-leader store-1'));
    const member = started.cluster.process('store-2');
    member.pause();
    await started.cluster.advance(50_000);
    return { ...started, member };
  }

  it('costs each kind 10 s once, unless its watch was there', async () => {
    const frozen = await freeze();
    expect(new Set(await readSeconds(frozen))).toEqual(new Set([0, 10]));
    expect(new Set(await readSeconds(frozen))).toEqual(new Set([0]));
  });

  it.each(['resume', 'kill'])('costs nothing after a %s', async (action) => {
    const frozen = await freeze();
    frozen.member[action]();
    await frozen.cluster.advance(100);
    expect(new Set(await readSeconds(frozen))).toEqual(new Set([0]));
  });
});

it('an idle kind finds a member that has just frozen in 10 s, unless its watch is there', async () => {
  const { cluster, client, timeOf, wherry } = await start({ stores: 3 });
  await cluster.run(wherry('store move-leader store-1'));
  await cluster.advance(35_000);
  cluster.process('store-2').pause();
  const threeReads = async (resource) => {
    const startMs = cluster.world.clock.monotonicMs();
    for (let count = 0; count < 3; count++) {
      await client.get(resource, 'a', { namespace }).catch(() => undefined);
    }
    seconds.add(Math.round((cluster.world.clock.monotonicMs() - startMs) / 10_000) * 10);
  };
  const seconds = new Set();
  const kinds = ['roles', 'podtemplates', 'networkpolicies', 'limitranges', 'ingresses', 'cronjobs'];
  await timeOf(() => Promise.all(kinds.map((name) => threeReads(resources[name]))));
  expect(seconds).toEqual(new Set([10, 40]));
});

it.each([
  ['upstream', 100],
  ['mitigated', 0],
])('%s: a second list after a write to another resource takes %i ms', async (failures, expectedMs) => {
  const { cluster, client, timeOf } = await start({ failures });
  const listAfter = async (written, name) => {
    await cluster.advance(200);
    const ms = await timeOf(async () => {
      await client.list(resources.secrets);
      await client.create(written, { metadata: { name, namespace } });
      await client.list(resources.secrets);
    });
    return Math.round(ms / 100) * 100;
  };
  expect(await listAfter(resources.configmaps, 'a')).toBe(expectedMs);
  expect(await listAfter(resources.secrets, 'b')).toBe(0);
});

it('of two evictions that race for one budget, the second comes half a second later', async () => {
  const { cluster, client, timeOf, createPods } = await start({ hollowNodes: 1 });
  await createPods(3, {}, { app: 'a' });
  const spec = { minAvailable: 1, selector: { matchLabels: { app: 'a' } } };
  await cluster.run(client.create(resources.poddisruptionbudgets, { metadata: { name: 'a', namespace }, spec }));
  await cluster.advance(5_000);
  const evict = (name) => {
    const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name, namespace } };
    return client.create(resources.pods, eviction, { subresource: 'eviction' });
  };
  const ms = await timeOf(() => Promise.all([evict('pod-0'), evict('pod-1')]));
  expect(ms).toBeGreaterThan(500);
  expect(ms).toBeLessThan(600);
});

describe('a command', () => {
  /** Its pods are gone as soon as they are evicted. */
  it('drains at five evictions a second, after the first ten', async () => {
    const { timeOf, wherry, createPods } = await start({ hollowNodes: 1 });
    await createPods(40, { nodeName: 'hollow-node-1', terminationGracePeriodSeconds: 0 });
    const ms = await timeOf(() => wherry('drain hollow-node-1 --force --grace-period=0'));
    expect(Math.round(ms / 1_000)).toBe(6);
  });

  it.each([['drain hollow-node-1 --force'], ['scale deployment web --replicas=2 --timeout=1m']])(
    'looks once a second: %s',
    async (line) => {
      const { cluster, timeOf, wherry } = await start({ hollowNodes: 1 });
      await cluster.run(wherry('create deployment web --image=wherry/echo:1'));
      await cluster.advance(5_000);
      const ms = await timeOf(() => wherry(line));
      expect(Math.round(ms / 100) * 100).toBe(1_000);
    },
  );

  it('watches again after an outage with the back-off of an informer', async () => {
    const { cluster, client, timeOf, wherry } = await start({});
    await cluster.run(client.create(resources.configmaps, { metadata: { name: 'a', namespace } }));
    const waiting = wherry('wait configmap/a --for=delete --timeout=10m');
    await cluster.advance(1_000);
    const server = cluster.process('apiserver');
    server.kill();
    await cluster.advance(100_000);
    server.start();
    await cluster.advance(4_000);
    await cluster.run(client.delete(resources.configmaps, 'a', { namespace }));
    // Half a second without the back-off, which is 30 to 60 s by then.
    const ms = await timeOf(() => waiting);
    expect(ms).toBeGreaterThan(1_000);
    expect(ms).toBeLessThan(120_000);
  });
});

it("a runtime's operations take measured times, which vary", async () => {
  const { cluster, createPods } = await start({ nodes: 1 });
  await createPods(5, {});
  await cluster.advance(5_000);
  const pods = await cluster.run(cluster.nodes.machines[0].runtime.list());
  const startsMs = pods.flatMap(({ containers }) =>
    containers.map((each) => Math.round(each.startedAtMs - each.createdAtMs)),
  );
  expect(startsMs).toHaveLength(5);
  expect(new Set(startsMs).size).toBeGreaterThan(1);
  const { startContainer } = measuredRuntime.samplesMs;
  expect(startsMs.filter((ms) => !startContainer.some((sample) => Math.abs(sample - ms) <= 1))).toEqual([]);
});

it("a pod's sandbox and the start of its container are one part of a time", async () => {
  const { expectations } = await play(`
title: A pod starts
cluster: { nodes: 1 }
steps:
  - wait: 5s
  - { run: 'run web --image=wherry/echo:1', name: created }
  - { until: { pods: run=web, ready: 1 }, name: ready }
expect:
  - { name: time, from: created, to: ready }
`);
  const { runSandbox, startContainer } = measuredRuntime.samplesMs;
  const part = expectations[0].parts.find(({ wait }) => wait === 'container-start');
  expect(part.ms).toBeGreaterThanOrEqual(Math.min(...runSandbox) + Math.min(...startContainer));
});
