import { readFileSync } from 'node:fs';
import { isConditionTrue, milliValue, resources } from '@wherry/api';
import { readBody } from '@wherry/client';
import { beforeAll, expect, it } from 'vitest';
import { SimulatedCluster } from '../cluster/cluster.ts';

const namespace = 'default';
let cluster: SimulatedCluster;

const create = (resource, object) => cluster.run(cluster.client.create(resource, object, { namespace }));
const podOf = (name) => cluster.run(cluster.client.get(resources.pods, name, { namespace }));
const stateOf = async (name) => (await podOf(name)).status.containerStatuses[0];
const runsOf = (name) => cluster.nodes.runs.filter(({ identity }) => identity === `default/${name}/c`);
const textOf = async (path) => String(await cluster.run(cluster.client.raw({ method: 'GET', path }).then(readBody)));
const logOf = (name, query = '') => textOf(`/api/v1/namespaces/default/pods/${name}/log${query}`);
const get = (url, from?) =>
  cluster.run(cluster.nodes.request({ url, from: from && `default/${from}` })).then(
    ({ status, body }) => `${status} ${body}`,
    ({ code }) => code,
  );
const remove = (name) => cluster.run(cluster.client.delete(resources.pods, name, { namespace }));

async function run(name, nodeName, container = {}, spec = {}, metadata = {}) {
  const containers = [{ name: 'c', image: 'wherry/echo:1', ...container }];
  await create(resources.pods, {
    metadata: { name, labels: { name }, ...metadata },
    spec: { nodeName, containers, ...spec },
  });
  // The volumes and the runtime take up to a second, and the PLEG's next list another.
  await cluster.advance(2_500);
  return (await podOf(name)).status.podIP;
}

async function expose(name, spec = {}) {
  const ports = [{ port: 80, targetPort: 8080 }];
  const service = await create(resources.services, {
    metadata: { name },
    spec: { type: 'NodePort', selector: { name }, ports, ...spec },
  });
  await cluster.advance(1_500);
  return { clusterIp: service.spec.clusterIP, nodePort: service.spec.ports[0].nodePort };
}

beforeAll(async () => {
  cluster = new SimulatedCluster({ seed: 1, nextTurn: setImmediate, nodes: 2, hollowNodes: 1 });
  cluster.world.onCrash = (daemon, cause) => cluster.world.timeline.fail(new Error(`${daemon} crashed`, { cause }));
  await cluster.run(cluster.up());
  await run('caller', 'node-1');
}, 60_000);

it('has Ready nodes when it is up, with the names and labels of a real cluster', async () => {
  const { items } = await cluster.run(cluster.client.list(resources.nodes));
  expect(
    items.map(({ metadata, status }) => [
      metadata.name,
      metadata.labels.type,
      isConditionTrue(status.conditions, 'Ready'),
    ]),
  ).toEqual([
    ['hollow-node-1', 'hollow', true],
    ['node-1', undefined, true],
    ['node-2', undefined, true],
  ]);
});

it('has the limits of the programs in examples/', () => {
  const limits = (path) =>
    readFileSync(new URL(path, import.meta.url), 'utf8')
      .replaceAll(/(?<=\d)_/g, '')
      .match(/^const [A-Z_]+ = \d+;/gm);
  const originals = ['echo/server', 'client/client', 'webhook/webhook'].flatMap((name) =>
    limits(`../../../../examples/${name}.mjs`),
  );
  expect(limits('../containers/samples.ts')).toEqual(originals);
});

it('reaches a pod by name, cluster IP, node port and host port, and shows its log', async () => {
  const env = [{ name: 'NODE_NAME', valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } } }];
  const ip = await run('web', 'node-2', {
    image: 'wherry/echo:2',
    env,
    ports: [{ containerPort: 8080, hostPort: 81 }],
  });
  const { clusterIp, nodePort } = await expose('web');
  const hello = `200 Hello from web (${ip}) on node-2, version 2\n`;
  for (const host of ['web', 'web.default', 'web.default.svc.cluster.local.', clusterIp]) {
    expect(await get(`http://${host}`, 'caller'), host).toBe(hello);
  }
  for (const address of [`10.1.0.1:${nodePort}`, '10.1.0.2:81']) {
    expect(await get(`http://${address}`), address).toBe(hello);
  }
  expect(await get('http://web:81', 'caller')).toBe('ECONNREFUSED');
  expect(await get('http://nobody.default.svc.cluster.local.', 'caller')).toBe('ENOTFOUND');
  expect(await logOf('web')).toBe('{"msg":"listening","port":8080,"version":"2"}\n');
});

it('keeps the rules of a dead proxy, and loses names with DNS', async () => {
  await run('old', 'node-2');
  const { clusterIp } = await expose('old');
  for (const daemon of ['dns', 'proxy-node-1']) {
    cluster.process(daemon).kill();
  }
  expect(await get('http://old', 'caller')).toBe('EAI_AGAIN');
  expect(await get(`http://${clusterIp}`, 'caller')).toMatch('Hello from old');
  await remove('old');
  await cluster.advance(10_000);
  expect(await get(`http://${clusterIp}`, 'caller')).toBe('EHOSTUNREACH');
  await cluster.run(cluster.up());
  expect(await get('http://old', 'caller')).toBe('ECONNREFUSED');
});

