// One row for each event in upstream's EventsToRegister of each plugin, with a pod that the event makes schedulable.
import { objectKey } from '@wherry/api';
import { InformerCache } from '@wherry/client';
import { Scope, silentLogger, VirtualClock } from '@wherry/daemon';
import { describe, expect, it, onTestFinished } from 'vitest';
import { defaultProfile } from '../configuration/profiles.ts';
import { PodClaimsCache } from '../devices/pod-claims.ts';
import { SchedulingCycle } from '../framework/cycle.ts';
import { SchedulingQueue } from '../queue/scheduling-queue.ts';
import { Reservations } from '../scheduling/volume-reserver.ts';
import { node, pod, STORED } from '../testing/cluster-builder.ts';
import { boundClaim, claim, storageClass, volume } from '../testing/storage-objects.ts';
import { Cluster } from './cluster.ts';
import { Devices } from './devices.ts';
import { Storage } from './storage.ts';

/** The scheduler's caches and queue, fed as by its informers. A write is `[resource, object, 'delete'?]`. */
function setUp() {
  const caches = new Map();
  const informers = {
    informer({ resource }, { indexers = {} } = {}) {
      const cache = Object.assign(new InformerCache(indexers, (object) => object), { synced: async () => undefined });
      return caches.set(resource, cache).get(resource);
    },
  };
  const queue = new SchedulingQueue([defaultProfile]);
  const storage = new Storage(informers, new Reservations());
  const devices = new Devices(informers);
  const cluster = new Cluster({
    queue,
    listers: {
      namespaceLabels: () => ({}),
      workloadSelector: () => undefined,
      storage,
      devices: new PodClaimsCache(devices),
    },
    schedulerNames: new Set(['default-scheduler']),
    clock: new VirtualClock(),
    logger: silentLogger,
    wake: () => undefined,
    onResolved: () => undefined,
  });
  const scope = new Scope('test', silentLogger);
  onTestFinished(() => scope.close());
  informers.informer({ resource: 'nodes' }).onChange((change) => cluster.onNode(change));
  informers.informer({ resource: 'pods' }).onChange((change) => cluster.onPod(change));
  storage.onEvent((event) => cluster.onEvent(event));
  devices.start(scope, (event) => cluster.onEvent(event));
  const cycle = new SchedulingCycle(defaultProfile, () => 0);
  return {
    queue,
    cluster,
    async write(...writes) {
      for (const [resource, object, isDeleted] of writes) {
        if (isDeleted) {
          caches.get(resource).remove(objectKey(object));
        } else {
          caches.get(resource).upsert(object);
        }
      }
      if (caches.get('resourceclaims').size > 0) {
        await expect.poll(() => devices.isReady).toBe(true);
      }
    },
    /** `placed`, the plugins that refused the next pod, or `not tried`. */
    attempt(only) {
      const queued = queue.pop(0);
      if (queued === undefined) {
        return 'not tried';
      }
      const attempt = cycle.heldBack(queued.info, cluster) ?? cycle.attempt(queued.info, cluster);
      if (attempt.kind === 'placed') {
        return 'placed';
      }
      // The hint of another plugin that also refused the pod must not stand in for the one under test.
      queue.refused(queued, new Set([only]), 0);
      return [...attempt.plugins];
    },
  };
}

const ZONE = 'topology.kubernetes.io/zone';
const gone = ([resource, object]) => [resource, object, 'delete'];
const nodeOf = (name, options = {}) => ['nodes', node(name, options)];
const inZone = (name, zone = name, options = {}) => nodeOf(name, { labels: { [ZONE]: zone }, ...options });
const waiting = (spec = {}, options = {}) => ['pods', pod('p', { spec, ...options })];
const placed = (options = {}, nodeName = 'a') => [
  'pods',
  pod('other', { ...options, spec: { ...options.spec, nodeName } }),
];
const named = (resource, name, fields) => [resource, { metadata: { ...STORED, name, uid: name }, ...fields }];
const a = nodeOf('a');
const b = nodeOf('b');
const app = (app) => ({ labels: { app } });
const cpu = (cpu) => ({ requests: { cpu } });
const tainted = { spec: { taints: [{ key: 'k', effect: 'NoSchedule' }] } };
const cordoned = nodeOf('a', { spec: { unschedulable: true } });
const tolerant = { tolerations: [{ operator: 'Exists' }] };

