import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ApiClient } from '@wherry/client';
import { Scope, seededRandom, silentLogger, VirtualClock } from '@wherry/daemon';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { HollowRuntime } from '../hollow/runtime/hollow-runtime.ts';

import { FakeApi } from '../testing/fake-api.ts';
import { putPod, startTestKubelet, statusOf } from '../testing/test-kubelet.ts';
import { claimedDevices } from './cdi.ts';
import { claimCheckpoint } from './checkpoint.ts';
import { ClaimManager } from './claim-manager.ts';
import { DraDrivers } from './dra-drivers.ts';
import { DraPlugin } from './dra-plugin.ts';

let folder: string;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'wherry-claims-'));
});
afterEach(async () => {
  vi.restoreAllMocks();
  await rm(folder, { recursive: true });
});

const resourceClaims = [{ name: 'gpu', resourceClaimName: 'c' }];
const podOf = (uid) => ({ metadata: { namespace: 'default', name: uid, uid }, spec: { resourceClaims } });
const putClaim = (api, podUids, uid = 'c1') =>
  api.put('resourceclaims', {
    metadata: { namespace: 'default', name: 'c', uid },
    status: {
      reservedFor: podUids.map((one) => ({ uid: one })),
      allocation: { devices: { results: [{ driver: 'd' }] } },
    },
  });

describe('ClaimManager', () => {
  const { signal } = new AbortController();
  function setUp() {
    const api = new FakeApi();
    const devices = [['x'], ['y/sub'], []].map((requestNames) => ({
      requestNames,
      cdiDeviceIds: [`d/gpu=${requestNames}`],
    }));
    const driver = { prepare: vi.fn(async () => devices), unprepare: vi.fn(async () => undefined) };
    const drivers = new Map([['d', driver]]);
    const start = async () => {
      const options = { client: new ApiClient(api), findDriver: (name) => drivers.get(name) };
      const manager = new ClaimManager({ ...options, checkpoint: claimCheckpoint(folder) });
      await manager.start();
      return manager;
    };
    return { api, driver, drivers, start };
  }

  it('records nothing for a pod whose claim is missing, not reserved or without its driver', async () => {
    const { api, drivers, start } = setUp();
    const manager = await start();
    const refuses = (message) => expect(manager.prepare(podOf('a'), signal)).rejects.toThrow(message);
    await refuses('fetch ResourceClaim c: resourceclaims "c" not found');
    putClaim(api, ['b']);
    await refuses('pod a (a) is not allowed to use ResourceClaim c (c1)');
    putClaim(api, ['a']);
    drivers.clear();
    await refuses('DRA driver d is not registered');
    expect(await manager.pods()).toEqual([]);
  });

  it('prepares a shared claim once, and unprepares it after its last pod, across a restart', async () => {
    const { api, driver, start } = setUp();
    putClaim(api, ['a', 'b']);
    const first = await start();
    await Promise.all(['a', 'b'].map((uid) => first.prepare(podOf(uid), signal)));
    expect(driver.prepare).toHaveBeenCalledOnce();
    const second = await start();
    const names = (...claims) => second.cdiDevices(podOf('a'), { resources: { claims } });
    expect(names()).toEqual([]);
    expect(names({ name: 'gpu' })).toEqual(['d/gpu=x', 'd/gpu=y/sub', 'd/gpu=']);
    expect(names({ name: 'gpu', request: 'y' })).toEqual(['d/gpu=y/sub', 'd/gpu=']);
    await second.tearDown('a');
    expect(driver.unprepare).not.toHaveBeenCalled();
    await second.tearDown('b');
    expect(driver.unprepare.mock.calls).toEqual([[{ namespace: 'default', name: 'c', uid: 'c1' }]]);
    expect(await (await start()).pods()).toEqual([]);
  });

  it('keeps a claim whose calls failed until it is unprepared', async () => {
    const { api, driver, start } = setUp();
    putClaim(api, ['a']);
    driver.prepare.mockRejectedValueOnce(new Error('busy'));
    driver.unprepare.mockRejectedValueOnce(new Error('still busy'));
    await expect((await start()).prepare(podOf('a'), signal)).rejects.toThrow('busy');
    const manager = await start();
    await expect(manager.tearDown('a')).rejects.toThrow('still busy');
    putClaim(api, ['b'], 'c2');
    await expect(manager.prepare(podOf('b'), signal)).rejects.toThrow('different UID c1 still exists');
    await manager.tearDown('a');
    await manager.prepare(podOf('b'), signal);
    expect(await manager.pods()).toEqual(['b']);
  });

  it('refuses a damaged checkpoint', async () => {
    await writeFile(join(folder, 'dra_manager_state'), '{"cla');
    await expect(setUp().start()).rejects.toThrow(/^failed to get checkpoint dra_manager_state: .*drain the node/);
  });
});