it('stops wherry/echo five seconds after SIGTERM, and kills what ignores the signal', async () => {
  const ip = await run('leaver', 'node-1');
  await run('sleeper', 'node-1', { command: ['sleep', '1h'] }, { terminationGracePeriodSeconds: 8 });
  // A worker that has just synced its pod would first wait for the PLEG's next list.
  await cluster.advance(2_000);
  const deletedMs = cluster.world.clock.now();
  for (const name of ['leaver', 'sleeper']) {
    await remove(name);
  }
  await cluster.advance(1_000);
  expect(await get(`http://${ip}:8080/healthz`)).toBe('503 leaving\n');
  expect(await logOf('leaver', '?follow=true&tailLines=1')).toBe('{"msg":"leaving","signal":"SIGTERM"}\n');
  await cluster.advance(5_000);
  const seconds = (name) => Math.round((runsOf(name)[0].endedMs - deletedMs) / 1_000);
  expect([seconds('leaver'), seconds('sleeper')]).toEqual([5, 8]);
});

it('probes the program, and reports why containers do not run', async () => {
  const readinessProbe = { httpGet: { path: '/healthz', port: 8080 }, periodSeconds: 1 };
  const ip = await run('deaf', 'node-1', { readinessProbe, env: [{ name: 'PORT', value: '9' }] });
  await run('typo', 'node-1', { command: ['/there/is/none'] }, { restartPolicy: 'Never' });
  await run('untagged', 'node-1', { image: 'wherry/echo:none' });
  await run('other', 'node-1', { image: 'redis:7', readinessProbe });
  await run(
    'unmounted',
    'node-1',
    { volumeMounts: [{ name: 'v', mountPath: '/v' }] },
    { volumes: [{ name: 'v', configMap: { name: 'none' } }] },
  );
  const annotations = { 'hollow.wherry.io/usage-memory': '2Gi' };
  await run(
    'greedy',
    'node-1',
    { resources: { limits: { memory: '1Gi' } } },
    { restartPolicy: 'Never' },
    { annotations },
  );
  const { items } = await cluster.run(cluster.client.list(resources.events, { namespace }));
  expect(items.map(({ message }) => message)).toEqual(
    expect.arrayContaining([
      `Readiness probe failed: Get "http://${ip}:8080/healthz": dial tcp ${ip}:8080: connect: connection refused`,
      'MountVolume.SetUp failed for volume "v" : configmap "none" not found',
    ]),
  );
  expect((await stateOf('typo')).state.terminated).toMatchObject({ reason: 'StartError', exitCode: 128 });
  expect((await stateOf('greedy')).state.terminated).toMatchObject({ reason: 'OOMKilled', exitCode: 137 });
  expect((await stateOf('untagged')).state.waiting.reason).toMatch(/ErrImagePull|ImagePullBackOff/);
  expect((await stateOf('other')).ready).toBe(true);
});

it('passes requests through wherry/client, which fails while the pod behind it is paused or unplugged', async () => {
  await run('back', 'node-2');
  await expose('back');
  const ip = await run('front', 'node-1', { image: 'wherry/client:1', args: ['http://back'] });
  for (const kind of ['pause', 'disconnect-node']) {
    await cluster.faults.begin({ kind, targets: ['pods/default/back'], forMs: 2_500 });
    expect(await get(`http://${ip}:8080`), kind).toMatch('502 The operation was aborted');
    await cluster.advance(1_000);
    expect(await get(`http://${ip}:8080`), kind).toMatch('200 Hello from back');
  }
  expect(await logOf('front')).toMatch(/{"msg":"requests","outcomes":{.*"ABORT_ERR":1}}/);
});

it('binds a claim, and serves the usage of pods through the API server', async () => {
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  await create(resources.persistentvolumeclaims, { metadata: { name: 'data' }, spec: claim });
  const spec = {
    nodeSelector: { type: 'hollow' },
    volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'data' } }],
  };
  await run('busy', undefined, {}, spec, { annotations: { 'hollow.wherry.io/usage-cpu': '300m' } });
  await cluster.advance(31_000);
  const bound = await cluster.run(cluster.client.get(resources.persistentvolumeclaims, 'data', { namespace }));
  expect(bound.status.phase).toBe('Bound');
  const { containers } = JSON.parse(await textOf('/apis/metrics.k8s.io/v1beta1/namespaces/default/pods/busy'));
  expect(milliValue(containers[0].usage.cpu)).toBe(300);
});

it('keeps containers while their kubelet is dead or paused, and loses them with the power', async () => {
  const ip = await run('stayer', 'node-2');
  const kubelet = cluster.process('kubelet-node-2');
  kubelet.kill();
  await cluster.advance(1_000);
  expect(await get(`http://${ip}:8080`)).toMatch('Hello from stayer');
  kubelet.start();
  await cluster.advance(2_000);
  expect(runsOf('stayer')).toMatchObject([{ endedMs: undefined }]);

  // The containers die, and a paused kubelet must not react.
  kubelet.pause();
  const lines = kubelet.log.count;
  cluster.nodes.powerOff('node-2');
  cluster.world.network.setReachable('node-2', false);
  expect(await get(`http://${ip}:8080`, 'caller')).toBe('ABORT_ERR');
  expect(kubelet.log.count).toBe(lines);
  for (const daemon of ['kubelet-node-2', 'proxy-node-2']) {
    cluster.process(daemon).kill();
  }
  cluster.world.network.setReachable('node-2', true);
  cluster.nodes.powerOn('node-2');
  await cluster.run(cluster.up());
  await cluster.advance(3_000);
  expect(await stateOf('stayer')).toMatchObject({
    ready: true,
    restartCount: 1,
    lastState: { terminated: { exitCode: 137 } },
  });
  expect(runsOf('stayer')).toMatchObject([{ endedMs: expect.any(Number) }, { endedMs: undefined }]);
});
