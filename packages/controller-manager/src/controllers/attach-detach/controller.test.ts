import { forbidden, resources } from '@wherry/api';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { claim, volume } from '../../testing/storage-objects.ts';
import { World } from '../../testing/world.ts';

const { pods, nodes, volumeattachments, persistentvolumes, persistentvolumeclaims } = resources;
const DISK = 'kubernetes.io/csi/d^h';
const MANAGED = 'volumes.kubernetes.io/controller-managed-attach-detach';
const namespace = 'ns';
const status = { subresource: 'status' };
let world: World;

async function settled(write: Promise<unknown>): Promise<void> {
  await write;
  await world.run(1_000);
}

async function addClaim(name: string, { spec = {}, phase = 'Bound', within = namespace } = {}): Promise<void> {
  const wanted = { ...claim(name, { volumeName: name }), status: { phase } };
  const { metadata } = await world.client.create(
    persistentvolumeclaims,
    { ...wanted, metadata: { name } },
    { namespace: within },
  );
  const claimRef = { namespace: within, name, uid: metadata.uid };
  await world.client.create(
    persistentvolumes,
    volume(name, { claimRef, csi: { driver: 'd', volumeHandle: 'h' }, ...spec }),
  );
}

function addPod(name: string, nodeName: string, claimName = 'pv', within = namespace): Promise<void> {
  const volumes = [{ name: 'v', persistentVolumeClaim: { claimName } }];
  return settled(
    world.client.create(
      pods,
      { metadata: { name }, spec: { nodeName, containers: [], volumes } },
      { namespace: within },
    ),
  );
}

const removePod = (name: string) => settled(world.client.delete(pods, name, { namespace, gracePeriodSeconds: 0 }));
const report = (volumesInUse: readonly string[]) =>
  settled(world.client.patch(nodes, 'a', { status: { volumesInUse } }, status));
const nameOn = (node: string) =>
  world.api.list(volumeattachments).find(({ spec }) => spec.nodeName === node).metadata.name;
const answer = (node: string, result: object) =>
  settled(
    world.client.patch(
      volumeattachments,
      nameOn(node),
      { metadata: { finalizers: ['attacher'] }, status: result },
      status,
    ),
  );
const detach = (node: string) =>
  settled(world.client.patch(volumeattachments, nameOn(node), { metadata: { finalizers: null } }));

/** The VolumeAttachments, and the nodes that list a volume. */
function seen(): string {
  const asked = world.api
    .list(volumeattachments)
    .map(({ metadata, spec }) => `${metadata.deletionTimestamp ? 'detach' : 'attach'} ${spec.nodeName}`);
  const listing = world.api.list(nodes).filter((node) => node.status.volumesAttached?.length > 0);
  return [...asked, ...listing.map(({ metadata }) => `listed ${metadata.name}`)].join(', ');
}

async function attachToA(): Promise<void> {
  await addPod('first', 'a');
  await answer('a', { attached: true });
}

beforeEach(async () => {
  world = new World('persistentvolume-attach-detach-controller');
  world.kubeletsRun = false;
  for (const name of ['b', 'a']) {
    await world.addNode(name);
    await world.client.patch(nodes, name, { metadata: { annotations: { [MANAGED]: 'true' } } });
  }
  await addClaim('pv');
});
afterEach(() => world.close());

it.each(['no', 0, 1, 2, 3, 4, 5, 6, 7])(
  'a disk follows its pod to another node, with a new leader after step %s',
  async (restartAt) => {
    const steps: readonly [() => Promise<void>, string][] = [
      [() => addPod('first', 'a'), 'attach a'],
      [() => addPod('second', 'b'), 'attach a'],
      [() => answer('a', { attached: true }), 'attach a, listed a'],
      [() => report([DISK]), 'attach a, listed a'],
      [() => removePod('first'), 'attach a, listed a'],
      [() => report([]), 'detach a'],
      [() => detach('a'), 'attach b'],
      [() => answer('b', { attached: true }), 'attach b, listed b'],
    ];
    for (const [index, [step, expected]] of steps.entries()) {
      await step();
      if (index === restartAt) {
        await settled(world.restart());
      }
      expect(seen()).toBe(expected);
    }
  },
);

