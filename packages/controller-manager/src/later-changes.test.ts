// Changes to objects that have settled. The controller oracle's `changes-*` scenarios compare them with upstream.
import { resources } from '@wherry/api';
import { afterEach, describe, expect, it } from 'vitest';
import { deployment, job } from './testing/objects.ts';
import { claim, volume } from './testing/storage-objects.ts';
import { World } from './testing/world.ts';

let world: World;
afterEach(() => world.close());

const namespace = 'ns';
const within = (resource) => (resource.namespaced ? { namespace } : {});
const all = (resource) => world.api.list(resource);
/** Each write is followed by less time than any periodic sync takes. */
const settled = (write) => write.then(() => world.run(2_000));
const create = (resource, name, object = {}) =>
  settled(world.client.create(resource, { ...object, metadata: { ...object.metadata, name } }, within(resource)));
const patch = (resource, name, body, options = {}) =>
  settled(world.client.patch(resource, name, body, { ...within(resource), ...options }));
const remove = (resource, name) => settled(world.client.delete(resource, name, within(resource)));
/** The binder looks at the counterpart of a changed claim or volume only at its next resync. */
const resync = () => world.run(15_000, 1_000);
const firstName = (resource) => all(resource)[0].metadata.name;

const { pods, nodes, jobs, cronjobs, endpoints, endpointslices, controllerrevisions, volumeattachments } = resources;
const { persistentvolumes: volumes, persistentvolumeclaims: claims } = resources;
const labels = { app: 'web' };
const template = { metadata: { labels }, spec: { containers: [{ name: 'c' }] } };

describe('a bound claim', () => {
  const bind = async () => {
    world = new World('persistentvolume-binder-controller');
    await create(volumes, 'v', volume('v'));
    await create(claims, 'a', claim('a'));
  };
  const phases = () => [...all(volumes), ...all(claims)].map(({ status }) => status?.phase);

  it('keeps its volume when the claimRef is removed, though another claim waits', async () => {
    await bind();
    await create(claims, 'b', claim('b'));
    await patch(volumes, 'v', { spec: { claimRef: null } });
    await resync();
    expect(all(volumes)[0].spec.claimRef.name).toBe('a');
    expect(phases()).toEqual(['Bound', 'Bound', 'Pending']);
  });

  it('lets a deleted volume go when the claimRef is removed', async () => {
    await bind();
    await patch(volumes, 'v', { metadata: { finalizers: ['kubernetes.io/pv-protection'] } });
    await remove(volumes, 'v');
    await patch(volumes, 'v', { spec: { claimRef: null } });
    expect(phases()).toEqual(['Available', 'Bound']);
    await patch(volumes, 'v', { metadata: { finalizers: null } });
    expect(phases()).toEqual(['Lost']);
  });

  it('is lost when its volume is given to another claim', async () => {
    await bind();
    await patch(volumes, 'v', { spec: { claimRef: { name: 'b', uid: null } } });
    await resync();
    expect(phases()).toEqual(['Available', 'Lost']);
  });

  it("repairs a claimRef that has its uid but another claim's name", async () => {
    await bind();
    world.writesLeft = 20;
    await patch(volumes, 'v', { spec: { claimRef: { name: 'b' } } });
    await resync();
    expect(all(volumes)[0].spec.claimRef.name).toBe('a');
    expect(phases()).toEqual(['Bound', 'Bound']);
  });

  it('is bound again when its lost volume is restored', async () => {
    await bind();
    await remove(volumes, 'v');
    expect(phases()).toEqual(['Lost']);
    await create(volumes, 'v', volume('v'));
    await resync();
    expect(phases()).toEqual(['Bound', 'Bound']);
  });
});

