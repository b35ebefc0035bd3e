// "Several API servers" of docs/operate/three-hosts.md, with Debian's HAProxy.
import { once } from 'node:events';
import { get } from 'node:https';
import { setTimeout as sleep } from 'node:timers/promises';
import { resources } from '@wherry/api';
import { readConnection } from '@wherry/client';
import { afterAll, afterEach, beforeAll, expect, it, onTestFinished } from 'vitest';
import { AcknowledgedWriter, clientOf } from '../../harness/acknowledged-writer.ts';
import { eventually } from '../../harness/eventually.ts';
import { deployEcho, echoPods, fetchInPod, rolledOut } from '../docker/echo-app.ts';
import { Load } from '../docker/load.ts';
import { serversDown } from './haproxy.ts';
import { defaultTimings, HostsCluster } from './hosts-cluster.ts';
import { setCable } from './lan.ts';

const namespace = 'hosts';
const cluster = new HostsCluster({ flags: defaultTimings, isBalanced: true });

const markedDown = (...names) =>
  eventually(`HAProxy has marked down: ${names}`, () => expect(serversDown(cluster.balancer)).toEqual(names));

/** Waits until the Service `kubernetes`, by which pods reach the API, has these hosts. */
const podsAreSentTo = (hosts) =>
  eventually('the endpoints of the API servers', async () => {
    const { endpoints } = await cluster.withClient((client) =>
      client.get(resources.endpointslices, 'kubernetes', { namespace: 'default' }),
    );
    expect(endpoints.flatMap(({ addresses }) => addresses)).toEqual(hosts.map(({ place }) => place.address));
  });

function startWriter(prefix) {
  const client = clientOf(cluster.kubeconfig);
  const writer = new AcknowledgedWriter(client, prefix, 1, 20);
  onTestFinished(() => Promise.all([writer.stop(), client.close()]));
  return writer;
}

beforeAll(async () => {
  await cluster.build();
  await cluster.start();
  await cluster.allReady();
  await deployEcho(cluster, { namespace, replicas: 3, nodePort: 30_080 });
  await markedDown();
});
afterEach(({ task }) => {
  if (task.result?.state === 'fail') {
    console.error(cluster.logTails(), cluster.balancer.logTails(10));
  }
});
afterAll(() => {
  for (const host of cluster.hosts) {
    host.reportLogs();
  }
  return cluster.remove();
});

it('tells hosts to join through the balancer', async () => {
  const command = await cluster.wherry(['token', 'create', '--print-join-command']);
  expect(command).toContain(`wherry join ${cluster.balancer.place.address}:6443`);
  await podsAreSentTo(cluster.hosts);
});

it('serves writes, a rollout, exec and logs while each API server in turn is killed', async () => {
  const load = new Load(`http://${cluster.first.place.address}:30080/`, 1, 30_000, 50);
  onTestFinished(() => load.stop());
  const writer = startWriter('killed');
  for (const host of cluster.hosts) {
    await writer.progress(20);
    writer.takeLongestGapMs();
    await host.stop('apiserver', 'SIGKILL');
    await writer.progress(20);
    process.stdout.write(`haproxy: ${host.place.name} killed, writes paused for ${writer.takeLongestGapMs()} ms\n`);
    await markedDown(host.place.name);
    if (host === cluster.first) {
      await cluster.kubectlOk(['set', 'image', 'deployment/echo', '-n', namespace, 'echo=wherry/echo:2']);
      await rolledOut(cluster, namespace);
      await podsAreSentTo(cluster.hosts.slice(1));
    }
    // The joined kubelet's serving certificate waits for approval, because its host has an API server.
    const pods = await echoPods(cluster, namespace);
    const { name } = pods.find(({ spec }) => spec.nodeName !== cluster.joining.place.name).metadata;
    expect(await fetchInPod(cluster, namespace, name, 'http://echo/', 30_000)).toContain('version 2');
    expect(await cluster.kubectlOk(['logs', name, '-n', namespace])).toContain('listening');
    await cluster.startDaemon(host, 'apiserver');
    await markedDown();
  }
  await Promise.all([writer.stop(), load.stop()]);
  expect(await writer.lost()).toEqual([]);
  // Only a write that was under way when its server died fails.
  expect(writer.failures.length, writer.failures.join('\n')).toBeLessThanOrEqual(cluster.hosts.length);
  expect([load.failures, [...load.versions]]).toEqual([[], ['1', '2']]);
  await podsAreSentTo(cluster.hosts);
});

it('keeps a watch that is silent for longer than Debian’s 50 s', async () => {
  const { server, ca, cert, key } = readConnection(cluster.kubeconfig);
  const request = get(`${server}/api/v1/namespaces/${namespace}/secrets?watch=true`, { ca, cert, key, agent: false });
  onTestFinished(() => void request.destroy());
  const [response] = await once(request, 'response');
  const [[event]] = await Promise.all([
    once(response, 'data'),
    sleep(55_000).then(() => cluster.kubectlOk(['create', 'secret', 'generic', 'late', '-n', namespace])),
  ]);
  expect(JSON.parse(event)).toMatchObject({ type: 'ADDED', object: { metadata: { name: 'late' } } });
});

it('closes the connections to a host that has gone silent, so that their clients move', async () => {
  const { place } = cluster.first;
  const established = () => cluster.balancer.run('ss', '-Htn', 'state', 'established', 'dst', `${place.address}:6443`);
  const writer = startWriter('cut');
  await writer.progress(20);
  expect(await established()).not.toBe('');
  await setCable(place, 'down');
  await markedDown(place.name);
  await eventually('no connection is left', async () => expect(await established()).toBe(''), { timeoutMs: 5_000 });
  await writer.progress(20);
  process.stdout.write(`haproxy: cable of ${place.name} cut, writes paused for ${writer.takeLongestGapMs()} ms\n`);
  // The standby scheduler and controller-manager take over.
  await cluster.kubectlOk(['cordon', place.name]);
  await deployEcho(cluster, { namespace: 'later', replicas: 1 });
  await setCable(place, 'up');
  await markedDown();
  await writer.stop();
  expect(await writer.lost()).toEqual([]);
});
