// Against a mock that answers as CRI-O does by default (server/sandbox_status.go with `drop_infra_ctr`).
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { containerSpec, podIdentity, sandboxSpec } from '../../testing/specs.ts';
import { containerLabels } from '../docker/labels.ts';
import { sandboxConfig } from './configs.ts';
import { usesSystemd } from './connect.ts';
import { CriRuntime } from './cri-runtime.ts';
import { criMessages, criMethods } from './messages.ts';
import { runningPodUids } from './statuses.ts';

const throughWire = (type, value) => criMessages.decode(type, criMessages.encode(type, value));

function crio({ containerState = 1, ip = '10.0.0.2' } = {}) {
  const podLogsDirectory = mkdtempSync(join(tmpdir(), 'wherry-cri-'));
  onTestFinished(() => rmSync(podLogsDirectory, { recursive: true }));
  const settings = { owner: { cluster: 'c', node: 'n' }, podLogsDirectory };
  const { labels, annotations } = sandboxConfig(settings, sandboxSpec, undefined);
  const sandbox = { id: 's', state: 0, labels, annotations, network: { ip } };
  const container = { id: 'c', state: containerState, labels: containerLabels(settings.owner, containerSpec) };
  const answers = {
    ListPodSandbox: { items: [sandbox] },
    PodSandboxStatus: { status: sandbox, info: { info: '{"runtimeSpec":{}}' } },
    ListContainers: { items: [{ ...container, imageRef: 'a.test/x@sha256:abc', imageId: 'used' }] },
    ContainerStatus: { status: container, info: { info: '{"pid":42}' } },
  };
  const requests = {};
  const call = async (name, request = {}) => {
    requests[name] = throughWire(criMethods[name][0], request);
    return throughWire(criMethods[name][1], answers[name] ?? {});
  };
  return { runtime: new CriRuntime({ ...settings, client: { call } }), requests };
}

it.each([
  ['that of a running container', 1, 42],
  ['none while no container runs', 2, undefined],
])('a sandbox without a process has as its PID %s', async (_, containerState, pid) => {
  const { sandboxes } = await crio({ containerState }).runtime.pod(podIdentity);
  expect(sandboxes.map((sandbox) => sandbox.pid)).toEqual([pid]);
});

it('says why it cannot connect a sandbox that has neither a process nor an address', async () => {
  await expect(crio({ ip: '' }).runtime.startSandbox('s')).rejects.toThrow('neither an address nor a process');
});

it('keeps an image that a container names by image_id', async () => {
  const { runtime, requests } = crio();
  await expect(runtime.removeImage('used')).rejects.toThrow('container c uses image used');
  await runtime.removeImage('unused');
  expect(requests.RemoveImage.image.image).toBe('unused');
});

it.each([true, false])('describes the pod as it is now to a later container, privileged: %s', async (privileged) => {
  const { runtime, requests } = crio();
  const security = { ...containerSpec.security, privileged };
  await runtime.createContainer({ ...containerSpec, security, podAnnotations: { added: 'later' } });
  expect(requests.CreateContainer.sandboxConfig).toMatchObject({
    hostname: 'p',
    annotations: { added: 'later' },
    linux: { security: { privileged } },
  });
});

it("a sandbox has its pod's labels, except those that the kubelet reads", () => {
  const spec = { ...sandboxSpec, ips: undefined, labels: { app: 'web', 'io.wherry.pod-ip': '10.0.0.9' } };
  const { labels } = sandboxConfig({ owner: {}, podLogsDirectory: '/' }, spec, undefined);
  expect([labels.app, labels['io.wherry.pod-ip']]).toEqual(['web', undefined]);
});

it.each([
  ['1.7.24~ds1', '1.7.24'],
  ['v2.1.0-rc.1', '2.1.0-rc.1'],
])('reports the version %s as %s', async (version, shown) => {
  const runtime = new CriRuntime({ name: 'containerd', client: { call: async () => ({ version }) } });
  expect(await runtime.version()).toBe(`containerd://${shown}`);
});

it('stops a sandbox that has to stay only once', async () => {
  const { runtime, requests } = crio();
  await runtime.pod(podIdentity);
  await runtime.remove('s');
  expect(requests.StopPodSandbox).toEqual({ id: 's' });
  requests.StopPodSandbox = undefined;
  await runtime.remove('s');
  expect(requests.StopPodSandbox).toBeUndefined();
});

it('takes a pod for running while its sandbox or a container does, whoever started it', async () => {
  const item = (uid, state) => ({ state, labels: { 'io.kubernetes.pod.uid': uid } });
  const lists = {
    ListPodSandbox: [item('a', 0), item('b', 1), item('c', 1)],
    ListContainers: [item('b', 1), item('c', 2)],
  };
  expect([...(await runningPodUids({ call: async (name) => ({ items: lists[name] }) }))]).toEqual(['a', 'b']);
});

it.each([
  [{ linux: { value: 0 } }, 'cgroupfs', true],
  [{ linux: { value: 1 } }, 'systemd', false],
  [{}, 'systemd', true],
])(
  'the cgroup driver of a runtime that answers %j, with %s configured, is systemd: %s',
  async (answer, configured, expected) => {
    const call = async (name) => throughWire(criMethods[name][1], answer);
    expect(await usesSystemd({ call }, configured)).toBe(expected);
  },
);
