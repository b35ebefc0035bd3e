// The Runtime implementation for the Container Runtime Interface (CRI).
// Upstream: pkg/kubelet/kuberuntime/kuberuntime_manager.go.

import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { type Clock, KeyedMutex, type Logger, makeFolders, pause } from '@wherry/daemon';
import { CgroupReader } from '../../cgroups/cgroup-files.ts';
import type { CgroupTimer } from '../../cgroups/cgroup-timer.ts';
import { ContainerCgroups } from '../../cgroups/container-cgroups.ts';
import { type CgroupLimits, type CgroupSettings, roundedQuota } from '../../cgroups/plan/container-cgroup.ts';
import type { MemoryUsage, ResourceUsage } from '../../cgroups/plan/resource-usage.ts';
import type { PodCgroups } from '../../cgroups/pod-cgroups.ts';
import { Semaphore } from '../../concurrency/semaphore.ts';
import { upperFolder } from '../docker/container-disk.ts';
import { throwRefused } from '../docker/errors.ts';
import { podOf } from '../docker/labels.ts';
import { unlessLeftBehind } from '../network-namespace.ts';
import type { RuntimePod, RuntimeSandbox } from '../plan/runtime-state.ts';
import type { LogLimits } from '../runtime.ts';
import {
  type ContainerDisk,
  type ContainerSpec,
  type ExecOptions,
  type ExecResult,
  type LogOptions,
  type PodIdentity,
  type Runtime,
  RuntimeError,
  type RuntimeHint,
  type SandboxSpec,
  type Session,
} from '../runtime.ts';
import { type CriSettings, containerConfig, resourcesOf, sandboxConfig, sandboxConfigFor } from './configs.ts';
import { type CriClient, unlessNotFound } from './cri-client.ts';
import { CriImages } from './cri-images.ts';
import { Hints } from './hints.ts';
import { readLog } from './log-reader.ts';
import { removeLog, rotateLog } from './log-rotation.ts';
import type { Listed } from './messages.ts';
import { podCgroupName } from './official-pods.ts';
import { type ContainerEntry, Statuses } from './statuses.ts';
import { openSession } from './streaming.ts';

export interface CriRuntimeOptions extends CriSettings {
  readonly timeCgroups?: CgroupTimer | undefined;
  readonly client: CriClient;
  /** The runtime's own, such as `containerd`. */
  readonly name: string;
  readonly hasGroupsPolicy: boolean;
  readonly ownsMachine: boolean;
  readonly groups: PodCgroups | undefined;
  readonly logLimits: LogLimits;
  /** How often the sizes of logs are checked. */
  readonly logCheckMs: number;
  readonly clock: Clock;
  readonly logger: Logger;
}

const STARTS_MAX = 6;
/** Output limit of a probe or hook. */
const OUTPUT_BYTES_MAX = 10 * 1024;

export class CriRuntime extends CriImages implements Runtime {
  readonly name: string;
  readonly ownsMachine: boolean;
  readonly providesResolvConf = true;
  readonly hasGroupsPolicy: boolean;
  networkProblem: string | undefined;
  readonly #options: CriRuntimeOptions;
  readonly #statuses: Statuses;
  /** A dead sandbox stays for its containers. Stopping it at each sync would run its CNI plugins each time. */
  readonly #stopped = new Set<string>();
  readonly #hints = new Hints();
  readonly #groups: ContainerCgroups;
  readonly #usage = new CgroupReader();
  readonly #starts = new Semaphore(STARTS_MAX);
  /** The removals of a pod run in the order of the calls: containers go before their sandbox. */
  readonly #removals = new KeyedMutex();

  constructor(options: CriRuntimeOptions) {
    super(options.client);
    this.#options = options;
    this.#groups = new ContainerCgroups(options.timeCgroups);
    this.name = options.name;
    this.ownsMachine = options.ownsMachine;
    this.hasGroupsPolicy = options.hasGroupsPolicy;
    this.#statuses = new Statuses(options.client, options);
    this.#groups.open(Promise.resolve(options.groups));
  }