const term = (type) => {
  const terms = [{ topologyKey: ZONE, labelSelector: { matchLabels: { app: 'x' } } }];
  return { affinity: { [type]: { requiredDuringSchedulingIgnoredDuringExecution: terms } } };
};
const near = term('podAffinity');
const apart = term('podAntiAffinity');

const spreading = (nodeTaintsPolicy = 'Ignore', spec = {}, label = 'x') => {
  const constraint = { maxSkew: 1, topologyKey: ZONE, whenUnsatisfiable: 'DoNotSchedule', nodeTaintsPolicy };
  const topologySpreadConstraints = [{ ...constraint, labelSelector: { matchLabels: { app: 'x' } } }];
  return waiting({ topologySpreadConstraints, ...spec }, { ...app(label), ...cpu('1') });
};
const tiny = { allocatable: { cpu: '0' } };
/** Zone a has a matching pod, and zone b no room for one. */
const skewed = [inZone('a'), inZone('b', 'b', tiny), placed(app('x'))];

const mounting = (claimName) => ({ volumes: [{ name: 'v', persistentVolumeClaim: { claimName } }] });
const user = waiting(mounting('c'));
const claimOf = (object) => ['persistentvolumeclaims', object];
const volumeOf = (object, labels = {}) => [
  'persistentvolumes',
  { ...object, metadata: { ...object.metadata, labels } },
];
const classOf = (more = {}) => ['storageclasses', storageClass('late', more)];
const disk = (name) => [
  volumeOf(volume(name, undefined, { csi: { driver: 'd', volumeHandle: name } })),
  claimOf(boundClaim(name, name)),
];
const limit = (count) => named('csinodes', 'a', { spec: { drivers: [{ name: 'd', allocatable: { count } }] } });
const attachment = named('volumeattachments', 'x', {
  spec: { attacher: 'd', nodeName: 'a', source: { persistentVolumeName: 'e' } },
});
const limited = [a, limit(1), ...disk('c'), ...disk('e')];
const ephemeral = { ...user[1], spec: { ...user[1].spec, volumes: [{ name: 'v', ephemeral: {} }] } };
const exclusive = [a, volumeOf(volume('v')), claimOf(boundClaim('c', 'v', 'ReadWriteOncePod'))];
const zonal = (zone) => volumeOf(volume('v'), { [ZONE]: zone });
const elsewhere = [inZone('a'), zonal('b'), claimOf(boundClaim('c', 'v')), user];
const driver = (storageCapacity) => named('csidrivers', 'p', { spec: { storageCapacity } });
const capacity = (capacity) =>
  named('csistoragecapacities', 'x', { storageClassName: 'late', nodeTopology: {}, capacity });
const provisioned = [a, classOf(), claimOf(claim('c')), driver(true), user];
const manual = [a, classOf({ provisioner: 'kubernetes.io/no-provisioner' }), claimOf(claim('c')), user];
const onlyZoneB = classOf({ allowedTopologies: [{ matchLabelExpressions: [{ key: ZONE, values: ['b'] }] }] });

const deviceClass = (expression = 'true') =>
  named('deviceclasses', 'gpu', { spec: { selectors: [{ cel: { expression } }] } });
const slice = (where, devices = [{ name: 'x' }]) =>
  named('resourceslices', 's', {
    spec: { driver: 'd', pool: { name: 'p', generation: 1, resourceSliceCount: 1 }, devices, ...where },
  });
const deviceClaim = (name, status = {}, metadata = {}) => {
  const requests = [{ name: 'r', exactly: { deviceClassName: 'gpu', allocationMode: 'ExactCount', count: 1 } }];
  return [
    'resourceclaims',
    {
      metadata: { ...STORED, namespace: 'default', name, uid: name, ...metadata },
      spec: { devices: { requests } },
      status,
    },
  ];
};
const holder = deviceClaim('holder', {
  allocation: { devices: { results: [{ request: 'r', driver: 'd', pool: 'p', device: 'x' }] } },
});
const claiming = waiting({ resourceClaims: [{ name: 'c', resourceClaimName: 'c' }] });
const onA = slice({ nodeName: 'a' });
const wanting = [a, deviceClaim('c'), claiming];
const inZoneB = slice({
  nodeSelector: { nodeSelectorTerms: [{ matchExpressions: [{ key: ZONE, operator: 'In', values: ['b'] }] }] },
});
const templated = waiting({ resourceClaims: [{ name: 'c', resourceClaimTemplateName: 't' }] });
const generated = deviceClaim(
  'c',
  {},
  { ownerReferences: [{ kind: 'Pod', name: 'p', uid: 'uid-p', controller: true }] },
);