describe('an exclusive disk', () => {
  it('goes to one of two nodes that ask at the same moment', async () => {
    await addPod('first', 'a', 'late');
    await addPod('second', 'b', 'late');
    await settled(addClaim('late'));
    expect(seen()).toMatch(/^attach [ab]$/);
  });

  it.each([
    [namespace, 'pod(s) first'],
    ['other', '1 pod(s) in different namespaces'],
  ])('is refused to a second PersistentVolume with its handle, claimed in %s', async (within, users) => {
    await attachToA();
    await addClaim('twin', { within });
    await addPod('second', 'b', 'twin', within);
    expect(seen()).toBe('attach a, listed a');
    expect(world.events()).toContain(
      `FailedAttachVolume: Waiting for detach for volume "twin" Volume is already used by ${users}`,
    );
    const msg = 'Waiting for detach: volume is in use by pods';
    expect(world.lines).toContainEqual({ msg, pod: `${within}/second`, pods: [`${namespace}/first`] });
  });

  it('is refused while a node without a pod has it mounted', async () => {
    await attachToA();
    await report([DISK]);
    await removePod('first');
    await addPod('second', 'b');
    expect(world.events().at(-1)).toContain('already exclusively attached to one node, waiting on detach');
  });

  it('is reported after each attempt that fails, however often its node is looked at', async () => {
    await addPod('first', 'a');
    await answer('a', { attachError: { message: 'no slot' } });
    await world.run(36_000, 100);
    // kube-controller-manager 1.34.3 logged seven failures in 35 s, the last two 16.6 s apart.
    expect(world.lines.filter(({ msg }) => msg === 'Unhandled Error')).toHaveLength(7);
    await world.run(25_000, 100);
    expect(world.lines.filter(({ msg }) => msg === 'Unhandled Error')).toHaveLength(7);
  });

  it.each([
    ['no slot', () => answer('a', { attachError: { message: 'no slot' } })],
    ['timed out waiting for external-attacher of d CSI driver to attach volume h', () => world.run(130_000, 1_000)],
  ])('is tried on another node after "%s", and listed on only one', async (message, fail) => {
    await addPod('first', 'a');
    await addPod('second', 'b');
    await fail();
    expect(world.events()).toContain(`FailedAttachVolume: AttachVolume.Attach failed for volume "pv" : ${message}`);
    await answer('b', { attached: true });
    await answer('a', { attached: true });
    expect(seen()).toBe('attach a, attach b, listed b');
  });

  it.each([
    ['fails', () => answer('a', { detachError: { message: 'busy' } })],
    ['hangs', () => world.run(130_000, 1_000)],
  ])('is tried on another node when its detachment %s', async (_, fail) => {
    await attachToA();
    await removePod('first');
    await addPod('second', 'b');
    expect(seen()).toBe('detach a');
    await fail();
    expect(seen()).toBe('detach a, attach b');
  });

  it('stays with its node when its VolumeAttachment is deleted', async () => {
    await attachToA();
    await addPod('second', 'b');
    await settled(world.client.delete(volumeattachments, nameOn('a')));
    await detach('a');
    expect(seen()).toBe('attach a');
  });
});

it.each(['ReadWriteMany', 'ReadOnlyMany'])('a disk with %s is attached to two nodes', async (mode) => {
  await addClaim('shared', { spec: { accessModes: ['ReadWriteOnce', mode] } });
  await addPod('first', 'a', 'shared');
  await addPod('second', 'b', 'shared');
  expect(seen()).toBe('attach a, attach b');
});

it('two pods on a node share an attachment, and both hear of it', async () => {
  await addPod('second', 'a');
  await attachToA();
  expect(world.events()).toEqual(
    Array(2).fill('SuccessfulAttachVolume: AttachVolume.Attach succeeded for volume "pv" '),
  );
  await removePod('first');
  expect(seen()).toBe('attach a, listed a');
});

it('a disk that is being detached is not listed for a new pod, and is attached again afterwards', async () => {
  await attachToA();
  await removePod('first');
  await addPod('second', 'a');
  await report([DISK]);
  expect(seen()).toBe('detach a');
  await detach('a');
  expect(seen()).toBe('attach a');
});

