// The Runtime implementation for a Docker engine.

import type { Readable } from 'node:stream';
import type { SELinuxOptions } from '@wherry/api';
import type { Clock, Logger } from '@wherry/daemon';
import { architectureOf, ensureImages, sandboxImage } from '@wherry/images';
import type Docker from 'dockerode';
import type { ContainerCreateOptions } from 'dockerode';
import type { CgroupTimer } from '../../cgroups/cgroup-timer.ts';
import { ContainerCgroups } from '../../cgroups/container-cgroups.ts';
import { type CgroupLimits, type CgroupSettings, roundedQuota } from '../../cgroups/plan/container-cgroup.ts';
import type { CgroupUpdate } from '../../cgroups/plan/pod-cgroup.ts';
import type { MemoryUsage, ResourceUsage } from '../../cgroups/plan/resource-usage.ts';
import type { PodCgroups } from '../../cgroups/pod-cgroups.ts';
import type { RunCommand } from '../../host/commands.ts';
import { processUser } from '../../podspec/process-user.ts';
import type { RuntimePod } from '../plan/runtime-state.ts';
import {
  type ContainerDisk,
  type ContainerSpec,
  type ExecOptions,
  type ExecResult,
  type HeldImage,
  type ImageInfo,
  type LogOptions,
  type PodIdentity,
  type RegistryAuth,
  type Runtime,
  RuntimeError,
  type RuntimeHint,
  type SandboxSpec,
  type Session,
} from '../runtime.ts';
import { setUpPodCgroups } from './cgroup-setup.ts';
import { diskOf } from './container-disk.ts';
import { containerOptions, limitOptions, type NodeSettings, sandboxOptions } from './create-options.ts';
import { EngineCalls } from './engine-calls.ts';
import { asRuntimeError, statusOf, throwRefused, unlessNotFound } from './errors.ts';
import { HeldImages } from './held-images.ts';
import { ImageAccountsCache } from './image-accounts.ts';
import { findImage, listImages, pull, removeImage } from './image-store.ts';
import { isOwned, type Labels, podOf } from './labels.ts';
import { readLogs } from './logs.ts';
import { PodReader } from './pod-reader.ts';
import { execToEnd, openAttach, openExec } from './sessions.ts';
import {
  cleanStartError,
  foreseenStartError,
  START_ERROR_LABEL,
  startErrorOfRefusal,
  unstartable,
} from './start-errors.ts';

export interface DockerRuntimeOptions extends NodeSettings {
  /** The process of the anchor. */
  readonly anchorPid?: number | undefined;
  readonly timeCgroups?: CgroupTimer | undefined;
  readonly docker: Docker;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly run: RunCommand;
  /** What all pods of the node may use together. */
  readonly podLimits: CgroupUpdate;
}

export class DockerRuntime implements Runtime {
  readonly name = 'docker' as const;
  readonly #options: DockerRuntimeOptions;
  readonly #docker: Docker;
  readonly #engine: EngineCalls;
  readonly #reader: PodReader;
  readonly #heldImages: HeldImages;
  readonly #accounts: ImageAccountsCache;
  readonly #groups: ContainerCgroups;

  constructor(options: DockerRuntimeOptions) {
    this.#options = options;
    this.#groups = new ContainerCgroups(options.timeCgroups);
    this.#docker = options.docker;
    this.#engine = new EngineCalls(options.docker, options.clock);
    this.#reader = new PodReader(options, this.#engine, this.#groups);
    this.#heldImages = new HeldImages(options.docker, options.owner);
    this.#accounts = new ImageAccountsCache(this.#heldImages);
  }

  get ownsMachine(): boolean {
    return this.#options.anchor === undefined;
  }