const restartsAll = {
  containers: [{ name: 'c', restartPolicyRules: [{ action: 'RestartAllContainers', exitCodes: { operator: 'In' } }] }],
};
const declaring = ([resource, { status, ...rest }]) => [
  resource,
  { ...rest, status: { ...status, declaredFeatures: ['RestartAllContainersOnContainerExits'] } },
];

const rows = {
  NodeDeclaredFeatures: [
    ['Node Add', [a, waiting(restartsAll)], declaring(b)],
    ['Node UpdateNodeDeclaredFeature', [a, waiting(restartsAll)], declaring(a)],
  ],
  NodeUnschedulable: [
    ['Node Add', [cordoned, waiting()], b],
    ['Node UpdateNodeTaint', [cordoned, waiting()], a],
    ['Pod UpdatePodToleration', [cordoned, waiting()], waiting(tolerant)],
  ],
  TaintToleration: [
    ['Node Add', [nodeOf('a', tainted), waiting()], b],
    ['Node UpdateNodeTaint', [nodeOf('a', tainted), waiting()], a],
    ['Pod UpdatePodToleration', [nodeOf('a', tainted), waiting()], waiting(tolerant)],
  ],
  NodeAffinity: [
    ['Node Add', [a, waiting({ nodeSelector: { [ZONE]: 'b' } })], inZone('b')],
    ['Node UpdateNodeLabel', [a, waiting({ nodeSelector: { [ZONE]: 'a' } })], inZone('a')],
  ],
  NodePorts: [
    ['Node Add', [a, placed({ hostPort: 80 }), waiting({}, { hostPort: 80 })], b],
    ['Pod Delete', [a, placed({ hostPort: 80 }), waiting({}, { hostPort: 80 })], gone(placed())],
  ],
  NodeResourcesFit: [
    ['Node Add', [nodeOf('a', tiny), waiting({}, cpu('1'))], b],
    ['Node UpdateNodeAllocatable', [nodeOf('a', tiny), waiting({}, cpu('1'))], a],
    ['Pod Delete', [a, placed(cpu('4')), waiting({}, cpu('1'))], gone(placed())],
    ['Pod UpdatePodScaleDown', [a, placed(cpu('4')), waiting({}, cpu('1'))], placed(cpu('3'))],
    ['Pod UpdatePodScaleDown of itself', [a, waiting({}, cpu('5'))], waiting({}, cpu('4'))],
  ],
  VolumeRestrictions: [
    ['Pod Delete', [...exclusive, placed({ spec: mounting('c') }), user], gone(placed())],
    ['PersistentVolumeClaim Add', [a, classOf(), user], claimOf(claim('c'))],
  ],
  NodeVolumeLimits: [
    ['CSINode Update', [...limited, placed({ spec: mounting('e') }), user], limit(2)],
    ['Pod Delete', [...limited, placed({ spec: mounting('e') }), user], gone(placed())],
    ['VolumeAttachment Delete', [...limited, attachment, user], gone(attachment)],
  ],
  VolumeBinding: [
    ['StorageClass Add', [a, claimOf(claim('c')), user], classOf()],
    ['StorageClass Update', [a, onlyZoneB, claimOf(claim('c')), user], classOf()],
    [
      'PersistentVolumeClaim Add',
      [a, classOf(), ['pods', ephemeral]],
      claimOf(
        claim(
          `${ephemeral.metadata.name}-v`,
          {},
          { ownerReferences: [{ uid: ephemeral.metadata.uid, controller: true }] },
        ),
      ),
    ],
    [
      'PersistentVolumeClaim Update',
      [a, volumeOf(volume('v')), claimOf(claim('c')), user],
      claimOf(boundClaim('c', 'v')),
    ],
    ['PersistentVolume Add', manual, volumeOf(volume('v'))],
    ['PersistentVolume Update', [volumeOf(volume('v', 'b')), ...manual], volumeOf(volume('v', 'a'))],
    ['Node Add', [volumeOf(volume('v', 'b')), ...manual], b],
    ['Node UpdateNodeLabel', [a, onlyZoneB, claimOf(claim('c')), user], inZone('a', 'b')],
    ['CSIDriver Update', provisioned, driver(false)],
    ['CSIStorageCapacity Add', provisioned, capacity('1Gi')],
    ['CSIStorageCapacity Update', [capacity('1Mi'), ...provisioned], capacity('1Gi')],
  ],
  VolumeZone: [
    ['Node Add', elsewhere, inZone('b')],
    ['Node UpdateNodeLabel', elsewhere, inZone('a', 'b')],
    ['PersistentVolume Update', elsewhere, zonal('a')],
    ['PersistentVolumeClaim Update', [volumeOf(volume('w')), ...elsewhere], claimOf(boundClaim('c', 'w'))],
  ],
  PodTopologySpread: [
    ['Node Add', [...skewed, spreading()], inZone('c')],
    ['Node Delete', [...skewed, spreading()], gone(b)],
    ['Node UpdateNodeLabel', [...skewed, spreading()], inZone('b', 'a', tiny)],
    ['Node UpdateNodeTaint', [...skewed, spreading('Honor')], inZone('b', 'b', { ...tiny, ...tainted })],
    ['Pod Add', [...skewed, spreading()], ['pods', pod('third', { ...app('x'), spec: { nodeName: 'b' } })]],
    ['Pod Delete', [...skewed, spreading()], gone(placed())],
    ['Pod UpdatePodLabel', [...skewed, spreading()], placed(app('y'))],
    ['Pod UpdatePodLabel of itself', [...skewed, spreading()], spreading('Ignore', {}, 'y')],
    [
      'Pod UpdatePodToleration',
      [...skewed, inZone('c', 'c', tainted), spreading('Honor')],
      spreading('Honor', tolerant),
    ],
  ],
  InterPodAffinity: [
    ['Node Add', [inZone('a'), placed(app('x')), waiting(apart)], inZone('b')],
    ['Node UpdateNodeLabel', [a, placed(app('x')), waiting(near)], inZone('a')],
    ['Pod Add', [inZone('a'), waiting(near)], placed(app('x'))],
    ['Pod Delete', [inZone('a'), placed(app('x')), waiting(apart)], gone(placed())],
    [
      'Pod Delete of one that avoids it',
      [inZone('a'), placed({ spec: apart }), waiting({}, app('x'))],
      gone(placed({ spec: apart })),
    ],
    ['Pod UpdatePodLabel for affinity', [inZone('a'), placed(), waiting(near)], placed(app('x'))],
    ['Pod UpdatePodLabel for anti-affinity', [inZone('a'), placed(app('x')), waiting(apart)], placed(app('y'))],
    [
      'Pod UpdatePodLabel of itself',
      [inZone('a'), placed({ spec: apart }), waiting({}, app('x'))],
      waiting({}, app('y')),
    ],
  ],
  DynamicResources: [
    ['Node Add', [deviceClass(), inZoneB, ...wanting], inZone('b')],
    ['Node UpdateNodeLabel', [deviceClass(), inZoneB, ...wanting], inZone('a', 'b')],
    ['ResourceClaim Add', [a, deviceClass(), onA, claiming], deviceClaim('c')],
    ['ResourceClaim Update', [deviceClass(), onA, holder, ...wanting], deviceClaim('holder')],
    ['ResourceClaim Delete', [deviceClass(), onA, holder, ...wanting], gone(holder)],
    [
      'Pod UpdatePodGeneratedResourceClaim',
      [a, deviceClass(), onA, generated, templated],
      ['pods', { ...templated[1], status: { resourceClaimStatuses: [{ name: 'c', resourceClaimName: 'c' }] } }],
    ],
    ['DeviceClass Add', [onA, ...wanting], deviceClass()],
    ['DeviceClass Update', [deviceClass('false'), onA, ...wanting], deviceClass()],
    ['ResourceSlice Add', [deviceClass(), ...wanting], onA],
    ['ResourceSlice Update', [deviceClass(), slice({ nodeName: 'a' }, []), ...wanting], onA],
  ],
};

