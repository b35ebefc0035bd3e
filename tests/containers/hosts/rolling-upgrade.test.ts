// "Several hosts" of docs/operate/upgrading.md, from the package of the latest release to that of the checkout.

import { join } from 'node:path';
import { getCondition, resources } from '@wherry/api';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { LATEST_RELEASE } from '../../../scripts/release/latest.ts';
import { AcknowledgedWriter, clientOf } from '../../harness/acknowledged-writer.ts';
import { eventually } from '../../harness/eventually.ts';
import { packCheckout } from '../../harness/npm-pack.ts';
import { deployEcho, echoPods, fetchInPod, rolledOut } from '../docker/echo-app.ts';
import { Load } from '../docker/load.ts';
import { defaultTimings, HostsCluster, joinArguments } from './hosts-cluster.ts';
import { places } from './lan.ts';
import { tarballOf } from './releases.ts';

const namespace = 'hosts';
const cluster = new HostsCluster({ flags: defaultTimings });
let [tarball, client, writer, loads, before] = [];

const identities = async () =>
  (await echoPods(cluster, namespace)).map(({ metadata, spec, status: { podIP, containerStatuses } }) => ({
    ...{ uid: metadata.uid, node: spec.nodeName, podIP },
    containers: containerStatuses.map(({ containerID, restartCount }) => ({ containerID, restartCount })),
  }));

/** When each node and pod last became Ready. */
async function readySince() {
  const objects = [...(await client.list(resources.nodes)).items, ...(await echoPods(cluster, namespace))];
  return objects.map(({ metadata, status }) => [
    metadata.name,
    getCondition(status.conditions, 'Ready').lastTransitionTime,
  ]);
}

beforeAll(async () => {
  await cluster.build(await tarballOf(LATEST_RELEASE));
  tarball = await packCheckout(cluster.home);
  await cluster.start();
  await cluster.allReady();
  await deployEcho(cluster, { namespace, replicas: 3, nodePort: 30_080 });
  before = await identities();
  expect(new Set(before.map(({ node }) => node)).size).toBe(3);
  client = clientOf(cluster.kubeconfig);
  writer = new AcknowledgedWriter(client, 'upgrade', 1, 20);
  loads = places.map(({ address }) => new Load(`http://${address}:30080/`, 1, 30_000, 50));
  await cluster.store(['snapshot', 'save', join(cluster.home, 'before-upgrade.db')]);
}, 30 * 60_000);
afterEach(({ task }) => {
  if (task.result?.state === 'fail') {
    console.error(cluster.logTails());
  }
});
afterAll(async () => {
  await Promise.all([writer?.stop(), ...(loads ?? []).map((load) => load.stop())]);
  await client?.close();
  for (const host of cluster.hosts) {
    host.reportLogs();
  }
  await cluster.remove();
});

async function upgrade(host) {
  const daemons = cluster.daemonsOf(host);
  expect((await host.wherry(['--version'])).stdout).toContain(LATEST_RELEASE);
  await host.installPackage(tarball);
  expect((await host.wherry(['--version'])).stdout).not.toContain(LATEST_RELEASE);
  await host.install(daemons, places);
  // As `systemctl restart 'wherry@*'`, which restarts all at once.
  const restart = async (daemon) => {
    const exit = await host.stop(daemon);
    await cluster.startDaemon(host, daemon);
    return [daemon, exit];
  };
  expect(await Promise.all(daemons.map(restart))).toEqual(daemons.map((daemon) => [daemon, 0]));
  if (host !== cluster.joining) {
    return;
  }
  const pids = async () =>
    JSON.parse((await host.wherry(['status', '-o', 'json'])).stdout).daemons.map(({ pid }) => pid);
  const old = await pids();
  // The token of the first join has expired by now.
  const line = joinArguments(await cluster.wherry(['token', 'create', '--print-join-command']));
  await cluster.wherry(['token', 'delete', line[2]]);
  expect(await cluster.tryToJoin(host, host.place.name, line)).toMatchObject({ code: 0 });
  expect((await pids()).map((pid) => old.includes(pid))).toEqual([false, false]);
}

/** Whatever the mix of versions: a pod starts on each node, is reached by name from each, and is removed. */
async function expectNewWorkRuns(name) {
  await deployEcho(cluster, { namespace: name, replicas: 3, graceSeconds: 1 });
  expect(new Set((await echoPods(cluster, name)).map(({ spec }) => spec.nodeName)).size).toBe(3);
  for (const { metadata } of await echoPods(cluster, namespace)) {
    const ask = () => fetchInPod(cluster, namespace, metadata.name, `http://echo.${name}/`);
    expect(await eventually(`${metadata.name} reaches the new Service`, ask)).toContain('Hello from');
    expect(await cluster.kubectlOk(['logs', metadata.name, '-n', namespace])).toContain('listening');
  }
  await cluster.kubectlOk(['delete', 'namespace', name]);
}

it.each([0, 1, 2])('upgrades host %$ without a lost write, a failed request or a restarted pod', async (index) => {
  const host = cluster.host(index);
  await writer.progress(20);
  writer.takeLongestGapMs();
  const since = await readySince();
  await upgrade(host);
  for (const port of [10_248, 10_256]) {
    await eventually(`port ${port} is healthy`, () => host.run('busybox', 'wget', '-qO-', `127.0.0.1:${port}/healthz`));
  }
  await cluster.wherry(['addons', 'apply']);
  await eventually('every member answers', async () =>
    expect((await cluster.storeStatus()).members.map(({ error }) => error)).toEqual([undefined, undefined, undefined]),
  );
  await cluster.allReady();
  await writer.progress(20);
  process.stdout.write(`rolling-upgrade: ${host.place.name}, writes paused for ${writer.takeLongestGapMs()} ms\n`);
  await expectNewWorkRuns(`after-${host.place.name}`);
  expect(await identities()).toEqual(before);
  expect.soft(await readySince()).toEqual(since);
  expect(loads.flatMap(({ failures }) => failures)).toEqual([]);
});

it('ends with every acknowledged write, and members that hold the same data', async () => {
  await writer.stop();
  expect(await writer.lost()).toEqual([]);
  const hashes = [...(await cluster.store(['hashkv'])).matchAll(/^https:\S+ +(\d+) /gm)].map(([, hash]) => hash);
  expect([hashes.length, new Set(hashes).size]).toEqual([3, 1]);
  // The new kubelets stop the containers that the old ones made.
  await cluster.kubectlOk(['set', 'image', 'deployment/echo', '-n', namespace, 'echo=wherry/echo:2']);
  await rolledOut(cluster, namespace);
  await eventually('the old pods are gone', async () =>
    expect((await client.list(resources.pods, { namespace })).items).toHaveLength(3),
  );
  expect(loads.map(({ failures, versions }) => [failures, [...versions]])).toEqual(Array(3).fill([[], ['1', '2']]));
});
