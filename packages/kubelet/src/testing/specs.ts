// Sample runtime specs for tests.
import type { NodeSettings } from '../runtime/docker/create-options.ts';
import type { ContainerSpec, SandboxSpec } from '../runtime/runtime.ts';

export const nodeSettings: NodeSettings = {
  owner: { cluster: 'c', node: 'n' },
  anchor: undefined,
  sandboxImage: 'pause',
  negativeOomScores: false,
  podPidsMax: -1,
  readOnlyIsRecursive: false,
  hostMaskedPaths: [],
  dataRoot: '/data',
  logLimits: { bytesMax: 10 << 20, filesMax: 5 },
};

export const podIdentity = { uid: 'u', name: 'p', namespace: 'ns' };

export const sandboxSpec: SandboxSpec = {
  pod: podIdentity,
  attempt: 0,
  hostname: 'p',
  domain: '',
  hostNetwork: false,
  hostPid: false,
  hostIpc: false,
  ips: ['10.0.0.2'],
  sysctls: {},
  runtimeHandler: undefined,
  graceSeconds: 30,
  cgroup: { qos: 'Burstable', limits: { cpuShares: 2, cpuQuotaMicros: 0, memoryBytes: 0 } },
};

export const containerSpec: ContainerSpec = {
  pod: podIdentity,
  sandboxId: 's',
  name: 'main',
  attempt: 2,
  specHash: 'h',
  graceSeconds: 30,
  image: 'x:1',
  imageId: 'i',
  imageInfo: { id: 'sha256:1', user: '1000' },
  command: ['/run'],
  args: undefined,
  environment: new Map([['A', 'b']]),
  workingDir: undefined,
  devices: [{ hostPath: '/dev/loop7', containerPath: '/dev/block', readOnly: true }],
  mounts: [{ hostPath: '/h', containerPath: '/c', readOnly: true, propagation: 'rslave' }],
  cgroup: { cpuShares: 512, cpuQuotaMicros: 25_000, cpuPeriodMicros: 100_000, memoryBytes: 1 << 20, oomScoreAdj: -997 },
  security: {
    user: undefined,
    group: 5,
    supplementalGroups: [7],
    nonRoot: false,
    privileged: false,
    readOnlyRoot: true,
    noNewPrivileges: true,
    addCapabilities: ['CAP_NET_ADMIN'],
    dropCapabilities: ['ALL'],
    seccomp: 'runtime',
    appArmor: undefined,
    isProcUnmasked: false,
  },
  tty: false,
  stdin: false,
  stdinOnce: false,
  stopSignal: undefined,
  processes: 'pod',
  runtimeHandler: undefined,
  hostIpc: false,
};
