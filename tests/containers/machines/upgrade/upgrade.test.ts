// The steps of docs/operate/kubeadm-upgrade.md. For most of the time both implementations serve the cluster.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { resources } from '@wherry/api';
import { createClient, loadKubeconfig } from '@wherry/client';
import { systemClock } from '@wherry/daemon';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { WatchHistory } from '../../../../packages/lab/src/checks/watch-history.ts';
import { AcknowledgedWriter } from '../../../harness/acknowledged-writer.ts';
import { eventually } from '../../../harness/eventually.ts';
import { Load } from '../../docker/load.ts';
import { FIRST, SLOW, TestMachines } from '../test-machines.ts';
import { Allocations, NAMESPACE } from './allocations.ts';

const controlPlanes = [FIRST, 'control-plane-2', 'control-plane-3'];
const nodes = [...controlPlanes, 'node-1'];
const cluster = new TestMachines('machines-upgrade');
let [clients, writers, watches, loads] = [[], [], [], []];
let [allocations, before, target] = [];

const list = async (resource, labelSelector?) =>
  (await clients[0].list(resource, { namespace: 'default', labelSelector })).items;

/** A rollout would add a revision, and a restart would change a container. */
async function workloads() {
  const agents = await list(resources.pods, 'app=agent');
  const revisions = [...(await list(resources.replicasets)), ...(await list(resources.controllerrevisions))];
  const owners = [resources.deployments, resources.statefulsets, resources.daemonsets];
  return {
    revisions: revisions.map(({ metadata }) => metadata.name),
    specs: (await Promise.all(owners.map((resource) => list(resource)))).flat().map(({ spec }) => spec),
    agents: agents.map(({ metadata, status }) => ({
      uid: metadata.uid,
      podIP: status.podIP,
      containers: [...status.initContainerStatuses, ...status.containerStatuses].map(
        ({ containerID, restartCount, imageID }) => ({ containerID, restartCount, imageID }),
      ),
    })),
  };
}

async function rolledOut() {
  for (const workload of ['daemonset/agent', 'deployment/web', 'statefulset/db']) {
    await cluster.wherry(`rollout status ${workload} --timeout 5m`);
  }
}

/** Such as `kubelet: wherry 1.37.0`. */
async function programsOn(node: string) {
  const { daemons } = await cluster.status();
  return daemons
    .filter((daemon) => daemon.node === node && daemon.program.startsWith('kube'))
    .map(({ program, implementation, version }) => `${program}: ${implementation} ${version}`);
}

beforeAll(async () => {
  await cluster.create('--upgradable --control-planes 3 --nodes 1');
  target = (await cluster.on(FIRST, 'cat /usr/local/lib/wherry-programs/next-version')).trim();
  await cluster.wherry(['apply', '-f', join(import.meta.dirname, 'workloads.yaml')]);
  await cluster.wherry(`create namespace ${NAMESPACE}`);
  await rolledOut();

  const { machines } = await cluster.status();
  const addressOf = (node) => machines.find(({ name }) => name === node).address;
  const { connection } = loadKubeconfig(readFileSync(cluster.kubeconfig, 'utf8'), () => '');
  clients = controlPlanes.map((node) => createClient({ ...connection, server: `https://${addressOf(node)}:6443` }));
  before = await workloads();
  expect(before.agents).toHaveLength(nodes.length);
  expect(await programsOn('node-1')).toEqual(['kubelet: official 1.36.4', 'kube-proxy: official 1.36.4']);

  const scope = { namespace: 'default', labelSelector: '', eventsPerWatch: 50 };
  watches = clients.map(
    (client, index) => new WatchHistory(controlPlanes[index], client, resources.configmaps, systemClock, true, scope),
  );
  for (const watch of watches) {
    await watch.start();
  }
  writers = clients.map((client, index) => new AcknowledgedWriter(client, controlPlanes[index], 1, 500));
  allocations = new Allocations(clients);
  const urls = nodes.map((node) => `http://${addressOf(node)}:30080/`);
  for (const url of urls) {
    await eventually(`${url} answers`, async () => (await fetch(url)).text(), SLOW);
  }
  loads = urls.map((url) => new Load(url, 1, 60_000, 500));
});

const stopAll = () => Promise.all([...writers, ...watches, ...loads, allocations].map((each) => each?.stop()));

afterAll(async () => {
  await stopAll();
  await Promise.all(clients.map((client) => client.close()));
  await cluster.remove();
});

/** Only the machine's own repository is asked, since tests use no outside one. */
const USE_NEXT_REPOSITORY = `
sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list
apt-get update -o Dir::Etc::SourceList=sources.list.d/kubernetes.list -o Dir::Etc::SourceParts=-`;

const install = (name: string) => `apt-mark unhold ${name}; apt-get install -y ${name}; apt-mark hold ${name}`;

async function expectServed() {
  await cluster.healthy();
  for (const writer of writers) {
    await writer.progress(3);
  }
  await rolledOut();
  expect(await workloads()).toEqual(before);
  expect(loads.flatMap(({ failures }) => failures)).toEqual([]);
}

