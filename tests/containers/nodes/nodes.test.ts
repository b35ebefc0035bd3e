// The steps of the README's tour on three Docker nodes, with an update, and each kind of daemon killed once.
// The tests run in order.
import { rmSync } from 'node:fs';
import { resources } from '@wherry/api';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Cluster } from '../../harness/cluster.ts';
import { DEADLINE_MS } from '../../harness/deadline.ts';
import { eventually } from '../../harness/eventually.ts';
import { deleteLeaderLease, longBalancerTimers, longTimers } from '../../harness/long-timers.ts';
import { succeed } from '../../harness/run.ts';
import {
  deployEcho,
  echoPods,
  everyPodAnswers,
  fetchInPod,
  fetchText,
  isReady,
  rolledOut,
} from '../docker/echo-app.ts';
import { Load } from '../docker/load.ts';

const namespace = 'default';
const nodePort = 30_080;
const nodes = ['node-1', 'node-2', 'node-3'];
// By default the proxies have two seconds to remove an old pod before it gets SIGTERM. Here it runs until the end.
const flags = ['--apiservers=2', '--kubelet-arg=service-drain-period=20m', ...longTimers, ...longBalancerTimers];
const graceSeconds = 3_600;
const cluster = new Cluster({ name: 'nodes', nodes: nodes.length, port: 17_545, flags });
/** The node port, by node. */
const urls = {};

const nameOf = ({ metadata }) => metadata.name;
const containerOf = ({ status }) => status.containerStatuses[0];
const pods = () => echoPods(cluster, namespace);
const kubectl = (...args) => cluster.kubectlOk(args);

/**
 * Waits until this many pods are ready, and each of them answers on each of these nodes.
 * @returns the pods
 */
async function serves(count, on = nodes) {
  const ready = await eventually(`${count} ready pods`, async () => {
    const found = await pods();
    expect(found.map(isReady)).toEqual(Array(count).fill(true));
    return found;
  });
  for (const node of on) {
    await everyPodAnswers(() => fetchText(urls[node]), ready.map(nameOf));
  }
  return ready;
}

/** Runs `work` while clients call the Service without retries. None of their requests may fail. */
async function underLoad(work) {
  const load = new Load(urls['node-1'], 1, DEADLINE_MS);
  try {
    await work(load);
  } finally {
    await load.stop();
  }
  expect(load.failures).toEqual([]);
  expect(load.requests).toBeGreaterThan(0);
}

async function resolvesInPod() {
  const [pod] = await pods();
  await eventually('the name of the Service answers', async () =>
    expect(await fetchInPod(cluster, namespace, nameOf(pod), 'http://echo/')).toMatch(/^Hello from/),
  );
}

beforeAll(async () => {
  await cluster.up();
  const items = await eventually('no node has a taint', async () => {
    const { items } = await cluster.withClient((client) => client.list(resources.nodes));
    expect(items.flatMap(({ spec }) => spec.taints ?? [])).toEqual([]);
    return items;
  });
  for (const node of items) {
    urls[nameOf(node)] =
      `http://${node.status.addresses.find(({ type }) => type === 'InternalIP').address}:${nodePort}/`;
  }
});
afterAll(async () => {
  await cluster.down();
  rmSync(cluster.home, { recursive: true });
});

test('a Deployment runs on all nodes, and its Service answers on their ports and by name', async () => {
  await deployEcho(cluster, { namespace, replicas: 3, nodePort, graceSeconds });
  const running = await serves(3);
  expect(running.map(({ spec }) => spec.nodeName).sort()).toEqual(nodes);
  await resolvesInPod();
  expect(await kubectl('logs', nameOf(running[0]))).toContain('"msg":"listening"');
});

test('a killed container is restarted in its pod', async () => {
  const [before] = await pods();
  await succeed('docker', ['kill', containerOf(before).containerID.replace('docker://', '')]);
  await eventually('the restart', async () => {
    const after = (await pods()).find((pod) => nameOf(pod) === nameOf(before));
    expect(containerOf(after)).toMatchObject({
      restartCount: 1,
      ready: true,
      lastState: { terminated: { exitCode: 137 } },
    });
    expect(after.status.podIP).toBe(before.status.podIP);
  });
  await serves(3);
});

