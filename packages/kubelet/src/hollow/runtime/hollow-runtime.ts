// A Runtime whose containers exist only in memory, so that one process can simulate thousands of nodes. Delays come
// from pod annotations and pass on the injected clock.

import type { BoundPod } from '@wherry/api';
import type { Clock, Random, Timer } from '@wherry/daemon';
import type { PodSource } from '../../apiclient/pod-source.ts';
import type { CgroupSettings } from '../../cgroups/plan/container-cgroup.ts';
import type { ResourceUsage } from '../../cgroups/plan/resource-usage.ts';
import {
  KILLED_EXIT_CODE,
  type RuntimeContainer,
  type RuntimePod,
  type RuntimeSandbox,
} from '../../runtime/plan/runtime-state.ts';
import {
  type ContainerDisk,
  type ContainerSpec,
  type ExecResult,
  type HeldImage,
  type ImageInfo,
  type LogOptions,
  type PodIdentity,
  type PullPurpose,
  type RegistryAuth,
  type Runtime,
  RuntimeError,
  type RuntimeHint,
  type SandboxSpec,
  type Session,
} from '../../runtime/runtime.ts';
import { type HollowBehaviour, type HollowDefaults, hollowBehaviour } from '../plan/behaviour.ts';
import { recoveredPod } from '../plan/recovery.ts';
import { type HollowUsage, hollowUsage, usageSince } from '../plan/usage.ts';
import { HollowImages } from './hollow-images.ts';
import { type ContainerLog, hollowLines, readLog } from './hollow-log.ts';

export interface HollowRuntimeOptions {
  readonly clock: Clock;
  readonly random: Random;
  /** @default 20 ms to start, 10 ms to stop, none to pull */
  readonly defaults?: Partial<HollowDefaults>;
  /** Images that no registry has. */
  readonly missingImages?: Pick<ReadonlySet<string>, 'has'>;
  /** Why another image cannot be pulled. By default every one can. */
  readonly pullFailure?: (reference: string) => string | undefined;
}

interface HollowPod {
  readonly identity: PodIdentity;
  readonly sandboxes: Map<string, RuntimeSandbox>;
  readonly containers: Map<string, RuntimeContainer>;
}

const builtInDefaults: HollowDefaults = { pullMs: 0, startMs: 20, stopMs: 10 };

export class HollowRuntime implements Runtime {
  readonly name = 'hollow' as const;
  readonly #options: HollowRuntimeOptions;
  readonly #defaults: HollowDefaults;
  readonly #pods = new Map<string, HollowPod>();
  /** The pod of each sandbox and container, by ID. */
  readonly #owners = new Map<string, HollowPod>();
  /** Timers of containers that will exit by themselves. */
  readonly #exitTimers = new Map<string, Timer>();
  /** The last reported CPU time of each container. */
  readonly #used = new Map<string, { readonly atMs: number; readonly cpuNanos: number }>();
  readonly #images: HollowImages;
  readonly #watchers = new Set<(hint: RuntimeHint) => void>();
  /** The pods as the API has them, with the annotations that decide how their containers behave. */
  protected source: PodSource | undefined;

