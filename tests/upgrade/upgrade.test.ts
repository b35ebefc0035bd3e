import { existsSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { resources } from '@wherry/api';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { stateOf } from '../../packages/cli/src/host/process-identity.ts';
import { FORMAT_VERSION_MAX } from '../../packages/cli/src/state/format-version.ts';
import { eventually } from '../harness/eventually.ts';
import { backup, cluster, remove, startAsReleased, unpack, up } from './release.ts';
import { getJson, storedObjects } from './stored-objects.ts';

const commit = '2d6f076';
let released = {};
let records = new Map();

afterAll(remove);

const wherry = (...args) => cluster.wherryOk(args);

async function open(fixture) {
  const unpacked = await unpack(fixture);
  released = unpacked.objects;
  records = unpacked.records;
}

/** The store and the API server alone: no controller changes an object before it is compared. */
async function startServers() {
  const started = [await startAsReleased(records.get('store-1')), await startAsReleased(records.get('apiserver-1'))];
  await cluster.withClient((client) =>
    eventually('the API server', () => client.raw({ method: 'GET', path: '/readyz' })),
  );
  return started;
}

/** The API server writes its own address and port into these when it starts. */
const ofApiServer = /^(services|endpoints|endpointslices\.discovery\.k8s\.io)\/default\/kubernetes$/;

/** The API server writes into it whether the metrics-server answers, and `up` that server's port, which is moved here. */
const metricsApi = 'apiservices.apiregistration.k8s.io//v1beta1.metrics.k8s.io';
const withoutPort = ({ metadata, spec }) => [metadata.uid, { ...spec, service: { ...spec.service, port: undefined } }];

/** A starting API server adds the rights to Leases to these default roles, which the releases before 0.3 lacked. */
const leaderLocking = /^roles\.rbac\.authorization\.k8s\.io\/kube-system\/system::leader-locking-/;
const leaseRights = ['leasecandidates', 'leases'].flatMap((resource) =>
  ['create', 'get', 'list', 'update', 'watch'].map((verb) => `coordination.k8s.io ${resource} ${verb}`),
);

const hasLeaseRights = ({ rules }) => rules.some(({ resources }) => resources.includes('leases'));

function expectLeaseRightsAdded(role, before) {
  expect(role.metadata.uid).toBe(before.metadata.uid);
  expect(role.rules.slice(0, before.rules.length)).toEqual(before.rules);
  const added = role.rules
    .slice(before.rules.length)
    .flatMap(({ apiGroups, resources, verbs }) => verbs.map((verb) => `${apiGroups} ${resources} ${verb}`));
  expect(added.sort()).toEqual(leaseRights);
}

/** Checks that each object that the release stored exists, and that `view` of it is unchanged. */
async function expectReleasedObjects(view = (object, _key) => object, expected = Object.entries(released)) {
  const found = await cluster.withClient(storedObjects);
  expect(expected.length).toBeGreaterThan(400);
  expect(expected.map(([key]) => key).filter((key) => !(key in found))).toEqual([]);
  for (const [key, object] of expected) {
    if (ofApiServer.test(key)) expect(found[key].metadata.uid, key).toBe(object.metadata.uid);
    else if (key === metricsApi) expect(withoutPort(found[key])).toEqual(withoutPort(object));
    else if (leaderLocking.test(key) && !hasLeaseRights(object)) expectLeaseRightsAdded(found[key], object);
    else expect.soft(view(found[key], key), key).toEqual(view(object, key));
  }
}

/** Without what running daemons update: statuses, leases, repeated events, and the addresses of pods in their slices. */
function atRest({ status: _, metadata: { resourceVersion: __, managedFields: ___, ...metadata }, ...rest }, key) {
  const isLive = /^(leases|events|endpoints|endpointslices)[./]|^configmaps\/kube-public\/cluster-info$/.test(key);
  return isLive ? metadata.uid : { metadata, ...rest };
}

const isVolume = (key) => key.startsWith('persistentvolumes/');

/** The folder is not where the release made it, so `up` creates each volume again with a path in this one. */
async function expectVolumesMoved() {
  const found = await cluster.withClient(storedObjects);
  const volumes = Object.entries(released).filter(([key]) => isVolume(key));
  expect(volumes).not.toEqual([]);
  for (const [key, volume] of volumes) {
    const { uid, creationTimestamp } = found[key].metadata;
    const local = { path: cluster.path(`data/local-path/${basename(volume.spec.local.path)}`) };
    const metadata = { ...volume.metadata, uid, creationTimestamp };
    expect(atRest(found[key], key)).toEqual(atRest({ ...volume, metadata, spec: { ...volume.spec, local } }, key));
    expect(found[key].status.phase).toBe(volume.status.phase);
  }
}

async function expectReleasedObjectsAfterUp() {
  await expectVolumesMoved();
  // --bind-address makes the metrics-server's Service an ExternalName, which has no IPAddress.
  const ofMetrics = ([key, { spec }]) =>
    key === 'services/kube-system/metrics-server' || spec?.parentRef?.name === 'metrics-server';
  // Its kubelet may already have finished the deletion.
  const isTerminatingPod = ([key, { metadata }]) => key.startsWith('pods/') && metadata.deletionTimestamp !== undefined;
  return expectReleasedObjects(
    atRest,
    Object.entries(released).filter((entry) => !ofMetrics(entry) && !isVolume(entry[0]) && !isTerminatingPod(entry)),
  );
}

describe(`the folder of a cluster that ${commit} runs`, () => {
  let processes = [];
  beforeAll(async () => {
    await open(commit);
    processes = await startServers();
  });

  it('has every object as it was, from a snapshot and the WAL after it', async () => {
    await expectReleasedObjects();
    expect(released['configmaps/shop/settings'].data.mode).toBe('only-in-the-wal');
  });

  it('needs "down" before "up", which keeps objects, flags and authorities', async () => {
    const authority = cluster.read('pki/ca.crt');
    const config = JSON.parse(cluster.read('cluster.json'));
    expect(config).not.toHaveProperty('formatVersion');

    await expect(wherry(...up)).rejects.toThrow('older than the previous release: run "wherry down" first');
    expect(JSON.parse(cluster.read('cluster.json'))).toEqual(config);
    expect(processes.map(stateOf)).toEqual(['running', 'running']);

    await wherry('down');
    expect(processes.map(stateOf)).toEqual(['gone', 'gone']);
    await wherry(...up);

    expect(cluster.read('pki/ca.crt')).toBe(authority);
    const { ingress: _, ...ports } = config.ports;
    expect(JSON.parse(cluster.read('cluster.json'))).toMatchObject({
      ...config,
      ports,
      formatVersion: FORMAT_VERSION_MAX,
    });
    await expectReleasedObjectsAfterUp();
  });

  it("accepts the release's service account token, with its rights", async () => {
    const token = Buffer.from(released['secrets/shop/reader-token'].data.token, 'base64').toString();
    const get = (name) => wherry('get', '-n', 'shop', name, '-o', 'name', '--token', token);
    expect(await get('configmap/settings')).toBe('configmap/settings\n');
    await expect(get('secret/password')).rejects.toThrow('"system:serviceaccount:shop:reader" cannot get');
  });

  it.each([
    ['/apis/example.com/v1', 'widgets', { kind: 'Widget', spec: { size: 101 } }, 'large', 'self.size <= 100'],
    ['/apis/example.com/v1', 'widgets', { kind: 'Widget', spec: {} }, 'forbidden', "Policy 'no-forbidden'"],
    [
      '/api/v1',
      'services',
      { kind: 'Service', spec: { type: 'NodePort', ports: [{ port: 80, nodePort: 30080 }] } },
      'second',
      'port is already allocated',
    ],
  ])('still refuses in %s/%s what the stored objects forbid (%#)', async (version, resource, object, name, refusal) => {
    const body = JSON.stringify({ apiVersion: version.replace(/^\/apis?\//, ''), metadata: { name }, ...object });
    const request = { method: 'POST', path: `${version}/namespaces/shop/${resource}`, body };
    await cluster.withClient((client) =>
      expect(client.raw({ ...request, headers: { 'content-type': 'application/json' } })).rejects.toThrow(refusal),
    );
  });

  it("goes on with the release's ReplicaSet", async () => {
    await wherry('scale', '-n', 'shop', 'deployment/web', '--replicas', '4');
    await wherry('rollout', 'status', '-n', 'shop', 'deployment/web');
    const { items } = await cluster.withClient((client) =>
      getJson(client, '/apis/apps/v1/namespaces/shop/replicasets'),
    );
    const before = Object.keys(released).filter((key) => key.startsWith('replicasets.apps/shop/'));
    expect(items.map(({ metadata }) => `replicasets.apps/shop/${metadata.name}`)).toEqual(before);
    expect(items.map(({ status }) => status.readyReplicas ?? 0).sort()).toEqual([0, 4]);
  });
});

describe.each([
  { fixture: commit, formatVersion: undefined, isEncrypted: false },
  { fixture: '52e32b72', formatVersion: 1, isEncrypted: false },
  { fixture: '52e32b72-encrypted', formatVersion: 2, isEncrypted: true },
  { fixture: 'a9a5644c', formatVersion: 1, isEncrypted: false },
  { fixture: 'a9a5644c-encrypted', formatVersion: 2, isEncrypted: true },
  { fixture: '6a494236', formatVersion: 1, isEncrypted: false },
  // Also with --failures upstream.
  { fixture: '6a494236-encrypted', formatVersion: 2, isEncrypted: true },
  { fixture: '2e5bc7a8', formatVersion: 1, isEncrypted: false },
  { fixture: '2e5bc7a8-encrypted', formatVersion: 2, isEncrypted: true },
  { fixture: '44011726-encrypted', formatVersion: 2, isEncrypted: true },
  { fixture: 'e2bffffb-encrypted', formatVersion: 2, isEncrypted: true },
  { fixture: 'cc358777', formatVersion: 3, isEncrypted: false },
])('what $fixture left when it was killed', ({ fixture, formatVersion, isEncrypted }) => {
  const storedVersion = () => JSON.parse(cluster.read('cluster.json')).formatVersion;
  beforeAll(async () => {
    await open(fixture);
  });

  it('has the format that it stands for', () => {
    expect(storedVersion()).toBe(formatVersion);
    expect(readFileSync(backup).includes('k8s:enc:secretbox:v1:')).toBe(isEncrypted);
  });

  it('is resumed by "up"', async () => {
    const { failures = 'mitigated' } = JSON.parse(cluster.read('cluster.json'));
    await wherry(...up);
    await expectReleasedObjectsAfterUp();
    expect(storedVersion()).toBe(FORMAT_VERSION_MAX);
    expect(JSON.parse(await wherry('status', '-o', 'json')).failures).toBe(failures);
    expect(await wherry('api-versions')).toContain('admissionregistration.k8s.io/v1beta1');
  });

  it('is restored from its backup, with every object as it was', async () => {
    await wherry('delete', '-n', 'shop', 'secret/password', 'widget/odd');
    await wherry('down');
    await wherry('store', 'snapshot', 'restore', backup);
    await startServers();
    await expectReleasedObjects();
  });
});

it('a cluster that cc358777 runs is taken over by "up", which restarts every daemon', async () => {
  await open('cc358777');
  const processes = await startServers();
  for (const name of [...records.keys()].filter((name) => !/^(store|apiserver)-/.test(name)))
    processes.push(await startAsReleased(records.get(name)));
  // Every daemon works with the release's flags.
  await eventually('the daemons', async () => {
    const daemons = await cluster.daemons();
    expect(daemons.filter(({ healthy }) => !healthy)).toEqual([]);
  });
  const { daemons } = JSON.parse(await wherry('status', '-o', 'json'));
  expect(daemons.map(({ pid }) => pid).sort()).toEqual(processes.map(({ pid }) => pid).sort());
  const authority = cluster.read('pki/ca.crt');

  await wherry(...up);

  expect(processes.map(stateOf)).toEqual([...records.keys()].map(() => 'gone'));
  expect(cluster.read('pki/ca.crt')).toBe(authority);
  await expectReleasedObjectsAfterUp();
});

describe('the store of 2e5bc7a8', () => {
  const guard = () => cluster.path('data', 'store-1', 'member', '.touch');
  beforeAll(async () => {
    await open('2e5bc7a8');
    expect(existsSync(guard())).toBe(false);
    await startServers();
  });

  it('is guarded against etcd after its next start', () => {
    expect(existsSync(guard())).toBe(true);
  });

  it("keeps the node port of its Service, and records it in upstream's byte order", async () => {
    const namespace = 'shop';
    const service = (nodePort) => ({
      metadata: { name: 'second' },
      spec: { type: 'NodePort', ports: [{ port: 80, nodePort }] },
    });
    const later = join(backup, '..', 'later.db');
    // 30080 is bit 80.
    const data = Buffer.from((2n ** 80n).toString(16).padStart(22, '0'), 'hex').toString('base64');
    await cluster.withClient(async (client) => {
      const create = (nodePort) => client.create(resources.services, service(nodePort), { namespace });
      await expect(create(30_080)).rejects.toThrow('port is already allocated');
      // In the other byte order, the release's record has this port.
      await create(32_680);
      await client.delete(resources.services, 'second', { namespace });
      await wherry('store', 'snapshot', 'save', later);
      expect(readFileSync(later).includes(`"range":"30000-32767","data":"${data}"`)).toBe(true);
      await expect(create(30_080)).rejects.toThrow('port is already allocated');
    });
  });
});

it.each(['a9a5644c', '6a494236', '2e5bc7a8', '44011726', 'e2bffffb', 'cc358777'])(
  'a playground link of %s is played with its commands and files',
  async (release) => {
    const fragment = readFileSync(join(import.meta.dirname, 'release', `${release}.link`), 'utf8').trim();
    const terminal = await wherry('playground', '--replay', `#${fragment}`);
    expect(terminal).toContain('$ wherry daemon kill store-1\nstore-1 killed\n');
    expect(terminal).toContain('$ kubectl get configmap greeting -o yaml\napiVersion: v1\ndata:\n  text: grüß dich\n');
  },
);

it('a playground link of cc358777 to a file that names no mode is still mitigated', async () => {
  const fragment = readFileSync(join(import.meta.dirname, 'release/cc358777.link'), 'utf8').trim();
  expect(await wherry('playground', '--replay', `#${fragment}`)).toContain('Failures: mitigated');
});