test('no request fails during a rolling update, or when it is undone', () =>
  underLoad(async (load) => {
    await kubectl('set', 'image', 'deployment/echo', 'echo=wherry/echo:2');
    await rolledOut(cluster, namespace);
    await serves(3);
    await eventually('the clients get the new version', () => expect(load.versions).toEqual(new Set(['1', '2'])));
    await kubectl('rollout', 'undo', 'deployment/echo');
    await rolledOut(cluster, namespace);
    const running = await serves(3);
    expect(running.map(({ spec }) => spec.containers[0].image)).toEqual(Array(3).fill('wherry/echo:1'));
  }));

/** One more pod gets requests only if the control plane, a kubelet and all proxies do their parts. */
async function servesAnotherPod() {
  const count = (await pods()).length + 1;
  await kubectl('scale', 'deployment/echo', `--replicas=${count}`);
  await serves(count);
}

/** What shows that a daemon works again, beyond its health check. The servers come last, so that the others reconnect. */
const checks = {
  dns: resolvesInPod,
  'metrics-server': () =>
    eventually('the metrics API answers', () => cluster.expectServed('/apis/metrics.k8s.io/v1beta1/nodes')),
  ingress: undefined,
  'local-path': undefined,
  kubelet: async () => {
    for (const pod of await pods()) {
      await eventually('its log', () => cluster.expectServed(`/api/v1/namespaces/default/pods/${nameOf(pod)}/log`));
    }
  },
  proxy: servesAnotherPod,
  scheduler: servesAnotherPod,
  'controller-manager': servesAnotherPod,
  balancer: servesAnotherPod,
  apiserver: servesAnotherPod,
  store: servesAnotherPod,
};

test('the cluster has no other kind of daemon than those that are killed below', async () => {
  expect(new Set((await cluster.daemons()).map(({ kind }) => kind))).toEqual(new Set(Object.keys(checks)));
});

test.each(Object.entries(checks))('no request fails and no container restarts when one %s is killed', (kind, works) =>
  underLoad(async () => {
    const before = (await pods()).map((pod) => containerOf(pod).containerID);
    const { name } = (await cluster.daemons()).find((daemon) => daemon.kind === kind);
    await cluster.wherryOk(['daemon', 'kill', name]);
    for (const node of nodes) {
      expect(await fetchText(urls[node], DEADLINE_MS)).toMatch(/^Hello from/);
    }
    if (['scheduler', 'controller-manager'].includes(kind)) {
      await deleteLeaderLease(cluster, kind);
    }
    await cluster.wherryOk(['daemon', 'start', name]);
    await cluster.allHealthy();
    await works?.();
    expect((await pods()).map((pod) => containerOf(pod).containerID)).toEqual(expect.arrayContaining(before));
  }),
);

test('the pods of a killed node are replaced elsewhere, and the node serves again when it is started', async () => {
  const before = await pods();
  const victim = before[0].spec.nodeName;
  const onVictim = (all) => all.filter(({ spec }) => spec.nodeName === victim).map(nameOf);
  await cluster.wherryOk(['node', 'kill', victim]);
  await kubectl('taint', 'node', victim, 'node.kubernetes.io/out-of-service=nodeshutdown:NoExecute');
  await eventually('its pods are evicted', async () => expect(onVictim(await pods())).toEqual([]));
  await serves(
    before.length,
    nodes.filter((node) => node !== victim),
  );

  await cluster.wherryOk(['node', 'start', victim]);
  await eventually('its kubelet has confirmed the end of its pods', async () => {
    const { items } = await cluster.withClient((client) => client.list(resources.pods, { namespace }));
    expect(onVictim(items)).toEqual([]);
  });
  await serves(before.length);
});