  constructor(options: HollowRuntimeOptions) {
    this.#options = options;
    this.#defaults = { ...builtInDefaults, ...options.defaults };
    this.#images = new HollowImages(options.clock, (reference) => {
      if (options.missingImages?.has(reference)) {
        return `manifest for ${reference} not found: manifest unknown`;
      }
      return options.pullFailure?.(reference);
    });
  }

  follow(pods: PodSource): void {
    this.source = pods;
    for (const pod of pods.list()) {
      const found = recoveredPod(pod);
      if (found !== undefined && !this.#pods.has(found.uid)) {
        this.#adopt(found);
      }
    }
  }

  #adopt(found: RuntimePod): void {
    const { uid, name, namespace } = found;
    const pod = this.#ensurePod({ uid, name, namespace });
    for (const sandbox of found.sandboxes) {
      this.#storeSandbox(pod, sandbox);
    }
    for (const container of found.containers) {
      this.#storeContainer(pod, container);
      this.#images.add(container.image);
      if (container.phase === 'running') {
        this.scheduleExit(pod.identity, container);
      }
    }
  }

  #ensurePod(identity: PodIdentity): HollowPod {
    const known = this.#pods.get(identity.uid);
    if (known !== undefined) {
      return known;
    }
    const pod: HollowPod = { identity, sandboxes: new Map(), containers: new Map() };
    this.#pods.set(identity.uid, pod);
    return pod;
  }

  #storeSandbox(pod: HollowPod, sandbox: RuntimeSandbox): void {
    pod.sandboxes.set(sandbox.id, sandbox);
    this.#owners.set(sandbox.id, pod);
  }

  #storeContainer(pod: HollowPod, container: RuntimeContainer): void {
    pod.containers.set(container.id, container);
    this.#owners.set(container.id, pod);
  }

  specOf(identity: PodIdentity): BoundPod | undefined {
    const pod = this.source?.get(`${identity.namespace}/${identity.name}`);
    return pod?.metadata.uid === identity.uid ? pod : undefined;
  }

  #behaviour(identity: PodIdentity, container: string): HollowBehaviour {
    return hollowBehaviour(this.specOf(identity) ?? {}, container, this.#defaults);
  }

  /**
   * A container's behaviour and age.
   * @throws RuntimeError
   */
  inspect(id: string): { readonly behaviour: HollowBehaviour; readonly ageMs: number } {
    const { pod, container } = this.find(id);
    const ageMs = this.#options.clock.now() - (container.startedAtMs ?? container.createdAtMs);
    return { behaviour: this.#behaviour(pod.identity, container.name), ageMs };
  }

  version(): Promise<string> {
    return Promise.resolve('hollow://1');
  }

  list(): Promise<readonly RuntimePod[]> {
    return Promise.resolve([...this.#pods.values()].map((pod) => this.#snapshot(pod)));
  }

  pod(identity: PodIdentity): Promise<RuntimePod> {
    const pod = this.#pods.get(identity.uid);
    return Promise.resolve(pod === undefined ? { ...identity, sandboxes: [], containers: [] } : this.#snapshot(pod));
  }

  #snapshot(pod: HollowPod): RuntimePod {
    return {
      ...pod.identity,
      sandboxes: [...pod.sandboxes.values()].sort((left, right) => right.attempt - left.attempt),
      containers: [...pod.containers.values()].sort((left, right) => right.attempt - left.attempt),
    };
  }

  watch(onHint: (hint: RuntimeHint) => void, signal: AbortSignal): Promise<void> {
    this.#watchers.add(onHint);
    onHint({ kind: 'resync' });
    return new Promise((resolve) => {
      const stop = () => {
        this.#watchers.delete(onHint);
        for (const timer of this.#exitTimers.values()) {
          timer.cancel();
        }
        resolve();
      };
      if (signal.aborted) {
        stop();
      } else {
        signal.addEventListener('abort', stop, { once: true });
      }
    });
  }

  #hint(podUid: string, id: string, action: 'start' | 'die' | 'destroy'): void {
    for (const watcher of this.#watchers) {
      watcher({ kind: 'container', podUid, id, action });
    }
  }

  /** 64 hexadecimal digits, as a real engine gives. */
  #newId(): string {
    return Buffer.from(this.#options.random.bytes(32)).toString('hex');
  }

  createSandbox(spec: SandboxSpec): Promise<string> {
    const pod = this.#ensurePod(spec.pod);
    const id = this.#newId();
    const sandbox: RuntimeSandbox = {
      id,
      podUid: spec.pod.uid,
      attempt: spec.attempt,
      ready: false,
      createdAtMs: this.#options.clock.now(),
      hostNetwork: spec.hostNetwork,
      ...(spec.ips !== undefined && { ips: spec.ips }),
    };
    this.#storeSandbox(pod, sandbox);
    return Promise.resolve(id);
  }

  async startSandbox(id: string): Promise<number> {
    const pod = this.#owners.get(id);
    const sandbox = pod?.sandboxes.get(id);
    if (pod === undefined || sandbox === undefined) {
      throw new RuntimeError('refused', `No such container: ${id}`);
    }
    pod.sandboxes.set(id, { ...sandbox, ready: true, pid: 1 });
    this.#hint(pod.identity.uid, id, 'start');
    return 1;
  }

  async stopSandbox(id: string): Promise<void> {
    const pod = this.#owners.get(id);
    const sandbox = pod?.sandboxes.get(id);
    if (pod === undefined || sandbox === undefined || !sandbox.ready) {
      return;
    }
    const { pid: _, ...rest } = sandbox;
    pod.sandboxes.set(id, { ...rest, ready: false });
    this.#hint(pod.identity.uid, id, 'die');
    for (const container of pod.containers.values()) {
      if (container.sandboxId === id && container.phase === 'running') {
        this.exit(container.id, KILLED_EXIT_CODE);
      }
    }
  }

  createContainer(spec: ContainerSpec): Promise<string> {
    const pod = this.#pods.get(spec.pod.uid);
    if (pod?.sandboxes.get(spec.sandboxId) === undefined) {
      return Promise.reject(new RuntimeError('refused', `No such container: ${spec.sandboxId}`));
    }
    const id = this.#newId();
    const { name, attempt, specHash, image, imageId, sandboxId, graceSeconds } = spec;
    const container: RuntimeContainer = {
      id,
      podUid: spec.pod.uid,
      name,
      attempt,
      specHash,
      phase: 'created',
      createdAtMs: this.#options.clock.now(),
      image,
      imageId,
      sandboxId,
      graceSeconds,
    };
    this.#storeContainer(pod, container);
    return Promise.resolve(id);
  }

  async startContainer(id: string): Promise<void> {
    const created = this.find(id);
    await this.#options.clock.sleep(this.#behaviour(created.pod.identity, created.container.name).startMs);
    const { pod, container } = this.find(id);
    const running: RuntimeContainer = { ...container, phase: 'running', startedAtMs: this.#options.clock.now() };
    pod.containers.set(id, running);
    this.scheduleExit(pod.identity, running);
    this.#hint(pod.identity.uid, id, 'start');
  }

  async updateContainer(id: string, { cpuShares, cpuQuotaMicros, memoryBytes }: CgroupSettings): Promise<void> {
    const { pod, container } = this.find(id);
    pod.containers.set(id, { ...container, cgroup: { cpuShares, cpuQuotaMicros, memoryBytes } });
  }

  async resizePod(): Promise<void> {}

  /** Schedules the container's exit relative to its start time, so that it survives a restart of this process. */
  protected scheduleExit(identity: PodIdentity, container: RuntimeContainer): void {
    const { runMs, exitCode } = this.#behaviour(identity, container.name);
    if (!Number.isFinite(runMs)) {
      return;
    }
    const { clock } = this.#options;
    const leftMs = (container.startedAtMs ?? clock.now()) + runMs - clock.now();
    const timer = clock.setTimer(Math.max(0, leftMs), () => this.exit(container.id, exitCode));
    this.#exitTimers.set(container.id, timer);
  }

  async stopContainer(id: string, graceMs: number): Promise<void> {
    const found = this.#lookUp(id);
    if (found === undefined || found.container.phase !== 'running') {
      return;
    }
    const { stopMs } = this.#behaviour(found.pod.identity, found.container.name);
    await this.#options.clock.sleep(Math.min(graceMs, stopMs));
    this.exit(id, stopMs > graceMs ? KILLED_EXIT_CODE : 0);
  }

  /** Ends a container as if its process had exited. */
  exit(id: string, exitCode: number, reason = exitCode === 0 ? 'Completed' : 'Error', message?: string): void {
    this.#cancelExit(id);
    const found = this.#lookUp(id);
    if (found === undefined || found.container.phase === 'exited') {
      return;
    }
    const { pod, container } = found;
    const finishedAtMs = this.#options.clock.now();
    const startedAtMs = container.startedAtMs ?? finishedAtMs;
    const end = { startedAtMs, finishedAtMs, exitCode, reason, ...(message !== undefined && { message }) };
    pod.containers.set(id, { ...container, phase: 'exited', ...end });
    this.#hint(pod.identity.uid, id, 'die');
  }

  #cancelExit(id: string): void {
    this.#exitTimers.get(id)?.cancel();
    this.#exitTimers.delete(id);
  }

  async remove(id: string): Promise<void> {
    this.#cancelExit(id);
    const pod = this.#owners.get(id);
    if (pod === undefined) {
      return;
    }
    this.#owners.delete(id);
    this.#used.delete(id);
    pod.containers.delete(id);
    pod.sandboxes.delete(id);
    if (pod.containers.size === 0 && pod.sandboxes.size === 0) {
      this.#pods.delete(pod.identity.uid);
    }
    this.#hint(pod.identity.uid, id, 'destroy');
  }

  #lookUp(id: string): { readonly pod: HollowPod; readonly container: RuntimeContainer } | undefined {
    const pod = this.#owners.get(id);
    const container = pod?.containers.get(id);
    return pod === undefined || container === undefined ? undefined : { pod, container };
  }

  protected find(id: string): { readonly pod: HollowPod; readonly container: RuntimeContainer } {
    const found = this.#lookUp(id);
    if (found === undefined) {
      throw new RuntimeError('not-found', `No such container: ${id}`);
    }
    return found;
  }

  image(reference: string): Promise<ImageInfo | undefined> {
    return Promise.resolve(this.#images.get(reference));
  }

  images(): Promise<readonly ImageInfo[]> {
    return Promise.resolve(this.#images.list());
  }

  readonly pinnedImages: readonly string[] = [];

  holdImage(): Promise<HeldImage> {
    return Promise.resolve({ layers: [], archive: () => Promise.resolve(emptyArchive()) });
  }

  async releaseImages(): Promise<void> {}

  async removeImage(id: string): Promise<void> {
    this.#images.remove(id);
  }

  async pullImage(reference: string, _auth?: RegistryAuth, signal?: AbortSignal, wanted?: PullPurpose): Promise<void> {
    const behaviour = wanted?.container === undefined ? undefined : this.#behaviour(wanted.pod, wanted.container);
    await this.#images.pull(reference, behaviour?.pullMs ?? this.#defaults.pullMs, behaviour?.pullFailure, signal);
  }

  /** Exec hooks and probes always succeed. */
  exec(containerId: string): Promise<ExecResult> {
    this.find(containerId);
    return Promise.resolve({ exitCode: 0, output: '' });
  }

  openExec(containerId: string): Promise<Session> {
    return this.#refuse(containerId);
  }

  attach(containerId: string): Promise<Session> {
    return this.#refuse(containerId);
  }

  #refuse(containerId: string): Promise<never> {
    const { name } = this.find(containerId).container;
    // The message has no colon, because kubectl would parse it as YAML and show nothing.
    const message = `container "${name}" is simulated (its node is hollow), there is no process to talk to`;
    return Promise.reject(new RuntimeError('refused', message));
  }

  logs(containerId: string, options?: LogOptions, signal?: AbortSignal): Promise<AsyncIterable<Buffer>> {
    const { pod } = this.find(containerId);
    const read = () => {
      const container = this.#lookUp(containerId)?.container;
      if (container === undefined) {
        return { lines: [], dropped: 0, isRunning: false };
      }
      return { ...this.logOf(pod.identity, container), isRunning: container.phase === 'running' };
    };
    return Promise.resolve(readLog(read, options, this.#options.clock, signal));
  }

  protected logOf(pod: PodIdentity, container: RuntimeContainer): ContainerLog {
    return { lines: hollowLines(pod, container), dropped: 0 };
  }

  readonly ownsMachine = false;

  usage(id: string): ResourceUsage | undefined {
    const found = this.#lookUp(id);
    if (found?.container.phase !== 'running') {
      return undefined;
    }
    const { pod, container } = found;
    const atMs = this.#options.clock.now();
    const before = this.#used.get(id) ?? { atMs: container.startedAtMs ?? atMs, cpuNanos: 0 };
    const usage = usageSince(before, atMs, this.usageOf(pod.identity, container));
    this.#used.set(id, { atMs, cpuNanos: usage.cpuNanos });
    return usage;
  }

  protected usageOf(pod: PodIdentity, container: RuntimeContainer): HollowUsage {
    return hollowUsage(this.specOf(pod) ?? {}, container.name);
  }

  podUsage(): undefined {
    return undefined;
  }

  podsMemory(): undefined {
    return undefined;
  }

  disk(): ContainerDisk {
    return {};
  }
}

async function* emptyArchive(): AsyncGenerator<Buffer> {}