it('a disk is not detached if the kubelet has reported it in use at the last moment', async () => {
  await attachToA();
  world.send = async (request) => {
    if (request.path.includes('nodes/a/status')) {
      await world.client.patch(nodes, 'a', { status: { volumesInUse: [DISK] } }, status);
    }
    return world.api.request(request);
  };
  await removePod('first');
  await addPod('second', 'a');
  expect(seen()).toBe('attach a, listed a');
});

it.each(['PATCH nodes', 'DELETE volumeattachments'])(
  'a disk is given to the next pod after a refused %s',
  async (write) => {
    await attachToA();
    world.api.fail = (request) => (request.startsWith(write) ? forbidden(nodes, 'a', 'no') : undefined);
    await removePod('first');
    await addPod('second', 'a');
    expect(seen()).toBe('attach a, listed a');
  },
);

it.each([
  ['has succeeded', { phase: 'Succeeded' }, 'detach a'],
  ['never started', {}, 'detach a'],
  [
    'has only waiting and ended containers',
    { containerStatuses: [{ state: { waiting: {} } }, { state: { terminated: {} } }] },
    'detach a',
  ],
  ['runs', { containerStatuses: [{ state: { running: {} } }] }, 'attach a, listed a'],
  ['runs an ephemeral container', { ephemeralContainerStatuses: [{ state: { running: {} } }] }, 'attach a, listed a'],
])('the disk of a terminating pod that %s', async (_, podStatus, expected) => {
  await attachToA();
  await world.client.patch(
    pods,
    'first',
    { metadata: { finalizers: ['keep'] }, status: podStatus },
    { namespace, ...status },
  );
  await removePod('first');
  expect(seen()).toBe(expected);
});

describe.each([
  ['claim is deleted', () => world.client.delete(persistentvolumeclaims, 'pv', { namespace })],
  ['PersistentVolume is deleted', () => world.client.delete(persistentvolumes, 'pv')],
  ['node loses its annotation', () => world.client.patch(nodes, 'a', { metadata: { annotations: null } })],
])('a disk whose %s', (_, change) => {
  it.each([false, true])('stays until its pod is gone (new leader: %s)', async (restarts) => {
    await attachToA();
    await settled(change());
    await report([DISK]);
    if (restarts) {
      await settled(world.restart());
    }
    expect(seen()).toBe('attach a, listed a');
    await removePod('first');
    await report([]);
    expect(seen()).toBe('detach a');
  });
});

it('a disk is detached when its driver no longer attaches', async () => {
  await attachToA();
  await settled(
    world.client.create(resources.csidrivers, { metadata: { name: 'd' }, spec: { attachRequired: false } }),
  );
  expect(seen()).toBe('detach a');
});

it("nothing is attached for a claim that is not bound, or is not the ephemeral volume's own", async () => {
  await addClaim('pending', { phase: 'Pending' });
  await addPod('first', 'a', 'pending');
  await addClaim('second-v');
  const spec = { nodeName: 'a', containers: [], volumes: [{ name: 'v', ephemeral: {} }] };
  await settled(world.client.create(pods, { metadata: { name: 'second' }, spec }, { namespace }));
  expect(seen()).toBe('');
});

it('attachments of other controllers are left alone', async () => {
  const spec = { attacher: 'd', nodeName: 'a', source: { persistentVolumeName: 'pv' } };
  await settled(
    world.client.create(volumeattachments, { metadata: { name: 'foreign' }, spec, status: { attached: true } }),
  );
  expect(seen()).toBe('attach a');
});

describe('a mounted disk without a pod', () => {
  beforeEach(async () => {
    await attachToA();
    await report([DISK]);
    await removePod('first');
  });

  it('stays on a ready node, until that is out of service', async () => {
    await world.run(600_000, 5_000);
    expect(seen()).toBe('attach a, listed a');
    await settled(world.client.patch(nodes, 'a', { spec: { taints: [{ key: 'node.kubernetes.io/out-of-service' }] } }));
    expect(seen()).toBe('detach a');
  });

  it('is detached from an unready node six minutes after its last pod', async () => {
    await world.client.patch(nodes, 'a', { status: { conditions: [{ type: 'Ready', status: 'Unknown' }] } }, status);
    await world.run(300_000, 5_000);
    await addPod('second', 'a');
    await removePod('second');
    await world.run(355_000, 5_000);
    expect(seen()).toBe('attach a, listed a');
    await world.run(6_000, 1_000);
    expect(seen()).toBe('detach a');
  });
});