describe('a volume that is reserved for a claim', () => {
  const reserve = async () => {
    world = new World('persistentvolume-binder-controller');
    await create(claims, 'a', claim('a', { resources: { requests: { storage: '2Gi' } } }));
    const claimRef = { namespace, name: 'a', uid: all(claims)[0].metadata.uid };
    await create(
      volumes,
      'small',
      volume('small', { claimRef }, { annotations: { 'pv.kubernetes.io/bound-by-controller': 'yes' } }),
    );
  };

  it('is released when that claim is deleted before it was bound', async () => {
    await reserve();
    await remove(claims, 'a');
    expect(all(volumes)[0].status.phase).toBe('Released');
  });

  it('is free again when that claim is bound to another', async () => {
    await reserve();
    await create(volumes, 'large', volume('large', { capacity: { storage: '2Gi' } }));
    // The first resync binds the claim, and the second frees the volume.
    await resync();
    await resync();
    expect(all(volumes).map(({ spec }) => spec.claimRef?.name)).toEqual([undefined, 'a']);
  });
});

describe('a volume is attached', () => {
  const managed = { metadata: { annotations: { 'volumes.kubernetes.io/controller-managed-attach-detach': 'true' } } };
  const createVolume = () => {
    const claimRef = { namespace, name: 'a', uid: all(claims)[0].metadata.uid };
    return create(volumes, 'v', volume('v', { claimRef, csi: { driver: 'd', volumeHandle: 'h' } }));
  };
  const start = async (node) => {
    world = new World('persistentvolume-attach-detach-controller');
    await create(nodes, 'n', node);
    await create(claims, 'a', { ...claim('a', { volumeName: 'v' }), status: { phase: 'Bound' } });
    const mounts = [{ name: 'v', persistentVolumeClaim: { claimName: 'a' } }];
    await create(pods, 'p', { spec: { ...template.spec, nodeName: 'n', volumes: mounts } });
  };

  it('when it is the last to reach the cache', async () => {
    await start(managed);
    await createVolume();
    expect(all(volumeattachments)).toHaveLength(1);
  });

  it('when its node is annotated later', async () => {
    await start({});
    await createVolume();
    await patch(nodes, 'n', managed);
    expect(all(volumeattachments)).toHaveLength(1);
  });

  it('when the CSIDriver that made it unnecessary is deleted', async () => {
    await start(managed);
    await create(resources.csidrivers, 'd', { spec: { attachRequired: false } });
    await createVolume();
    expect(all(volumeattachments)).toEqual([]);
    await remove(resources.csidrivers, 'd');
    expect(all(volumeattachments)).toHaveLength(1);
  });
});

describe.each([
  ['endpointslice-controller', { selector: labels }],
  ['endpointslice-mirroring-controller', {}],
])('%s', (controller, spec) => {
  it.each(['kubernetes.io/service-name', 'endpointslice.kubernetes.io/managed-by'])(
    'replaces a slice that has lost the label %s',
    async (label) => {
      world = new World(controller);
      await create(resources.services, 'web', { spec });
      await create(endpoints, 'web', { subsets: [{ addresses: [{ ip: '10.0.0.1' }] }] });
      await patch(endpointslices, firstName(endpointslices), { metadata: { labels: { [label]: null } } });
      expect(all(endpointslices).filter(({ metadata }) => label in metadata.labels)).toHaveLength(1);
    },
  );
});

it('a mirrored slice loses an annotation with its Endpoints', async () => {
  world = new World('endpointslice-mirroring-controller');
  await create(resources.services, 'web', { spec: {} });
  const metadata = { annotations: { note: 'a' } };
  await create(endpoints, 'web', { metadata, subsets: [{ addresses: [{ ip: '10.0.0.1' }] }] });
  expect(all(endpointslices)[0].metadata.annotations).toHaveProperty('note');
  await patch(endpoints, 'web', { metadata: { annotations: { note: null } } });
  expect(all(endpointslices)[0].metadata.annotations).not.toHaveProperty('note');
});

