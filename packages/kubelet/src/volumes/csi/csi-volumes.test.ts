import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { pathForPlugin, realPath } from '../../plugins/node-paths.ts';
import { type Call, CsiWorld, type Fault } from '../../testing/csi-world.ts';
import { inlineSource } from '../plan/csi-request.ts';
import { AttachLimitExceeded } from '../plan/volume-payload.ts';

const TOKENS = 'csi.storage.k8s.io/serviceAccount.tokens';
const hang = { code: 4, afterMs: 120_000 };
let world: CsiWorld;

beforeEach(() => {
  world = new CsiWorld();
});
afterEach(() => expect(world.violations).toEqual([]));

async function start(...pod: Parameters<CsiWorld['addPod']>): Promise<void> {
  world.addPod(...pod);
  await world.run(10_000);
}

async function stop(uid: string): Promise<void> {
  world.deletePod(uid);
  await world.run(10_000);
}

async function refresh(): Promise<void> {
  world.volumes.refresh(world.pods.get('p').path, 0);
  await world.run(2_000);
}

function fail(call: Call, fault: Fault | undefined): void {
  world.fault = (name, handle) => (name === call && handle === 'h' ? fault : undefined);
}

it('a volume is staged before its first pod, and unstaged after its last', async () => {
  await start('p');
  await start('q');
  expect(world.woken).toEqual(['p', 'q']);
  await stop('p');
  expect(world.calls).toEqual(['stage', 'publish', 'publish', 'unpublish']);
  await stop('q');
  expect(world.calls.slice(4)).toEqual(['unpublish', 'unstage']);
  expect(world.isClean).toBe(true);
});

it.each([
  ['the Node does not list it', { attachment: 'attached', isListed: false }, true, 'not attached to the node yet'],
  ['it is being detached', { attachment: 'detaching', isListed: true }, true, 'volume attachment is being deleted'],
  [
    'its attachment is not attached',
    { attachment: 'none', isListed: true },
    true,
    'not attached for volume attachment',
  ],
  ['it is not reported in use', { attachment: 'attached', isListed: true }, false, 'volumesInUse'],
])('a volume is not mounted while %s', async (_, disk, acceptsStatus, message) => {
  Object.assign(world, { controllerRuns: false, acceptsStatus });
  Object.assign(world.disk(), disk);
  await start('p');
  expect(world.calls).toEqual([]);
  expect(world.pods.get('p').error.message).toContain(message);
  expect(world.volumes.inUse).toEqual(['kubernetes.io/csi/d^h']);
});

it.each([
  [8, 45, true],
  [13, 45, false],
  [8, undefined, false],
])('attach error %i with the update period %s exceeds the limit: %s', async (errorCode, period, exceeds) => {
  world.controllerRuns = false;
  world.attachError = { errorCode };
  world.driverSpec = { nodeAllocatableUpdatePeriodSeconds: period };
  const outcome = () => [world.pods.get('p').error instanceof AttachLimitExceeded, world.limitUpdates > 0];
  world.addPod('p');
  await world.run(120_000);
  expect(outcome()).toEqual([false, false]);
  await world.run(10_000);
  expect(outcome()).toEqual([exceeds, exceeds]);
  await stop('p');
  expect(world.isClean).toBe(true);
});

it('a waiting volume is mounted once its driver no longer attaches', async () => {
  world.controllerRuns = false;
  await start('p');
  world.driverSpec = { attachRequired: false };
  await world.run(5_000);
  expect(world.runs('p')).toBe(true);
  expect(world.volumes.inUse).toEqual([]);
});

it.each([
  ['stage', 13, ['stage']],
  ...[1, 4, 8, 10, 14].map((code) => ['stage', code, ['stage', 'unstage']]),
  ['publish', 13, ['stage', 'publish', 'unstage']],
  ['publish', 4, ['stage', 'publish', 'unpublish', 'unstage']],
])('after %s has failed with code %i, a deleted pod has caused %j', async (call, code, expected) => {
  fail(call, { code });
  await start('p');
  await stop('p');
  expect([...new Set(world.calls)]).toEqual(expected);
  expect(world.isClean).toBe(true);
});

it.each(['stage', 'publish'])(
  'a final error of %s after a restart does not mean that nothing is mounted',
  async (call) => {
    await start('p');
    fail(call, { code: 13 });
    world.kill();
    await world.run(5_000);
    await stop('p');
    expect(world.isClean).toBe(true);
  },
);