  /** Loads the sandbox image into the engine if it is missing, and starts to set up the node's cgroups. */
  async prepare(): Promise<void> {
    const { Arch: architecture } = await this.#docker.version();
    await ensureImages(this.#docker, [sandboxImage(architectureOf(architecture))]);
    await this.#heldImages.recover();
    this.#groups.open(this.#openGroups());
  }

  async #openGroups(): Promise<PodCgroups | undefined> {
    const { podLimits, run, logger } = this.#options;
    const groups = await setUpPodCgroups(this.#docker, this.#options, podLimits, run, logger);
    try {
      const running = (await this.#reader.listContainers()).filter(({ State: state }) => state === 'running');
      const uids = new Set(running.map(({ Labels: labels }) => podOf(labels).uid));
      await groups?.removeOrphans((uid) => uids.has(uid));
    } catch (error) {
      logger.warn({ err: error }, 'cannot remove the cgroups of deleted pods');
    }
    return groups;
  }

  async version(): Promise<string> {
    return `docker://${(await this.#docker.version()).Version}`;
  }

  list(): Promise<readonly RuntimePod[]> {
    return this.#reader.list();
  }

  pod(identity: PodIdentity): Promise<RuntimePod> {
    return this.#reader.pod(identity);
  }

  watch(onHint: (hint: RuntimeHint) => void, signal: AbortSignal): Promise<void> {
    return this.#reader.watch(onHint, signal);
  }

  async createSandbox(spec: SandboxSpec, signal?: AbortSignal): Promise<string> {
    const group = await this.#groups.newName(spec.cgroup, spec.pod.uid);
    const options = sandboxOptions(this.#options, spec, group);
    const id = await this.#create(options, spec.pod, signal);
    // Only after the create call, because removing a leftover container of the same name also removes its cgroup.
    await this.#groups.make(spec.cgroup, spec.pod.uid);
    this.#groups.note(id, group);
    return id;
  }

  async startSandbox(id: string, signal?: AbortSignal): Promise<number> {
    await this.#engine.start(id, signal);
    const info = await this.#docker.getContainer(id).inspect();
    this.#reader.remember(info);
    return info.State.Pid;
  }

  async createContainer(spec: ContainerSpec, signal?: AbortSignal): Promise<string> {
    const group = this.#groups.nameOf(spec.sandboxId);
    const cgroup = roundedQuota(spec.cgroup, this.#groups.quotaStepMicros);
    const { id: imageId, user: imageUser } = spec.imageInfo;
    const user = processUser(spec.security, imageUser, await this.#accounts.of(imageId, spec.pod.uid));
    if ('problem' in user) {
      throw new RuntimeError('refused', user.problem);
    }
    const security = { ...spec.security, seLinux: await this.#withSandboxLevel(spec) };
    const options = containerOptions(this.#options, { ...spec, cgroup, security, user }, group);
    const id = await this.#createForStart(options, spec, signal);
    this.#groups.note(id, group);
    return id;
  }

  /** Creates a container that fails at its start, where containerd's would. */
  async #createForStart(
    options: ContainerCreateOptions,
    spec: ContainerSpec,
    signal: AbortSignal | undefined,
  ): Promise<string> {
    const foreseen = foreseenStartError(spec);
    if (foreseen !== undefined) {
      return this.#create(unstartable(options, foreseen), spec.pod, signal);
    }
    try {
      return await this.#create(options, spec.pod, signal);
    } catch (error) {
      const startError =
        error instanceof RuntimeError ? startErrorOfRefusal(error.message, spec.workingDir) : undefined;
      if (startError === undefined) {
        throw error;
      }
      return await this.#create(unstartable(options, startError), spec.pod, signal);
    }
  }

  /**
   * A container without SELinux options gets its sandbox's label. One with partial options would get a random level,
   * and lock the pod's other containers out of the volumes that it relabels.
   */
  async #withSandboxLevel({ security: { seLinux }, sandboxId }: ContainerSpec): Promise<SELinuxOptions | undefined> {
    if (seLinux === undefined || seLinux.level) {
      return seLinux;
    }
    const label = (await this.#engine.inspect(sandboxId))?.ProcessLabel ?? '';
    return { ...seLinux, level: label.split(':').slice(3).join(':') };
  }

  /** A name conflict means that the response to an earlier attempt was lost. The leftover is removed if it is ours. */
  async #create(options: ContainerCreateOptions, pod: PodIdentity, signal: AbortSignal | undefined): Promise<string> {
    try {
      return await this.#engine.create(options, signal);
    } catch (error) {
      signal?.throwIfAborted();
      const conflicting =
        statusOf(error) === 409 ? /by container "?([0-9a-f]{64})/.exec(String(error))?.[1] : undefined;
      if (conflicting === undefined) {
        throw asRuntimeError(error, 'refused');
      }
      const labels: Labels = (await this.#engine.inspect(conflicting))?.Config.Labels ?? {};
      if (!isOwned(this.#options.owner, labels) || podOf(labels).uid !== pod.uid) {
        throw asRuntimeError(error, 'refused');
      }
      await this.remove(conflicting);
      return await this.#engine.create(options, signal);
    }
  }

  async startContainer(id: string, signal?: AbortSignal): Promise<void> {
    this.#reader.trackOomKills(id);
    try {
      await this.#engine.start(id, signal);
    } catch (cause) {
      if (!(cause instanceof RuntimeError) || cause.failure !== 'start') {
        throw cause;
      }
      const labelled = (await this.#engine.inspect(id))?.Config.Labels[START_ERROR_LABEL];
      throw new RuntimeError('start', labelled ?? cleanStartError(cause.message), { cause });
    }
    await this.#reader.enforceOomGroup(id);
  }

  async updateContainer(id: string, cgroup: CgroupSettings): Promise<void> {
    const limits = limitOptions(roundedQuota(cgroup, this.#groups.quotaStepMicros));
    try {
      await this.#engine.update(id, limits);
    } finally {
      this.#reader.invalidate(id);
    }
  }

  resizePod(sandboxId: string, limits: CgroupLimits): Promise<void> {
    return this.#groups.resize(sandboxId, limits).catch(throwRefused);
  }

  async stopContainer(id: string, graceMs: number): Promise<void> {
    if (graceMs === 0) {
      await this.#engine.kill(id);
    }
    await this.#engine.stop(id, graceMs, () => this.stopSandbox(id));
  }

  async stopSandbox(id: string): Promise<void> {
    await this.#engine.kill(id);
    await this.#groups.ended(id);
  }

  async remove(id: string): Promise<void> {
    await this.#engine.remove(id);
    await this.#reader.removed(id);
  }

  image(reference: string): Promise<ImageInfo | undefined> {
    return findImage(this.#docker, reference);
  }

  images(): Promise<readonly ImageInfo[]> {
    return listImages(this.#docker);
  }

  get pinnedImages(): readonly string[] {
    return [this.#options.sandboxImage, ...this.#heldImages.ids];
  }

  holdImage(podUid: string, volume: string, imageId: string): Promise<HeldImage> {
    return this.#heldImages.hold(podUid, volume, imageId);
  }

  releaseImages(podUid: string): Promise<void> {
    return this.#heldImages.release(podUid);
  }

  removeImage(id: string): Promise<void> {
    return removeImage(this.#docker, id);
  }

  pullImage(reference: string, auth: RegistryAuth | undefined, signal: AbortSignal): Promise<void> {
    return pull(this.#options, reference, auth, signal);
  }

  async exec(containerId: string, command: readonly string[], timeoutMs: number): Promise<ExecResult> {
    const expired = Promise.withResolvers<'timeout'>();
    const timer = this.#options.clock.setTimer(timeoutMs, () => expired.resolve('timeout'));
    try {
      return await execToEnd(this.#options, containerId, command, expired.promise);
    } catch (error) {
      throw asRuntimeError(error, 'refused');
    } finally {
      timer.cancel();
    }
  }

  openExec(containerId: string, options: ExecOptions): Promise<Session> {
    return openExec(this.#docker, containerId, options).catch(throwRefused);
  }

  attach(containerId: string, options: { readonly tty: boolean; readonly stdin: boolean }): Promise<Session> {
    return openAttach(this.#docker, containerId, options).catch(throwRefused);
  }

  async logs(containerId: string, options: LogOptions, signal: AbortSignal): Promise<Readable> {
    try {
      // The pod's worker keeps the cached state current.
      const inspect = async () => this.#reader.cached(containerId) ?? this.#docker.getContainer(containerId).inspect();
      const isRunning = async () => (await inspect().catch(unlessNotFound))?.State.Running === true;
      return await readLogs({ ...this.#options, isRunning }, await inspect(), options, signal);
    } catch (error) {
      throw asRuntimeError(error, 'refused');
    }
  }

  usage(id: string): ResourceUsage | undefined {
    return this.#reader.usage(id);
  }

  podUsage(sandboxId: string): ResourceUsage | undefined {
    return this.#groups.usage(sandboxId, this.#options.clock.now());
  }

  podsMemory(): MemoryUsage | undefined {
    return this.#groups.memoryOfAll(this.#options.clock.now());
  }

  disk(containerId: string): ContainerDisk {
    const info = this.#reader.cached(containerId);
    return info === undefined ? {} : diskOf(this.#docker, info, this.#options.dataRoot);
  }
}
