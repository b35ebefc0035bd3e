// The answers are those of containerd 1.7 for a pod that the official kubelet 1.34 has started.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { containerHash, isHashOf, officialContainerHash } from '../../podspec/container-hash.ts';
import { containerSpec, sandboxSpec } from '../../testing/specs.ts';
import { sandboxConfig } from './configs.ts';
import { CriRuntime } from './cri-runtime.ts';
import { criMessages, criMethods } from './messages.ts';
import { podCgroupName } from './official-pods.ts';

const throughWire = (type, value) => criMessages.decode(type, criMessages.encode(type, value));
const echo = { name: 'echo', image: 'wherry/echo:1' };
const ECHO_HASH = '197cc87';
const CGROUP = '/kubepods.slice/kubepods-besteffort.slice/kubepods-besteffort-podu.slice';

function containerd({ adoptsPods = true, labels = {}, ofSandbox = {}, ofContainer = {} } = {}) {
  const podLogsDirectory = mkdtempSync(join(tmpdir(), 'wherry-cri-'));
  onTestFinished(() => rmSync(podLogsDirectory, { recursive: true }));
  const ofPod = {
    ...labels,
    'io.kubernetes.pod.uid': 'u',
    'io.kubernetes.pod.name': 'p',
    'io.kubernetes.pod.namespace': 'n',
  };
  const sandbox = {
    id: 's',
    state: 0,
    metadata: { attempt: 1 },
    labels: ofPod,
    network: { ip: '10.244.0.5' },
    linux: { namespaces: { options: { pid: 1 } } },
    ...ofSandbox,
  };
  const container = {
    id: 'c',
    state: 1,
    metadata: { name: 'echo', attempt: 3 },
    image: { image: 'docker.io/wherry/echo:1' },
    imageRef: 'sha256:abc',
    labels: { ...ofPod, 'io.kubernetes.container.name': 'echo' },
    annotations: { 'io.kubernetes.container.hash': ECHO_HASH, 'io.kubernetes.pod.terminationGracePeriod': '7' },
    ...ofContainer,
  };
  const config = { hostname: 'p', linux: { cgroup_parent: CGROUP } };
  const select = (item, { filter }) => ({
    items: Object.entries(filter.labels).every(([key, value]) => item.labels[key] === value) ? [item] : [],
  });
  const answers = {
    ListPodSandbox: (request) => select(sandbox, request),
    ListContainers: (request) => select(container, request),
    PodSandboxStatus: () => ({ status: sandbox, info: { info: JSON.stringify({ pid: 41, config }) } }),
    ContainerStatus: () => ({ status: container, info: { info: '{"pid":42,"sandboxID":"s"}' } }),
  };
  const requests = {};
  const call = async (name, request = {}) => {
    requests[name] = throughWire(criMethods[name][0], request);
    return throughWire(criMethods[name][1], answers[name]?.(request) ?? {});
  };
  const owner = { cluster: 'c', node: 'n' };
  return { runtime: new CriRuntime({ owner, podLogsDirectory, adoptsPods, client: { call } }), requests };
}

it('reads a pod of the official kubelet', async () => {
  expect(await containerd().runtime.list()).toMatchObject([
    {
      uid: 'u',
      sandboxes: [{ id: 's', attempt: 1, ready: true, hostNetwork: false, ips: ['10.244.0.5'] }],
      containers: [{ name: 'echo', attempt: 3, sandboxId: 's', specHash: ECHO_HASH, graceSeconds: 7 }],
    },
  ]);
});

it.each([
  ["without upstream's name", { adoptsPods: false }],
  ['if another kubelet of Wherry has made it', { labels: { 'io.wherry.cluster': 'c', 'io.wherry.node': 'other' } }],
])('leaves a pod alone %s', async (_, options) => {
  expect(await containerd(options).runtime.list()).toEqual([]);
});

it('starts a container in its sandbox, with the annotations that the official kubelet reads', async () => {
  const { runtime, requests } = containerd();
  await runtime.createContainer({ ...containerSpec, sandboxId: 's', attempt: 4, officialSpecHash: ECHO_HASH });
  expect(requests.CreateContainer.sandboxConfig).toMatchObject({
    metadata: { name: 'p', namespace: 'n', uid: 'u', attempt: 1 },
    hostname: 'p',
    logDirectory: expect.stringMatching(/\/n_p_u$/),
    linux: { cgroupParent: CGROUP, security: { namespaces: { network: 0, pid: 1, ipc: 0 } } },
  });
  expect(requests.CreateContainer.config.annotations).toMatchObject({
    'io.kubernetes.container.hash': ECHO_HASH,
    'io.kubernetes.container.restartCount': '4',
  });
});

it('knows an unchanged container by the hash of either kubelet', () => {
  expect(officialContainerHash(echo)).toBe(ECHO_HASH);
  for (const hash of [ECHO_HASH, containerHash(echo)]) {
    expect([isHashOf(hash, echo), isHashOf(hash, { ...echo, image: 'wherry/echo:2' })]).toEqual([true, false]);
  }
});

it('finds the termination log and the preStop hook of a container by the annotations that it wrote', async () => {
  const writer = containerd();
  const preStop = { exec: { command: ['quit'] } };
  const recorded = { terminationMessagePath: 'result', terminationMessagePolicy: 'File', lifecycle: { preStop } };
  await writer.runtime.createContainer({ ...containerSpec, sandboxId: 's', recorded });
  const { annotations } = writer.requests.CreateContainer.config;
  expect(annotations).toMatchObject({
    'io.kubernetes.container.terminationMessagePath': 'result',
    'io.kubernetes.container.terminationMessagePolicy': 'File',
    'io.kubernetes.container.preStopHandler': '{"exec":{"command":["quit"]}}',
  });
  const mounts = [{ containerPath: '/result', hostPath: '/pods/u/containers/echo/9f2c01aa' }];
  const [pod] = await containerd({ ofContainer: { annotations, mounts } }).runtime.list();
  expect(pod.containers).toMatchObject([{ terminationLog: mounts[0].hostPath, preStop }]);
});

it('leaves resolv.conf to the runtime', () => {
  const owner = { cluster: 'c', node: 'n' };
  const resolver = { nameservers: ['10.96.0.10'], searches: ['svc'], options: ['ndots:5'] };
  const config = sandboxConfig({ owner, podLogsDirectory: '/' }, { ...sandboxSpec, resolver }, '');
  expect(throughWire('SandboxConfig', config).resolver).toEqual(resolver);
  expect(containerd().runtime.providesResolvConf).toBe(true);
});

it("knows the official kubelet's slice by the name of its unit", () => {
  expect([CGROUP, '/kubepods/podu'].map(podCgroupName)).toEqual(['kubepods-besteffort-podu.slice', '/kubepods/podu']);
});