it('a pod does not wait for its volume to be unstaged, which is retried with a back-off', async () => {
  await start('p');
  fail('unstage', { code: 13 });
  await stop('p');
  expect(world.pods.size).toBe(0);
  await world.run(380_000);
  // After 0.5 s, doubling to 64 s, and then every 122 s.
  expect(world.calls.filter((call) => call === 'unstage')).toHaveLength(11);
  expect(world.inUse).toHaveLength(1);
});

it.each([
  ['its driver is away', { isRegistered: false }, { isRegistered: true }],
  ['it is mounted elsewhere', { otherMounts: ['/mnt'] }, { otherMounts: [] }],
])('a volume stays staged and in use while %s', async (_, obstacle, repair) => {
  await start('p');
  Object.assign(world, obstacle);
  await stop('p');
  expect([world.disk().isStaged, world.inUse.length]).toEqual([true, 1]);
  Object.assign(world, repair);
  await world.until('it is released', () => world.isClean);
});

it('a call that hangs holds up neither another volume nor the deletion of its pod', async () => {
  fail('stage', hang);
  await start('p');
  await start('q', { csi: { volumeHandle: 'other' } });
  await stop('p');
  expect([world.runs('q'), world.pods.has('p')]).toEqual([true, false]);
});

it('a volume is unpublished from one pod while that hangs for another', async () => {
  await start('p');
  await start('q');
  fail('unpublish', hang);
  await stop('p');
  fail('unpublish', undefined);
  await stop('q');
  expect([...world.pods.keys()]).toEqual(['p']);
});

it('a ReadWriteOncePod volume goes to the next pod when the first has lost it, also over a restart', async () => {
  const spec = { accessModes: ['ReadWriteOncePod'] };
  await start('p', spec);
  await start('q', spec);
  world.kill();
  await world.run(300_000);
  expect(world.pods.get('p').error).toBeUndefined();
  expect(world.pods.get('q').error.message).toContain('already in use by another pod');
  await stop('p');
  expect(world.runs('q')).toBe(true);
});

it.each([
  [false, 'ReadWriteOnce', 1, undefined, [7]],
  [true, 'ReadWriteOnce', 7, '7', []],
  [true, 'ReadWriteOncePod', 6, '7', []],
])('a driver gets what its capabilities ask for (all: %s, %s)', async (hasAll, accessMode, mode, group, applied) => {
  Object.assign(world.capabilities, { countsWriters: hasAll, mountGroup: hasAll });
  world.volumeSize = '2Ki';
  world.driverSpec = { podInfoOnMount: true };
  const csi = {
    nodeStageSecretRef: { name: 's' },
    nodePublishSecretRef: { name: 'p' },
    nodeExpandSecretRef: { name: 'e' },
  };
  await start('p', { accessModes: [accessMode], csi });
  const { stage, publish, expand } = world.lastRequests;
  expect([stage, publish, expand].map(({ secrets }) => secrets.from)).toEqual(['s', 'p', 'e']);
  for (const request of [stage, publish]) {
    expect(request).toMatchObject({ publishContext: { lun: '7' }, volumeCapability: { accessMode: { mode } } });
    expect(request.volumeCapability.mount.volumeMountGroup).toBe(group);
  }
  expect(publish.volumeContext['csi.storage.k8s.io/pod.name']).toBe('p');
  expect(world.groups).toEqual(applied);
});

it('a volume is published again with fresh tokens where the driver requires it, and survives a failure of that', async () => {
  world.driverSpec = { tokenRequests: [{ audience: 'vault' }] };
  await start('p');
  const first = world.lastRequests.publish.volumeContext[TOKENS];
  await refresh();
  expect(world.calls).toEqual(['stage', 'publish']);
  Object.assign(world.driverSpec, { requiresRepublish: true, serviceAccountTokenInSecrets: true });
  await refresh();
  const { secrets, volumeContext } = world.lastRequests.publish;
  expect(JSON.parse(secrets[TOKENS]).vault.token).not.toBe(JSON.parse(first).vault.token);
  expect(volumeContext).toEqual({});
  fail('publish', { code: 13 });
  await refresh();
  await expect(refresh()).rejects.toThrow('publish failed');
  await stop('p');
  expect(world.isClean).toBe(true);
});

it('a driver gets only the kinds of volume that it supports', async () => {
  const pod = { metadata: { uid: 'i' } };
  world.controllerRuns = false;
  world.pods.set('i', { request: { pod, source: inlineSource(pod, 'v', { driver: 'd' }) }, isDeleted: false });
  await world.run(2_000);
  expect(world.pods.get('i').error.message).toContain('(only supports ["Persistent"])');
  world.driverSpec = { attachRequired: false, volumeLifecycleModes: ['Ephemeral'] };
  await start('p');
  expect(world.pods.get('p').error.message).toContain('volume mode "Persistent" not supported');
  await stop('i');
  expect(world.calls).toEqual(['publish', 'unpublish']);
});