describe.each([
  ['daemonset-controller', resources.daemonsets],
  ['statefulset-controller', resources.statefulsets],
])('%s', (controller, resource) => {
  const start = async () => {
    world = new World(controller);
    await world.addNode('n');
    const metadata = { annotations: { 'deprecated.daemonset.template.generation': '1' } };
    await create(resource, 'web', { metadata, spec: { selector: { matchLabels: labels }, template } });
  };

  it('keeps its pod when its revision is relabelled, which only a DaemonSet then releases', async () => {
    await start();
    const before = all(pods);
    await patch(controllerrevisions, firstName(controllerrevisions), { metadata: { labels: { app: null } } });
    const isOwned = resource.kind === 'StatefulSet';
    expect(all(controllerrevisions).map(({ metadata }) => metadata.ownerReferences?.length > 0)).toEqual([isOwned]);
    expect(all(pods)).toEqual(before);
  });

  it('replaces a pod that has lost its hash only if nothing else tells its template', async () => {
    await start();
    const [{ metadata }] = all(pods);
    await patch(pods, metadata.name, { metadata: { labels: { 'controller-revision-hash': null } } });
    expect(all(pods).map((pod) => pod.metadata.uid === metadata.uid)).toEqual([resource.kind === 'DaemonSet']);
  });

  it('restores a deleted revision', async () => {
    await start();
    await remove(controllerrevisions, firstName(controllerrevisions));
    expect(all(controllerrevisions)).toHaveLength(1);
  });

  it('adopts an orphaned revision', async () => {
    await start();
    await patch(controllerrevisions, firstName(controllerrevisions), { metadata: { ownerReferences: null } });
    expect(all(controllerrevisions)[0].metadata.ownerReferences).toHaveLength(1);
  });
});

it('a ReplicaSet with enough pods deletes a pending orphan that it adopts, not a running pod', async () => {
  world = new World('replicaset-controller');
  await create(resources.replicasets, 'web', { spec: { replicas: 1, selector: { matchLabels: labels }, template } });
  world.kubeletsRun = false;
  await create(pods, 'stray', template);
  const deleted = all(pods).filter(({ metadata }) => metadata.deletionTimestamp !== undefined);
  expect(
    all(pods)
      .filter((pod) => !deleted.includes(pod))
      .map(({ status }) => status?.phase),
  ).toEqual(['Running']);
});

it('a Deployment whose ReplicaSet has the right size does not write to it after a change of strategy', async () => {
  world = new World('deployment-controller', 'replicaset-controller');
  await create(resources.deployments, 'web', deployment('a'));
  const before = all(resources.replicasets);
  await patch(resources.deployments, 'web', { spec: { strategy: { type: 'Recreate', rollingUpdate: null } } });
  expect(all(resources.replicasets)).toEqual(before);
});

it('a DaemonSet that is being deleted keeps its last status', async () => {
  world = new World('daemonset-controller');
  const metadata = { finalizers: ['example.com/hold'] };
  await create(resources.daemonsets, 'web', { metadata, spec: { selector: { matchLabels: labels }, template } });
  await remove(resources.daemonsets, 'web');
  await settled(world.addNode('n'));
  expect(all(resources.daemonsets)[0].status.desiredNumberScheduled).toBe(0);
});

it('a StatefulSet creates no claim for a pending pod beyond its replicas', async () => {
  world = new World('statefulset-controller');
  world.kubeletsRun = false;
  await create(pods, 'web-5', template);
  await patch(pods, 'web-5', { status: { phase: 'Pending' } }, { subresource: 'status' });
  const volumeClaimTemplates = [{ metadata: { name: 'data' }, spec: {} }];
  await create(resources.statefulsets, 'web', {
    spec: { selector: { matchLabels: labels }, template, volumeClaimTemplates },
  });
  expect(all(claims).map(({ metadata }) => metadata.name)).toEqual(['data-web-0']);
});

it("an ephemeral volume's claim is created again when it is deleted after it has lost its owner", async () => {
  world = new World('ephemeral-volume-controller');
  const mounts = [{ name: 'data', ephemeral: { volumeClaimTemplate: { spec: {} } } }];
  await create(pods, 'p', { spec: { ...template.spec, volumes: mounts } });
  await patch(claims, 'p-data', { metadata: { ownerReferences: null } });
  await remove(claims, 'p-data');
  expect(all(claims)).toHaveLength(1);
});

