// A kubelet on a node that is damaged, or has been repaired. The words are those of upstream's pkg/kubelet.
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { StatusError } from '@wherry/api';
import { seededRandom, silentLogger } from '@wherry/daemon';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { HollowRuntime } from './hollow/runtime/hollow-runtime.ts';
import { FakeApi } from './testing/fake-api.ts';
import {
  containerOf,
  hollowClock,
  isReady,
  putPod,
  startTestKubelet,
  type TestKubeletOptions,
  until,
} from './testing/test-kubelet.ts';

/** Like a real engine, it has only the containers that it has made. */
function newRuntime(missingImages = new Set<string>()): HollowRuntime {
  const runtime = new HollowRuntime({ clock: hollowClock, random: seededRandom(1), missingImages });
  Object.defineProperty(runtime, 'follow', { value: undefined });
  return runtime;
}

async function start(options: Partial<TestKubeletOptions>) {
  const lines: string[] = [];
  const log = ({ err }, message) => lines.push(err === undefined ? message : `${message}: ${err.message ?? err}`);
  const logger = { ...silentLogger, info: log, warn: log };
  const kubelet = await startTestKubelet({ runtime: newRuntime(), logger, run: async () => '', ...options });
  onTestFinished(() => kubelet[Symbol.asyncDispose]());
  return { ...kubelet, lines };
}

const warningsIn = (api: FakeApi) =>
  api
    .list('events')
    .filter(({ type }) => type === 'Warning')
    .map(({ reason, message }) => `${reason}: ${message}`);

describe.runIf(process.platform === 'linux')("with files that a pod has left on the node's disk", () => {
  async function startWith(files: (uid: string) => readonly string[]) {
    const rootDirectory = await mkdtemp(join(tmpdir(), 'wherry-repairs-'));
    onTestFinished(() => rm(rootDirectory, { recursive: true }));
    const api = new FakeApi();
    const { uid } = putPod(api, { name: 'a' }).metadata;
    for (const file of files(uid)) {
      await mkdir(dirname(join(rootDirectory, file)), { recursive: true });
      await writeFile(join(rootDirectory, file), '');
    }
    const directories = { node: join(rootDirectory, 'log'), pods: join(rootDirectory, 'log/pods') };
    const logs = { directories, limits: { bytesMax: -1, filesMax: 2 } };
    await start({ api, rootDirectory, hasDisk: true, config: { logs } });
    return { api, podFolder: join(rootDirectory, 'pods', uid) };
  }

  it.each([
    [['0.log'], 1],
    [['9.log', '10.log.20240101-000000.gz', 'notes'], 11],
    [['notes'], 0],
  ])('the logs %j give the restart count %i', async (names, count) => {
    const { api } = await startWith((uid) => names.map((name) => `log/pods/default_a_${uid}/c/${name}`));
    await until('the pod is ready', () => isReady(api, 'a'));
    expect(containerOf(api, 'a')?.restartCount).toBe(count);
  });

  it("an event tells why the pod's directory cannot be made", async () => {
    const { api, podFolder } = await startWith((uid) => [`pods/${uid}`]);
    await until('there is an event', () => warningsIn(api).length > 0);
    expect(warningsIn(api)[0]).toBe(
      `Failed: error making pod data directories: mkdir ${podFolder}: file already exists`,
    );
  });

  it("the status and an event tell why a container's file cannot be written", async () => {
    const { api, podFolder } = await startWith((uid) => [`pods/${uid}/containers`]);
    const message = `mkdir ${podFolder}/containers/c: not a directory`;
    await until('the status tells', () => containerOf(api, 'a')?.state?.waiting?.message !== undefined);
    expect(containerOf(api, 'a')?.state?.waiting).toEqual({ reason: 'CreateContainerConfigError', message });
    await until('there is an event', () => warningsIn(api).includes(`Failed: Error: ${message}`));
  });
});

it.each([
  ['pod', 'FailedSync: error syncing pod: input/output error'],
  ['createSandbox', 'FailedCreatePodSandBox: Failed to create pod sandbox: input/output error'],
  ['image', 'InspectFailed: Failed to inspect image "wherry-test/busybox:1": input/output error'],
  ['createContainer', 'Failed: Error: input/output error'],
  ['startContainer', 'FailedSync: error syncing pod: input/output error'],
])("a pod has an event if the runtime's %s fails in an unforeseen way", async (call, event) => {
  const runtime = newRuntime();
  vi.spyOn(runtime, call).mockRejectedValue(new Error('input/output error'));
  const { api } = await start({ runtime });
  putPod(api, { name: 'a' });
  await until('there is an event', () => warningsIn(api).length > 0);
  expect(warningsIn(api)[0]).toBe(event);
});

it('a restart is counted once if the runtime has lost the container, and the pod has waited for its image', async () => {
  const first = await start({});
  const { api } = first;
  putPod(api, { name: 'a', container: { image: 'own:1' } });
  await until('the pod is ready', () => isReady(api, 'a'));
  await first.stop();
  const second = await start({ api, runtime: newRuntime(new Set(['own:1'])) });
  await until('it waits', () => containerOf(api, 'a')?.state?.waiting?.reason === 'ErrImagePull');
  await second.stop();
  await start({ api });
  await until('the pod is ready again', () => isReady(api, 'a'));
  expect(containerOf(api, 'a')?.restartCount).toBe(1);
});

it('a kubelet that may not register also asks for its Lease, evicts no pod, and recovers', async () => {
  const api = new FakeApi();
  const serve = api.request.bind(api);
  const refusal = new StatusError({ status: 'Failure', code: 403, reason: 'Forbidden', message: 'forbidden' });
  const refusing = vi
    .spyOn(api, 'request')
    .mockImplementation((request) => (request.method === 'GET' ? serve(request) : Promise.reject(refusal)));
  const startEviction = vi.fn(() => () => []);
  const { lines } = await start({ api, adapters: { startEviction, mitigations: new Set() } });
  const [[{ nodeProblem }]] = startEviction.mock.calls;
  await until('the Lease is refused', () => lines.includes('Failed to ensure lease exists, will retry: forbidden'));
  expect(lines).toContain('Error getting the current node from lister: node "n1" not found');
  expect(lines).toContainEqual(
    expect.stringMatching(/^Unable to register node with API server, error getting existing node: .*: forbidden$/),
  );
  expect(nodeProblem()).toBe('node "n1" not found');
  refusing.mockRestore();
  await until('it has a Lease', () => api.list('leases').length > 0);
  expect(nodeProblem()).toBeUndefined();
});

it('a kubelet that starts, and starts again, warns of nothing', async () => {
  const api = new FakeApi();
  const warn = vi.fn();
  const logger = { ...silentLogger, warn, error: warn };
  for (const _ of ['first', 'second']) {
    api.requests.length = 0;
    const kubelet = await start({ api, logger });
    await until('it has asked for its Lease', () => api.requests.some((line) => line.includes('/leases')));
    await kubelet.stop();
  }
  expect(warn.mock.calls).toEqual([]);
});
