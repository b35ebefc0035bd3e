import { once } from 'node:events';
import { mkdirSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { Cluster } from '../../harness/cluster.ts';
import { ensureBusybox } from '../../harness/debian.ts';
import { eventually } from '../../harness/eventually.ts';
import { pathWith } from '../../harness/nft-versions.ts';
import { succeed } from '../../harness/run.ts';

const cluster = new Cluster({
  name: 'net-firewalls',
  nodes: 1,
  port: 17_611,
  expectedErrors: [
    'cannot program network policies',
    'cannot program service rules',
    'Failed to execute iptables-restore',
    'nftables sync failed',
  ],
});
const programs = join(cluster.home, 'programs');
let nodeIp = '';

const MANIFEST = `
apiVersion: v1
kind: Pod
metadata: { name: web, labels: { app: web } }
spec:
  terminationGracePeriodSeconds: 0
  automountServiceAccountToken: false
  containers:
    - name: web
      image: wherry/echo:1
      ports: [{ containerPort: 8080, hostPort: 8000 }]
---
apiVersion: v1
kind: Service
metadata: { name: site }
spec: { selector: { app: web }, ports: [{ port: 80, targetPort: 8080 }] }
`;

beforeAll(async () => {
  mkdirSync(cluster.home, { recursive: true });
  await cluster.down();
  await ensureBusybox();
});
afterAll(async () => {
  await cluster.down();
  rmSync(cluster.home, { recursive: true, force: true });
});

/** Gives the node a new network namespace, so that no rule from the previous case remains. */
async function upOn(machine) {
  await cluster.wherryOk(['down'], { timeoutMs: 120_000 });
  const environment = { PATH: pathWith(machine, programs) };
  await cluster.wherryOk(['up', '--nodes=1', '--port=17611', '--profile=fast'], { environment, timeoutMs: 240_000 });
  const { status } = await cluster.get(['node', 'node-1']);
  nodeIp = status.addresses.find(({ type }) => type === 'InternalIP').address;
  await eventually('the pod is accepted', () => cluster.kubectlOk(['apply', '-f', '-'], { input: MANIFEST }));
}

const get = (port, path) => fetch(`http://${nodeIp}:${port}${path}`, { signal: AbortSignal.timeout(2_000) });
const FETCH_ALL = `Promise.all(process.argv.slice(1).map(async (url) => (await fetch(url, { signal: AbortSignal.timeout(5000) })).text()))
  .then((texts) => console.log(JSON.stringify(texts)))`;
const fromPod = async (...urls) =>
  JSON.parse(await cluster.kubectlOk(['exec', 'web', '--', 'node', '-e', FETCH_ALL, ...urls]));

async function inNode(script) {
  const anchor = await succeed('docker', ['inspect', '--format={{.State.Pid}}', `wherry-${cluster.name}-node-1`]);
  await succeed('nsenter', [`--net=/proc/${anchor.trim()}/ns/net`, 'sh', '-ec', script]);
}

async function expectNetwork(timeoutMs) {
  // This machine's address on the nodes' bridge is outside the cluster.
  const gateway = nodeIp.replace(/\d+$/, '1');
  const outside = createServer(({ socket }, response) => response.end(socket.remoteAddress)).listen(0, gateway);
  onTestFinished(() => void outside.close());
  await once(outside, 'listening');
  const hello = expect.stringContaining('Hello from');
  const works = async () => {
    expect(await (await get(8000, '/')).text()).toEqual(hello);
    expect(await fromPod(`http://${gateway}:${outside.address().port}/`, 'http://site/')).toEqual([nodeIp, hello]);
  };
  await eventually('host port, masquerading and a Service by name', works, { timeoutMs });
}

it('serves with nft 1.0.9', async () => {
  await upOn('1.0.9');
  await expectNetwork(90_000);
  expect(await (await get(10_256, '/proxyMode')).text()).toBe('nftables');
});

it('serves with nft 1.0.2', async () => {
  await upOn('1.0.2');
  await expectNetwork(90_000);
  const health = await (await get(10_256, '/healthz')).json();
  expect(health).toMatchObject({ proxyMode: 'nftables', networkPolicy: { enforced: true } });
});

it('says why while rules cannot be programmed, and restores flushed rules and routes afterwards', async () => {
  const ready = async () =>
    (await cluster.get(['node', 'node-1'])).status.conditions.find(({ type }) => type === 'Ready');
  pathWith('refusing', programs);
  await inNode('nft flush ruleset');
  await eventually(
    'node and proxy tell why',
    async () => {
      const message = expect.stringMatching(/NetworkPluginNotReady .*nft refused: Operation not permitted/);
      expect(await ready()).toMatchObject({ status: 'False', reason: 'KubeletNotReady', message });
      const health = await get(10_256, '/healthz');
      expect([health.status, (await health.json()).reason]).toEqual([503, expect.stringContaining('not permitted')]);
    },
    { timeoutMs: 30_000 },
  );
  await inNode('ip route flush root 10.0.0.0/8');
  pathWith('1.0.2', programs);
  await expectNetwork(30_000);
  expect(await ready()).toMatchObject({ status: 'True' });
  await eventually('the proxy is healthy', async () => expect((await get(10_256, '/healthz')).status).toBe(200));
  await inNode('nft list table ip wherry-policy');
});

it('serves without nft, also after a flush', async () => {
  await upOn('no-nft');
  await expectNetwork(90_000);
  expect(await (await get(10_256, '/healthz')).json()).toMatchObject({
    proxyMode: 'iptables',
    networkPolicy: { enforced: false, reason: 'nft is not installed' },
  });
  await inNode('iptables -t nat -F; iptables -F');
  await expectNetwork(30_000);
});