describe('a slice stays', () => {
  const metadata = { finalizers: ['example.com/hold'] };

  it('when it is orphaned by the deletion of its Service', async () => {
    world = new World('endpointslice-controller');
    await create(resources.services, 'web', { metadata, spec: { selector: labels } });
    await remove(resources.services, 'web');
    await patch(endpointslices, firstName(endpointslices), { metadata: { ownerReferences: null } });
    expect(all(endpointslices)).toHaveLength(1);
  });

  it('while a finalizer holds the Endpoints that it mirrors', async () => {
    world = new World('endpointslice-mirroring-controller');
    await create(resources.services, 'web', { spec: {} });
    await create(endpoints, 'web', { metadata, subsets: [{ addresses: [{ ip: '10.0.0.1' }] }] });
    await remove(endpoints, 'web');
    expect(all(endpointslices)).toHaveLength(1);
  });
});

describe('an edit is left alone, as upstream leaves it', () => {
  const keeps = async (resource, name, field, key, value) => {
    await patch(resource, name, { metadata: { [field]: { [key]: value } } });
    expect(all(resource)[0].metadata[field][key] ?? null).toBe(value);
  };

  it("of a StatefulSet's pod index", async () => {
    world = new World('statefulset-controller');
    await create(resources.statefulsets, 'web', { spec: { selector: { matchLabels: labels }, template } });
    await keeps(pods, 'web-0', 'labels', 'apps.kubernetes.io/pod-index', '7');
  });

  it("of the root CA's description", async () => {
    world = new World('root-ca-certificate-publisher-controller');
    await create(resources.namespaces, namespace);
    await keeps(resources.configmaps, 'kube-root-ca.crt', 'annotations', 'kubernetes.io/description', 'mine');
  });

  it("of the account's uid on a complete token Secret", async () => {
    world = new World('serviceaccount-token-controller');
    await create(resources.serviceaccounts, 'a');
    const annotations = { 'kubernetes.io/service-account.name': 'a' };
    await create(resources.secrets, 't', { metadata: { annotations }, type: 'kubernetes.io/service-account-token' });
    await keeps(resources.secrets, 't', 'annotations', 'kubernetes.io/service-account.uid', null);
  });
});

describe('a CronJob', () => {
  const HOUR_MS = 3_600_000;
  const start = async (spec) => {
    world = new World('cronjob-controller');
    await create(cronjobs, 'c', { spec: { jobTemplate: { spec: job().spec }, ...spec } });
  };

  it('does not catch up on a new schedule before its next run', async () => {
    await start({ schedule: '0 0 29 2 *' });
    await world.run(1.5 * HOUR_MS, HOUR_MS / 2);
    await patch(cronjobs, 'c', { spec: { schedule: '0 * * * *' } });
    expect(all(jobs)).toEqual([]);
    await world.run(HOUR_MS, HOUR_MS / 2);
    expect(all(jobs)).toHaveLength(1);
  });

  it('waits under Forbid for a running Job that has lost its owner, until that is gone', async () => {
    await start({ schedule: '* * * * *', concurrencyPolicy: 'Forbid' });
    await world.run(60_000, 10_000);
    const orphan = firstName(jobs);
    await patch(jobs, orphan, { metadata: { ownerReferences: null } });
    await world.run(60_000, 10_000);
    expect(all(jobs)).toHaveLength(1);
    await remove(jobs, orphan);
    expect(all(cronjobs)[0].status.active.map(({ name }) => name)).toEqual([firstName(jobs)]);
  });
});

it('a quota charges a resized pod with the larger of what it wants and what it has', async () => {
  world = new World('resourcequota-controller');
  const amounts = (cpu) => ({ name: 'c', resources: { requests: { cpu }, limits: { cpu } } });
  const report = (cpu) =>
    patch(pods, 'p', { status: { containerStatuses: [amounts(cpu)] } }, { subresource: 'status' });
  const used = () => Object.values(all(resources.resourcequotas)[0].status.used);
  await create(pods, 'p', { spec: { containers: [amounts('2')] } });
  await create(resources.resourcequotas, 'q', { spec: { hard: { cpu: '9', 'limits.cpu': '9' } } });
  await report('2');
  await patch(pods, 'p', { spec: { containers: [amounts('1')] } });
  expect(used()).toEqual(['2', '2']);
  await report('1');
  expect(used()).toEqual(['1', '1']);
  await report('3');
  expect(used()).toEqual(['3', '3']);
});