test('the first control plane is upgraded, and each kind of server refuses what the other has given out', async () => {
  await cluster.on(FIRST, `${USE_NEXT_REPOSITORY}; ${install('kubeadm')}`);
  // kubeadm gives its Job with this pod 15 s, which a busy host can miss. So the pod is run here, without that limit.
  const image = /\S+\/pause:\S+/.exec(
    await cluster.on(FIRST, 'kubeadm config images list --config /etc/kubernetes/kubeadm.yaml'),
  )[0];
  await cluster.wherry(`run health-check --image ${image} --restart Never -- -v`);
  await cluster.wherry('wait pod/health-check --for jsonpath={.status.phase}=Succeeded --timeout 5m');
  await cluster.wherry('delete pod health-check');
  const upgrade = (words) =>
    cluster.on(FIRST, `kubeadm upgrade ${words} --ignore-preflight-errors CreateJob,SystemVerification`);
  expect(await upgrade(`plan ${target}`)).toContain(`kubeadm upgrade apply ${target}`);
  expect(await upgrade(`apply ${target} --yes ${target.includes('-rc') ? '--force' : ''}`)).toContain('SUCCESS!');
  await expectServed();
  expect(await programsOn(FIRST)).toEqual([
    'kubelet: official 1.36.4',
    'kube-proxy: official 1.36.4',
    'kube-apiserver: wherry 1.37.0',
    'kube-scheduler: wherry 1.37.0',
    'kube-controller-manager: wherry 1.37.0',
  ]);
  const mixed = expect.arrayContaining(['v1.36.4 v1.37.0', 'v1.37.0 v1.36.4']);
  await eventually('both have refused', async () => expect([...allocations.refusals]).toEqual(mixed), SLOW);
});

test.each(nodes.slice(1))('kubeadm upgrade node on %s', async (node) => {
  await cluster.on(node, `${USE_NEXT_REPOSITORY}; ${install('kubeadm')}; kubeadm upgrade node`);
  await expectServed();
});

test.each(nodes)('%s is drained, gets the new kubelet, and keeps the pods that stayed', async (node) => {
  await cluster.wherry(`drain ${node} --ignore-daemonsets --timeout 5m`);
  await cluster.on(node, `${install('kubelet')}; systemctl daemon-reload; systemctl restart kubelet`);
  await cluster.wherry(`wait node/${node} --for jsonpath={.status.nodeInfo.kubeletVersion}=v1.37.0 --timeout 5m`);
  await eventually(`${node} is uncordoned`, () => cluster.wherry(`uncordon ${node}`), SLOW);
  await expectServed();
});

test('nothing was lost or given out twice', async () => {
  await Promise.all([...writers, allocations].map((each) => each.stop()));
  const acknowledged = writers.flatMap((writer) => [...writer.acknowledged]);
  for (const writer of writers) {
    expect(await writer.lost()).toEqual([]);
  }
  for (const watch of watches) {
    await eventually(`the watch on ${watch.name} has every write`, async () => {
      const seen = new Set(watch.events.map(({ object }) => object.metadata.name));
      expect(acknowledged.filter((name) => !seen.has(name))).toEqual([]);
    });
    expect(watch.problems).toEqual([]);
  }

  const { items } = await clients[0].list(resources.services, { namespace: NAMESPACE });
  const stored = items.map(({ metadata: { name }, spec }) => ({
    name,
    clusterIP: spec.clusterIP,
    nodePort: spec.ports[0].nodePort,
  }));
  expect(stored).toEqual(expect.arrayContaining(allocations.granted));
  expect(new Set(stored.map(({ clusterIP }) => clusterIP)).size).toBe(stored.length);
  expect(new Set(stored.map(({ nodePort }) => nodePort)).size).toBe(stored.length);
  const requests = loads.reduce((sum, load) => sum + load.requests, 0);
  process.stdout.write(`upgrade: ${acknowledged.length} writes, ${stored.length} Services, ${requests} requests\n`);
});

test("only etcd is still upstream's, and the new kubelets manage the pods of the former ones", async () => {
  await stopAll();
  expect((await cluster.status()).official).toEqual(['etcd']);
  await cluster.wherry(['patch', 'secret', 'settings', '-p', '{"stringData":{"password":"after"}}']);
  const [{ metadata, spec }] = await list(resources.pods, 'app=agent');
  const inPod = () => cluster.wherry(`exec ${metadata.name} -c echo -- cat /scratch/runs /settings/password`);
  await eventually('the volume has the new value', async () => expect(await inPod()).toBe('prepared\nafter'), SLOW);
  expect(await cluster.wherry(`logs ${metadata.name} -c echo`)).toContain('listening');

  // A new container starts in the sandbox that the official kubelet made.
  await cluster.wherry(`set image pod/${metadata.name} echo=wherry/echo:2`);
  const url = `http://${before.agents[0].podIP}:8080/`;
  const ask = () => cluster.on(spec.nodeName, `curl -sf --max-time 5 ${url}`);
  await eventually('the new container answers', async () => expect(await ask()).toContain('version 2'), SLOW);
  await cluster.wherry('delete daemonset agent');
  await eventually(
    'its files are gone',
    () => cluster.on(spec.nodeName, `[ ! -e /var/lib/kubelet/pods/${metadata.uid} ]`),
    SLOW,
  );
});
