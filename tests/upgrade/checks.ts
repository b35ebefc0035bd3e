// What must hold for the fixture of each release.
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { FORMAT_VERSION_MAX } from '../../packages/clusters/src/state/format-version.ts';
import { bootstrapPolicy } from '../../packages/kinds/src/index.ts';
import { eventually } from '../harness/eventually.ts';
import { backup, cluster, startAsReleased, unpack, up } from './release.ts';
import { storedObjects } from './stored-objects.ts';

/** The objects of the open fixture, and the records of its daemons. */
export let released = {};
export let records = new Map();

export const wherry = (...args) => cluster.wherryOk(args);

export async function open(fixture) {
  const unpacked = await unpack(fixture);
  released = unpacked.objects;
  records = unpacked.records;
}

/** The store and the API server alone: no controller changes an object before it is compared. */
export async function startServers() {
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

/** A starting API server adds the rights and subjects of Kubernetes 1.37 to these default roles and to this binding. */
const extendedRoles = [
  'system:controller:node-controller',
  'system:controller:pvc-protection-controller',
  'system:controller:resource-claim-controller',
  'system:kube-scheduler',
  'system:monitoring',
  'system:node',
].map((name) => `clusterroles.rbac.authorization.k8s.io//${name}`);
const extendedBinding =
  'rolebindings.rbac.authorization.k8s.io/kube-system/system::leader-locking-kube-controller-manager';

const rightsOf = (rules) =>
  rules.flatMap(({ apiGroups = [''], resources = [], nonResourceURLs = [], resourceNames = ['*'], verbs }) =>
    [...apiGroups.flatMap((group) => resources.map((resource) => `${group} ${resource}`)), ...nonResourceURLs].flatMap(
      (target) => resourceNames.flatMap((name) => verbs.map((verb) => `${target} ${name} ${verb}`)),
    ),
  );

function expectDefaultRightsAdded(role, before) {
  const { rules } = bootstrapPolicy.clusterRoles.find(({ metadata }) => metadata.name === before.metadata.name);
  expect(atRest({ ...role, rules: role.rules.slice(0, before.rules.length) })).toEqual(atRest(before));
  expect(new Set(rightsOf(role.rules))).toEqual(new Set(rightsOf([...before.rules, ...rules])));
}

function expectSubjectAdded(binding, before) {
  const added = { kind: 'ServiceAccount', name: 'leader-election-controller', namespace: 'kube-system' };
  expect(atRest(binding)).toEqual(atRest({ ...before, subjects: [...before.subjects, added] }));
}

/** As upstream's, an API server deletes the APIServices that it has registered for versions which it does not serve. */
const retiredVersions = [
  'v1alpha1.certificates',
  'v1alpha1.storage',
  'v1alpha1.storagemigration',
  'v1beta1.networking',
  'v1beta1.storage',
].map((version) => `apiservices.apiregistration.k8s.io//${version}.k8s.io`);

/** As upstream's, an API server deletes its own when it stops, and that of another one an hour after its last renewal. */
const isIdentityLease = ([key, { metadata }]) =>
  key.startsWith('leases.') && metadata.labels?.['apiserver.kubernetes.io/identity'] !== undefined;

/** Checks that each object that the release stored exists, and that `view` of it is unchanged. */
export async function expectReleasedObjects(view = (object, _key) => object, stored = Object.entries(released)) {
  const expected = stored.filter((entry) => !isIdentityLease(entry) && !retiredVersions.includes(entry[0]));
  const found = await cluster.withClient(storedObjects);
  expect(expected.length).toBeGreaterThan(400);
  expect(expected.map(([key]) => key).filter((key) => !(key in found))).toEqual([]);
  for (const [key, object] of expected) {
    if (ofApiServer.test(key)) {
      expect(found[key].metadata.uid, key).toBe(object.metadata.uid);
    } else if (key === metricsApi) {
      expect(withoutPort(found[key])).toEqual(withoutPort(object));
    } else if (leaderLocking.test(key) && !hasLeaseRights(object)) {
      expectLeaseRightsAdded(found[key], object);
    } else if (extendedRoles.includes(key)) {
      expectDefaultRightsAdded(found[key], object);
    } else if (key === extendedBinding) {
      expectSubjectAdded(found[key], object);
    } else {
      expect.soft(view(found[key], key), key).toEqual(view(object, key));
    }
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

export async function expectReleasedObjectsAfterUp() {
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

export function checkKilledCluster({ fixture, formatVersion, isEncrypted }) {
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
    // Up to format 3, every version was served.
    const servesBeta = (await wherry('api-versions')).includes('admissionregistration.k8s.io/v1beta1');
    expect(servesBeta).toBe((formatVersion ?? 1) <= 3);
  });

  it('is restored from its backup, with every object as it was', async () => {
    await wherry('delete', '-n', 'shop', 'secret/password', 'widget/odd');
    await wherry('down');
    await wherry('store', 'snapshot', 'restore', backup);
    await startServers();
    await expectReleasedObjects();
  });
}

export async function expectLinkPlayed(release) {
  const fragment = readFileSync(join(import.meta.dirname, 'release', `${release}.link`), 'utf8').trim();
  const terminal = await wherry('playground', '--replay', `#${fragment}`);
  expect(terminal).toContain('$ wherry daemon kill store-1\nstore-1 killed\n');
  expect(terminal).toContain('$ kubectl get configmap greeting -o yaml\napiVersion: v1\ndata:\n  text: grüß dich\n');
}
