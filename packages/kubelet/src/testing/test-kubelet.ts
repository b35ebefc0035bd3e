// A kubelet in this process for tests, with the API in memory.

import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ContainerStatus, Pod, PodSpec, PodStatus } from '@wherry/api';
import { ApiClient } from '@wherry/client';
import {
  type Clock,
  createMetrics,
  type Logger,
  Scope,
  seededRandom,
  silentLogger,
  systemClock,
  systemRandom,
} from '@wherry/daemon';
import { stallFreeClock } from '@wherry/daemon/testing';
import type { KubeletAdapters } from '../assembly/adapters.ts';
import { realMachine } from '../assembly/real-machine.ts';
import type { KubeletConfig } from '../config/kubelet-config.ts';
import { hollowAdapters, hollowNetworkPlugin } from '../hollow/adapters.ts';
import { HollowRuntime } from '../hollow/runtime/hollow-runtime.ts';
import { simulateDevices } from '../hollow/simulated-devices.ts';
import { type RunCommand, runCommand } from '../host/commands.ts';
import { machineInfo } from '../host/machine-info.ts';
import type { MachineInfo } from '../host/plan/machine.ts';
import { type Kubelet, startKubelet } from '../kubelet.ts';
import { StaticPods } from '../pods/static-pods.ts';
import type { Runtime } from '../runtime/runtime.ts';
import { FakeApi } from './fake-api.ts';

/** A kubelet waits a second at each step of a pod, and ten after a failure. Tests on real timers let that pass faster. */
const SPEED = 5;
const originMs = stallFreeClock.monotonicMs();
const startMs = stallFreeClock.now();
const elapsedMs = (): number => (stallFreeClock.monotonicMs() - originMs) * SPEED;
/** For hollow runtimes and their kubelets. Back-offs are measured in wall time, so that leaves out stalls too. */
export const hollowClock: Clock = {
  now: () => Math.floor(startMs + elapsedMs()),
  monotonicMs: elapsedMs,
  setTimer: (ms, callback) => stallFreeClock.setTimer(ms / SPEED, callback),
  sleep: (ms, signal) => stallFreeClock.sleep(ms / SPEED, signal),
};

export interface TestKubelet extends AsyncDisposable {
  readonly api: FakeApi;
  readonly kubelet: Kubelet;
  readonly rootDirectory: string;
  /** Stops the kubelet as a kill would: its containers keep running. */
  stop(): Promise<void>;
}

export interface TestKubeletOptions {
  readonly runtime: Runtime;
  readonly api?: FakeApi;
  readonly rootDirectory?: string;
  readonly config?: Partial<KubeletConfig>;
  readonly adapters?: Partial<KubeletAdapters>;
  readonly logger?: Logger;
  readonly run?: RunCommand;
  /** Gives a hollow runtime the files and volumes of a real node. */
  readonly hasDisk?: boolean;
}