describe('a volume that has grown', () => {
  function grow(step: string | undefined, capacity = '1Ki', spec = {}): void {
    world.volumeSize = '2Ki';
    const status = {
      capacity: { storage: capacity },
      allocatedResources: { storage: '2Ki' },
      allocatedResourceStatuses: { storage: step },
    };
    world.claim = { ...world.claim, spec, status: { ...status, conditions: [{ type: 'FileSystemResizePending' }] } };
  }

  it('is expanded once, before its pod starts', async () => {
    grow('NodeResizePending');
    await start('p');
    expect(world.claimPatches).toEqual([
      { allocatedResourceStatuses: { storage: 'NodeResizeInProgress' } },
      { allocatedResourceStatuses: null, capacity: { storage: '2Ki' }, conditions: [] },
    ]);
    await refresh();
    expect(world.lastRequests.expand.capacityRange).toEqual({ requiredBytes: 2048 });
    expect(world.events).toEqual([
      'Pod FileSystemResizeSuccessful',
      'PersistentVolumeClaim FileSystemResizeSuccessful',
    ]);
  });

  it.each([
    ['ControllerResizeInProgress', '1Ki', 'ReadWriteOnce', false],
    ['NodeResizeInProgress', '1Ki', 'ReadWriteOnce', true],
    [undefined, '2Ki', 'ReadWriteOnce', false],
    [undefined, '2Ki', 'ReadWriteMany', true],
  ])('in use, at step %s with a claim of %s for %s, is expanded: %s', async (step, capacity, mode, expected) => {
    await start('p');
    grow(step, capacity, { accessModes: [mode] });
    await refresh();
    expect(world.calls.includes('expand')).toBe(expected);
  });

  it('is not expanded for a pod that only reads', async () => {
    grow('NodeResizePending');
    await start('p', {}, true);
    expect(world.calls).toEqual(['stage', 'publish']);
    expect(world.events).toContain('Pod FileSystemResizeFailed');
  });

  it.each([
    ['Internal', 13, 'NodeResizeInProgress', 'NodeResizeError', false],
    ['Unavailable', 14, 'NodeResizeInProgress', 'FileSystemResizePending', false],
    ['OutOfRange', 11, 'NodeResizeInfeasible', 'NodeResizeError', true],
    ['FailedPrecondition', 9, 'NodeResizeInProgress', 'NodeResizeError', true],
  ])('shows the error %s in its claim', async (_, code, step, condition, runs) => {
    grow('NodeResizePending');
    fail('expand', { code });
    await start('p');
    const { allocatedResourceStatuses, conditions } = world.claim.status;
    expect([allocatedResourceStatuses.storage, conditions.at(-1).type, world.runs('p')]).toEqual([
      step,
      condition,
      runs,
    ]);
  });

  it('stays with its running pod while the expansion fails, which is retried', async () => {
    await start('p');
    grow('NodeResizePending');
    fail('expand', { code: 13 });
    await refresh();
    await refresh();
    expect(world.events).toContain('Pod VolumeResizeFailed');
    fail('expand', undefined);
    await world.until('the claim has grown', () => world.claim.status.capacity.storage === '2Ki');
  });
});

describe('a node that shares its host', () => {
  it('shows its own folder to plugins under the usual name, in both directions', () => {
    expect(realPath('/var/lib/kubelet/plugins/x', '/data/n1')).toBe('/data/n1/plugins/x');
    expect(realPath('/var/lib/kubelets', '/data/n1')).toBe('/var/lib/kubelets');
    const inPod = '/var/lib/kubelet/plugins/x/csi.sock';
    expect(pathForPlugin('/data/n1/pods/p', '/data/n1', inPod)).toBe('/var/lib/kubelet/pods/p');
    expect(pathForPlugin('/data/n1/pods/p', '/data/n1', '/data/n1/plugins/x/csi.sock')).toBe('/data/n1/pods/p');
  });
});

it.each([
  [{ seLinuxOptions: { level: 's0:c1' } }, ['seLinuxMount has no effect: the volume is relabelled file by file']],
  [{ seLinuxOptions: { level: 's0:c1' }, seLinuxChangePolicy: 'Recursive' }, []],
  [{}, []],
])('with a driver that has seLinuxMount, a pod with %j causes the warnings %j', async (context, warnings) => {
  world.driverSpec = { seLinuxMount: true };
  world.addPod('p');
  Object.assign(world.pods.get('p').request.pod.spec.securityContext, context);
  await world.run(10_000);
  expect([world.runs('p'), world.warnings]).toEqual([true, warnings]);
});