describe.each(Object.entries(rows))('a pod that %s refused', (plugin, events) => {
  it.each(events)('is placed after %s', async (_, before, change) => {
    const { write, attempt } = setUp();
    await write(...before);
    expect(attempt(plugin)).toContain(plugin);
    expect(attempt()).toBe('not tried');
    await write(change);
    expect(attempt()).toBe('placed');
  });
});

// After a deletion, isSchedulableAfterAssignedPodChange of interpodaffinity/plugin.go looks only at anti-affinity.
it.each([
  [
    'Pod Delete of the last of its group',
    [inZone('a', 'a', tiny), inZone('b'), placed(app('x')), waiting(near, { ...app('x'), ...cpu('1') })],
    gone(placed()),
  ],
  [
    'Node Delete, which upstream does not register',
    [inZone('a'), inZone('b', 'a'), placed(app('x')), waiting(apart)],
    gone(a),
  ],
])('a pod that InterPodAffinity refused waits for the flush after %s', async (_, before, change) => {
  const { write, attempt, queue } = setUp();
  await write(...before);
  expect(attempt('InterPodAffinity')).toContain('InterPodAffinity');
  await write(change);
  expect(attempt()).toBe('not tried');
  queue.tick(330_000);
  expect(attempt()).toBe('placed');
});