export async function startTestKubelet(options: TestKubeletOptions): Promise<TestKubelet> {
  const api = options.api ?? new FakeApi();
  const logger = options.logger ?? silentLogger;
  const rootDirectory = options.rootDirectory ?? (await mkdtemp(join(tmpdir(), 'wherry-kubelet-')));
  const scope = new Scope('kubelet', logger);
  const config: KubeletConfig = {
    nodeName: 'n1',
    nodeIps: ['127.0.0.1'],
    labels: {},
    taints: [],
    register: true,
    rootDirectory,
    resolvConf: '/etc/resolv.conf',
    clusterDns: ['10.96.0.10'],
    clusterDomain: 'cluster.local',
    clusterCidrs: [],
    podCidrs: ['10.251.7.0/24'],
    podsMax: 20,
    cpu: '2',
    memory: '4Gi',
    capacityDivisor: 1,
    port: 10250,
    statusCheckMs: 1_000,
    leaseSeconds: 40,
    drainMs: 0,
    allowedUnsafeSysctls: [],
    manifestPath: undefined,
    imageGc: { high: 1, low: 1, ageMsMin: 0 },
    eviction: { thresholds: [], transitionMs: 0, softGraceMs: 0 },
    shutdown: { allMs: 30_000, criticalMs: 10_000 },
    ...options.config,
  };
  const isHollow = options.runtime instanceof HollowRuntime;
  const clock = isHollow ? hollowClock : systemClock;
  await mkdir(rootDirectory, { recursive: true });
  const { runtime } = options;
  const base = {
    client: new ApiClient(api),
    runtime,
    clock,
    // Kubelets on one real engine must not draw the same names.
    random: isHollow ? seededRandom(1) : systemRandom,
    logger,
    metrics: createMetrics(),
    scope,
    ...options.adapters,
  };
  const { manifestPath: path, nodeName } = config;
  const kubelet = await startKubelet(config, {
    ...base,
    machine: await machineWithoutReads(rootDirectory),
    statics: path === undefined ? undefined : new StaticPods({ ...base, path, nodeName }),
    networkPlugin: hollowNetworkPlugin,
    ...(runtime instanceof HollowRuntime && options.hasDisk !== true
      ? { ...hollowAdapters(runtime, base), onNode: simulateDevices(base) }
      : realMachine(config, { ...base, run: options.run ?? runCommand })),
    ...options.adapters,
  });
  return {
    api,
    kubelet,
    rootDirectory,
    stop: () => scope.close(),
    [Symbol.asyncDispose]: async () => {
      await scope.close();
      if (options.rootDirectory === undefined) {
        await rm(rootDirectory, { recursive: true, force: true });
      }
    },
  };
}

/** A virtual clock does not wait for a real disk, so the machine's files are read before the kubelet starts. */
async function machineWithoutReads(directory: string): Promise<MachineInfo> {
  const machine = await machineInfo(directory);
  const info = await machine.systemInfo('');
  return { ...machine, systemInfo: async (containerRuntimeVersion) => ({ ...info, containerRuntimeVersion }) };
}

export interface TestPodOptions {
  readonly name: string;
  readonly spec?: Partial<PodSpec>;
  readonly container?: Partial<PodSpec['containers'][number]>;
  readonly labels?: Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>>;
}

/** Stores a pod that is bound to the test's node already. */
export function putPod(api: FakeApi, options: TestPodOptions): Pod {
  const container = {
    name: 'c',
    image: 'wherry-test/busybox:1',
    imagePullPolicy: 'IfNotPresent',
    ...options.container,
  };
  const spec = {
    nodeName: 'n1',
    restartPolicy: 'Always',
    terminationGracePeriodSeconds: 2,
    containers: [container],
    ...options.spec,
  };
  const metadata = {
    name: options.name,
    namespace: 'default',
    generation: 1,
    labels: options.labels ?? {},
    ...(options.annotations !== undefined && { annotations: options.annotations }),
    uid: systemRandom.uuid(),
  };
  return api.put('pods', { apiVersion: 'v1', kind: 'Pod', metadata, spec, status: { phase: 'Pending' } });
}

export function podOf(api: FakeApi, name: string): Pod | undefined {
  return api.get('pods', 'default', name);
}

export function statusOf(api: FakeApi, name: string): PodStatus {
  return podOf(api, name)?.status ?? {};
}

export function containerOf(api: FakeApi, name: string): ContainerStatus | undefined {
  return statusOf(api, name).containerStatuses?.[0];
}

export function isReady(api: FakeApi, name: string): boolean {
  return statusOf(api, name).conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') === true;
}

/**
 * Polls until the condition holds.
 * @throws Error with `what` on a timeout
 */
export async function until(what: string, holds: () => unknown, timeoutMs = 60_000): Promise<void> {
  const endsAtMs = systemClock.monotonicMs() + timeoutMs;
  while (!holds()) {
    if (systemClock.monotonicMs() > endsAtMs) {
      throw new Error(`timed out waiting until ${what}`);
    }
    await systemClock.sleep(10);
  }
}