  async version(): Promise<string> {
    const { version } = await this.client.call('Version');
    // As upstream, a suffix counts only if it is one of semantic versioning, which Debian's `~ds1` is not.
    const [, parsed = version] = /^v?(\d+(?:\.\d+)+(?:[-+][\w.+-]+$)?)/.exec(version) ?? [];
    return `${this.name}://${parsed}`;
  }

  async checkNetwork(): Promise<void> {
    const { status } = await this.client.call('Status');
    const bad = status.conditions.find((condition) => condition.type === 'NetworkReady' && !condition.status);
    this.networkProblem =
      bad && `container runtime network not ready: NetworkReady=false reason:${bad.reason} message:${bad.message}`;
  }

  async setPodCidrs(cidrs: readonly string[]): Promise<void> {
    await this.client.call('UpdateRuntimeConfig', { config: { network: { podCidr: cidrs.join() } } });
  }

  async list(): Promise<readonly RuntimePod[]> {
    // Taken before the list, so that nothing which is created meanwhile counts as gone.
    const gone = new Set([...this.#statuses.cachedIds(), ...this.#groups.containers]);
    const listed = await this.#statuses.list();
    for (const { id } of listed) {
      gone.delete(id);
    }
    for (const id of gone) {
      await this.#forget(id);
    }
    const byPod = Map.groupBy(listed, ({ labels }) => podOf(labels).uid);
    return Promise.all([...byPod.values()].map((items) => this.#podFrom(podOf(items[0]?.labels ?? {}), items)));
  }

  async pod(identity: PodIdentity): Promise<RuntimePod> {
    return this.#podFrom(identity, await this.#statuses.list(identity.uid));
  }

  async #podFrom(identity: PodIdentity, listed: readonly Listed[]): Promise<RuntimePod> {
    const entries = (await Promise.all(listed.map((item) => this.#statuses.of(item)))).filter((entry) => !!entry);
    const sandboxes = entries.filter((entry) => 'sandbox' in entry);
    const containers = entries.filter((entry) => 'container' in entry);
    for (const { sandbox, config } of sandboxes) {
      this.#groups.note(sandbox.id, podCgroupName(config.linux.cgroupParent));
    }
    const { quotaStepMicros } = this.#groups;
    return {
      ...identity,
      sandboxes: sandboxes
        .map(({ sandbox }) => this.#withCgroupAndProcess(sandbox, containers))
        .sort((left, right) => right.createdAtMs - left.createdAtMs),
      containers: containers
        .map(({ container }) => ({ ...container, quotaStepMicros }))
        .sort((left, right) => right.attempt - left.attempt),
    };
  }

  /** A sandbox without a process of its own takes that of one of its containers. */
  #withCgroupAndProcess(sandbox: RuntimeSandbox, containers: readonly ContainerEntry[]): RuntimeSandbox {
    const cgroup = sandbox.ready ? this.#groups.state(sandbox.id) : undefined;
    const running = containers.find(({ pid, container }) => pid > 0 && container.sandboxId === sandbox.id);
    const pid = sandbox.pid ?? running?.pid;
    const found = { ...sandbox, ...(cgroup && { cgroup }), ...(pid !== undefined && { pid }) };
    // The kubelet of a virtual node runs in that node's namespace.
    return unlessLeftBehind(found, this.ownsMachine ? undefined : process.pid);
  }

  async watch(onHint: (hint: RuntimeHint) => void, signal: AbortSignal): Promise<void> {
    const list = () => this.#statuses.list();
    await Promise.all([this.#hints.watch(list, onHint, this.#options, signal), this.maintain(signal)]);
  }

  /** Rotates logs, and asks whether the runtime's network is ready. */
  async maintain(signal: AbortSignal): Promise<void> {
    const { clock, logger, logLimits, logCheckMs } = this.#options;
    while (await pause(clock, logCheckMs, signal)) {
      try {
        await this.checkNetwork();
      } catch {
        // The PLEG reports a runtime that does not answer.
        continue;
      }
      for (const id of this.#statuses.cachedIds()) {
        const entry = this.#statuses.cached(id);
        if (entry === undefined || !('container' in entry) || entry.container.phase !== 'running') {
          continue;
        }
        await rotateLog(entry.logPath, logLimits, clock.now(), () =>
          this.client.call('ReopenContainerLog', { id }),
        ).catch((error: unknown) => logger.warn({ err: error, path: entry.logPath }, 'cannot rotate a container log'));
      }
    }
  }

  /** CRI creates and starts a sandbox in one call. */
  async createSandbox(spec: SandboxSpec, signal?: AbortSignal): Promise<string> {
    const { pod, cgroup, runtimeHandler } = spec;
    const group = await this.#groups.newName(cgroup, pod.uid);
    const config = sandboxConfig(this.#options, spec, group);
    await this.#groups.make(cgroup, pod.uid);
    try {
      const { id } = await this.#starts.run(
        () => this.client.call('RunPodSandbox', { config, runtimeHandler }),
        signal,
      );
      this.#groups.note(id, group);
      await this.#statuses.sandbox(id);
      return id;
    } catch (error) {
      if (group !== undefined) {
        await this.#options.groups?.remove(group);
      }
      throw error;
    }
  }

  async startSandbox(id: string): Promise<number> {
    const { pid, sandbox } = await this.#statuses.cachedSandbox(id);
    if (pid === 0 && !sandbox.hostNetwork) {
      throw new RuntimeError(
        'refused',
        `cannot connect sandbox ${id}: ${this.name} reports neither an address nor a process`,
      );
    }
    return pid;
  }

  async wiredAddresses(id: string): Promise<readonly string[] | undefined> {
    const { sandbox } = await this.#statuses.cachedSandbox(id);
    return sandbox.isWiredByOthers === true ? sandbox.ips : undefined;
  }

  async stopSandbox(id: string): Promise<void> {
    if (!this.#stopped.has(id)) {
      await this.client.call('StopPodSandbox', { id }).catch(unlessNotFound);
    }
    if (this.#statuses.cached(id) !== undefined) {
      this.#stopped.add(id);
    }
    await this.#groups.ended(id);
  }

  async createContainer(spec: ContainerSpec, signal?: AbortSignal): Promise<string> {
    // An older runtime would ignore the field and grant the image's groups.
    if (spec.security.strictGroups === true && !this.#options.hasGroupsPolicy) {
      throw new RuntimeError('refused', 'SupplementalGroupsPolicy=Strict is not supported in this node');
    }
    const { sandboxId } = spec;
    const sandboxConfig = sandboxConfigFor(spec, (await this.#statuses.cachedSandbox(sandboxId)).config);
    await makeFolders(join(sandboxConfig.logDirectory, spec.name), 0o755);
    const cgroup = roundedQuota(spec.cgroup, this.#groups.quotaStepMicros);
    const config = containerConfig(this.#options, { ...spec, cgroup }, sandboxConfig);
    const create = () => this.client.call('CreateContainer', { sandboxId, config, sandboxConfig });
    return (await this.#starts.run(create, signal)).id;
  }

  async startContainer(id: string, signal?: AbortSignal): Promise<void> {
    await this.#starts.run(() => this.client.call('StartContainer', { id }), signal);
    const { pod } = await this.#statuses.container(id);
    this.#hints.note(id, pod.uid, 'start');
  }

  async updateContainer(id: string, cgroup: CgroupSettings): Promise<void> {
    const resources = resourcesOf(this.#options, roundedQuota(cgroup, this.#groups.quotaStepMicros));
    await this.client.call('UpdateContainerResources', { id, resources });
    await this.#statuses.container(id);
  }

  resizePod(sandboxId: string, limits: CgroupLimits): Promise<void> {
    return this.#groups.resize(sandboxId, limits).catch(throwRefused);
  }

  async stopContainer(id: string, graceMs: number): Promise<void> {
    const request = { id, timeoutSeconds: Math.ceil(graceMs / 1000) };
    await this.client.call('StopContainer', request, this.client.timeoutMs + graceMs).catch(unlessNotFound);
    const known = this.#statuses.cached(id);
    if (known !== undefined) {
      this.#hints.note(id, known.pod.uid, 'die');
    }
  }

  async remove(id: string): Promise<void> {
    const entry = await this.#statuses.find(id);
    if (entry === undefined) {
      return;
    }
    await this.#removals.run(entry.pod.uid, async () => {
      if ('container' in entry) {
        await this.client.call('RemoveContainer', { id }).catch(unlessNotFound);
        await removeLog(entry.logPath);
      } else {
        await this.stopSandbox(id);
        // CRI would remove its containers too, which hold the restart counts and the last logs.
        if ((await this.client.call('ListContainers', { filter: { sandboxId: id } })).items.length > 0) {
          return;
        }
        await this.client.call('RemovePodSandbox', { id }).catch(unlessNotFound);
        if ((await this.#statuses.list(entry.pod.uid)).length === 0) {
          await rm(entry.config.logDirectory, { recursive: true, force: true });
        }
      }
      await this.#forget(id);
      this.#hints.note(id, entry.pod.uid, 'destroy');
    });
  }

  async #forget(id: string): Promise<void> {
    this.#statuses.forget(id);
    this.#stopped.delete(id);
    this.#usage.forget(id);
    await this.#groups.removed(id);
  }

  async exec(id: string, command: readonly string[], timeoutMs: number): Promise<ExecResult> {
    const request = { id, command, timeoutSeconds: Math.max(1, Math.ceil(timeoutMs / 1000)) };
    const { stdout, stderr, exitCode } = await this.client
      .call('ExecSync', request, this.client.timeoutMs + timeoutMs)
      .catch((cause: RuntimeError) => {
        throw cause.failure === 'timeout' ? new RuntimeError('timeout', 'command timed out', { cause }) : cause;
      });
    return { exitCode, output: Buffer.concat([stdout, stderr]).toString('utf8', 0, OUTPUT_BYTES_MAX) };
  }

  async openExec(id: string, options: ExecOptions): Promise<Session> {
    const { url } = await this.client.call('Exec', { id, ...options, stdout: true, stderr: !options.tty });
    return openSession(url, options);
  }

  async attach(id: string, options: { readonly tty: boolean; readonly stdin: boolean }): Promise<Session> {
    const { url } = await this.client.call('Attach', { id, ...options, stdout: true, stderr: !options.tty });
    return openSession(url, options);
  }

  async logs(id: string, options: LogOptions, signal: AbortSignal): Promise<Readable> {
    const { logPath: path } = await this.#statuses.container(id);
    // The pod's worker keeps the cached status current.
    const isRunning = () => (this.#statuses.cached(id)?.pid ?? 0) > 0;
    return readLog({ path, isRunning, clock: this.#options.clock }, options, signal);
  }

  usage(id: string): ResourceUsage | undefined {
    const pid = this.#statuses.cached(id)?.pid ?? 0;
    return pid === 0 ? undefined : this.#usage.usage(id, pid, this.#options.clock.now());
  }

  podUsage(sandboxId: string): ResourceUsage | undefined {
    return this.#groups.usage(sandboxId, this.#options.clock.now());
  }

  podsMemory(): MemoryUsage | undefined {
    return this.#groups.memoryOfAll(this.#options.clock.now());
  }

  disk(id: string): ContainerDisk {
    const entry = this.#statuses.cached(id);
    if (entry === undefined || !('container' in entry)) {
      return {};
    }
    const writableLayer = upperFolder(id, entry.pid);
    return { log: entry.logPath, logFormat: 'cri', ...(writableLayer !== undefined && { writableLayer }) };
  }
}