it('a pod starts once its claim is reserved, and reports its end only after the claim is unprepared', async () => {
  const clock = new VirtualClock();
  const kubelet = await startTestKubelet({
    runtime: new HollowRuntime({ clock, random: seededRandom(1) }),
    adapters: { clock },
  });
  onTestFinished(async () => void (await Promise.all([kubelet[Symbol.asyncDispose](), clock.advance(1_000)])));
  const { api } = kubelet;
  const advanceUntil = async (holds) => {
    for (let steps = 0; !holds(); steps++) {
      if (steps > 2_000) {
        throw new Error(`never came true: ${holds}`);
      }
      await clock.advance(100);
    }
  };
  const tearDown = vi.spyOn(ClaimManager.prototype, 'tearDown').mockRejectedValue(new Error('busy'));
  const pod = putPod(api, { name: 'a', spec: { resourceClaims, restartPolicy: 'Never' } });
  await advanceUntil(() => api.list('events').some(({ reason }) => reason === 'FailedPrepareDynamicResources'));
  await clock.advance(5_000);
  expect(statusOf(api, 'a').phase).toBe('Pending');
  putClaim(api, [pod.metadata.uid]);
  await advanceUntil(() => tearDown.mock.calls.length > 1);
  expect(statusOf(api, 'a').phase).toBe('Running');
  tearDown.mockRestore();
  await advanceUntil(() => statusOf(api, 'a').phase === 'Succeeded');
});

it('the slices of all drivers are deleted at the start, and those of a driver that stays away for 30 s', async () => {
  const clock = new VirtualClock();
  const scope = new Scope('test', silentLogger);
  onTestFinished(() => scope.close());
  const wiped = [];
  const client = { deleteCollection: async (_, { fieldSelector }) => wiped.push(fieldSelector) };
  const drivers = new DraDrivers({ client, nodeName: 'n', clock, logger: silentLogger, scope });
  const isConnected = vi.spyOn(DraPlugin.prototype, 'isConnected').mockReturnValue(true);
  const register = (service = 'v1.DRAPlugin') => drivers.register('d', join(folder, 'sock'), [service]);
  drivers.start();
  await expect(register('v2.DRAPlugin')).rejects.toThrow('none of services supported by the plugin (["v2.DRAPlugin"])');
  (await register())[Symbol.dispose]();
  await clock.advance(20_000);
  await register('v1beta1.DRAPlugin');
  await clock.advance(60_000);
  expect(wiped).toEqual(['spec.nodeName=n']);
  isConnected.mockReturnValue(false);
  await clock.advance(120_000);
  expect(wiped).toEqual(['spec.nodeName=n', 'spec.nodeName=n,spec.driver=d']);
});

describe('claimedDevices', () => {
  const spec = `
kind: d/gpu
containerEdits:
  mounts: [{ hostPath: /var/lib/kubelet/lib, containerPath: /lib/gpu, options: [ro] }]
devices:
  - { name: a, containerEdits: { env: [A=x=y], deviceNodes: [{ path: /dev/a, hostPath: /dev/zero }] } }
  - { name: b, containerEdits: { deviceNodes: [{ path: /dev/b, permissions: r }] } }
  - { name: hooked, containerEdits: { hooks: [{ hookName: createContainer, path: /bin/true }] } }`;
  async function resolve(runtime, ...names) {
    await writeFile(join(folder, 'd.yaml'), spec);
    await writeFile(join(folder, 'other.json'), '{');
    const options = { runtimeVersion: async () => runtime, rootDirectory: '/node', folders: [folder] };
    return claimedDevices(
      names.map((name) => `d/gpu=${name}`),
      options,
    );
  }

  it.each(['docker://20.10.24+dfsg1', 'docker://27.5.1', 'containerd://1.6.20~ds1'])(
    'stands in for %s',
    async (runtime) => {
      expect(await resolve(runtime, 'a', 'b')).toEqual({
        environment: new Map([['A', 'x=y']]),
        mounts: [{ hostPath: '/node/lib', containerPath: '/lib/gpu', readOnly: true, propagation: 'private' }],
        devices: [
          { hostPath: '/dev/zero', containerPath: '/dev/a', readOnly: false },
          { hostPath: '/dev/b', containerPath: '/dev/b', readOnly: true },
        ],
        cdiDevices: [],
      });
    },
  );

  it.each([
    ['docker://28.2.2', 'a'],
    ['containerd://v2.1.0', 'a'],
    ['cri-o://1.34.0', 'a'],
    ['containerd://1.7.24', 'hooked'],
  ])('leaves it to %s to resolve %s', async (runtime, name) => {
    expect(await resolve(runtime, name)).toMatchObject({ devices: [], cdiDevices: [`d/gpu=${name}`] });
  });

  it.each([
    ['hooked', /has no CDI.*the CDI spec has hooks/],
    ['none', /unresolvable CDI devices d\/gpu=none; cannot read .*other.json/],
  ])('refuses %s on a runtime without CDI', async (name, message) => {
    await expect(resolve('docker://20.10.24', name)).rejects.toThrow(message);
  });
});