const relabelled = nodeOf('b', { labels: { other: 'label' }, ...tiny });

it.each([
  ['NodeUnschedulable', [cordoned, nodeOf('b', tiny), waiting({}, cpu('1'))], relabelled],
  ['TaintToleration', [nodeOf('a', tainted), nodeOf('b', tiny), waiting({}, cpu('1'))], relabelled],
  ['PodTopologySpread', [...skewed, spreading()], ['pods', pod('third', { ...app('y'), spec: { nodeName: 'b' } })]],
])(
  'a pod that %s refused is not tried after a change that is nothing to that plugin',
  async (plugin, before, change) => {
    const { write, attempt } = setUp();
    await write(...before);
    expect(attempt(plugin)).toContain(plugin);
    await write(change);
    expect(attempt()).toBe('not tried');
  },
);

it('has rows for every filter plugin but NodeName, which refuses no pod that waits for a node', () => {
  expect([...Object.keys(rows), 'NodeName'].sort()).toEqual(defaultProfile.filters.map(({ name }) => name).sort());
});

it("does not retry a pod when a CSINode's limit is removed", async () => {
  const { write, attempt } = setUp();
  await write(...limited, placed({ spec: mounting('e') }), user);
  expect(attempt()).not.toBe('placed');
  await write(named('csinodes', 'a', { spec: { drivers: [] } }));
  expect(attempt()).toBe('not tried');
});

it('tries a pod when its last scheduling gate is removed', async () => {
  const { write, attempt } = setUp();
  await write(a, waiting({ schedulingGates: [{ name: 'gate' }] }));
  expect(attempt()).toBe('not tried');
  await write(waiting());
  expect(attempt()).toBe('placed');
});

it('keeps an update that arrives while a binding is in flight, for the case that it fails', async () => {
  const { write, queue, cluster } = setUp();
  await write(a, waiting());
  const queued = queue.pop(0);
  const { info } = queued;
  cluster.assume(info, 'a');
  await write(waiting(tolerant));
  cluster.forget(info);
  queue.failed(queued, 0);
  expect(queue.pop(2_000).info.tolerations).toEqual(tolerant.tolerations);
});

it('schedules a bound pod that is pending again after a restore of the store', async () => {
  const { write, attempt } = setUp();
  await write(nodeOf('a', { allocatable: { pods: '1' } }), waiting({ nodeName: 'a' }), waiting());
  expect(attempt()).toBe('placed');
});

it.each([
  ['is assumed on b, but is placed already', (cluster, info) => cluster.assume(info, 'b')],
  ['is counted twice on a', (cluster, info) => cluster.table.addPod(info, 'a')],
  [
    'is placed on a, but was not counted there',
    (cluster, info) => {
      cluster.table.removePod(info.key, 'a');
      cluster.forget(info);
    },
  ],
  [
    'has no pods, but 1 host ports are in use',
    (cluster, info) => {
      cluster.table.hostPorts[0].set('TCP/80/', 1);
      cluster.forget(info);
    },
  ],
])('the cache asserts: %s', async (message, corrupt) => {
  const { write, cluster, queue } = setUp();
  await write(a, b, waiting());
  const { info } = queue.pop(0);
  cluster.assume(info, 'a');
  expect(() => corrupt(cluster, info)).toThrow(new RegExp(`^Invariant broken: .*${message}`));
});
