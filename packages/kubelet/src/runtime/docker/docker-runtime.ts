// The Runtime implementation for a Docker engine. Inspections are cached by container ID and state, so reading a pod
// costs one list call instead of one call for each container.
import type { Readable } from 'node:stream';
import type { SELinuxOptions } from '@wherry/api';
import { type Clock, type Logger, pause } from '@wherry/daemon';
import { architectureOf, createRequest, ensureImages, sandboxImage } from '@wherry/images';
import type Docker from 'dockerode';
import type { ContainerCreateOptions, ContainerInfo, ContainerInspectInfo } from 'dockerode';
import { CgroupReader } from '../../cgroups/cgroup-files.ts';
import { ContainerCgroups } from '../../cgroups/container-cgroups.ts';
import { OomKills } from '../../cgroups/oom-kills.ts';
import { type CgroupLimits, type CgroupSettings, roundedQuota } from '../../cgroups/plan/container-cgroup.ts';
import type { MemoryUsage, ResourceUsage } from '../../cgroups/plan/resource-usage.ts';
import type { PodCgroups } from '../../cgroups/pod-cgroups.ts';
import { Semaphore } from '../../concurrency/semaphore.ts';
import type { RunCommand } from '../../host/commands.ts';
import { processUser } from '../../podspec/process-user.ts';
import type { RuntimeContainer, RuntimePod, RuntimeSandbox } from '../plan/runtime-state.ts';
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
import { asRuntimeError, statusOf } from './errors.ts';
import { followEvents } from './event-stream.ts';
import { ExitCauses } from './exit-causes.ts';
import { HeldImages } from './held-images.ts';
import { ImageAccountsCache } from './image-accounts.ts';
import { findImage, listImages, pull, removeImage } from './image-store.ts';
import { readContainer, readSandbox } from './inspect.ts';
import { isOwned, isSandbox, type Labels, ownedFilter, podOf } from './labels.ts';
import { readLogs } from './logs.ts';
import { execToEnd, openAttach, openExec } from './sessions.ts';

export interface DockerRuntimeOptions extends NodeSettings {
  readonly docker: Docker;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly run: RunCommand;
  /** What all pods of the node may use together. */
  readonly podLimits: CgroupLimits;
}

/**
 * Concurrent calls in each of the two queues. The engine completes about ten a second, and more only make it thrash.
 */
const heavyCallsMax = 6;
const inspectionsMax = 8;

/** Poll interval while a container is being stopped. */
const stopCheckMs = 2_000;
/** If the engine has not killed a container this long after its grace period, the kubelet does. */
const killAfterMs = 5_000;

interface Inspection {
  readonly listedState: string;
  readonly info: ContainerInspectInfo;
}

export class DockerRuntime implements Runtime {
  readonly name = 'docker' as const;
  readonly #options: DockerRuntimeOptions;
  readonly #docker: Docker;
  readonly #starts = new Semaphore(heavyCallsMax);
  /** Kills and removals have their own queue: a new pod does not wait for a hundred deleted ones. */
  readonly #removals = new Semaphore(heavyCallsMax);
  readonly #inspections = new Semaphore(inspectionsMax);
  readonly #known = new Map<string, Inspection>();
  readonly #cgroupReader = new CgroupReader();
  readonly #oomKills = new OomKills();
  readonly #causes: ExitCauses;
  readonly #heldImages: HeldImages;
  readonly #accounts: ImageAccountsCache;
  readonly #groups = new ContainerCgroups();

  constructor(options: DockerRuntimeOptions) {
    this.#options = options;
    this.#docker = options.docker;
    this.#causes = new ExitCauses(options.clock, this.#oomKills);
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
      const running = (await this.#listed()).filter(({ State: state }) => state === 'running');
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

  async list(): Promise<readonly RuntimePod[]> {
    const before = this.#groups.containers;
    const listed = await this.#listed();
    const ids = new Set(listed.map(({ Id: id }) => id));
    for (const id of this.#known.keys()) if (!ids.has(id)) this.#forget(id);
    // Containers that another client removed.
    for (const id of before) if (!ids.has(id)) await this.#removed(id);
    const byPod = new Map<string, ContainerInfo[]>();
    for (const info of listed) {
      const { uid } = podOf(info.Labels);
      byPod.set(uid, [...(byPod.get(uid) ?? []), info]);
    }
    return Promise.all([...byPod.values()].map((infos) => this.#podFrom(podOf(infos[0]?.Labels ?? {}), infos)));
  }

  async pod(identity: PodIdentity): Promise<RuntimePod> {
    return this.#podFrom(identity, await this.#listed(identity.uid));
  }

  async #listed(podUid?: string): Promise<readonly ContainerInfo[]> {
    const label = [...ownedFilter(this.#options.owner, podUid)];
    return this.#docker.listContainers({ all: true, filters: { label } });
  }

  async #podFrom(identity: PodIdentity, infos: readonly ContainerInfo[]): Promise<RuntimePod> {
    // Until the cgroup driver is known, a rounded quota would look like a pending resize.
    if (infos.length > 0) await this.#groups.opened;
    const inspected = (await Promise.all(infos.map((info) => this.#inspect(info)))).filter(
      (info) => info !== undefined,
    );
    const sandboxes: RuntimeSandbox[] = [];
    const containers: RuntimeContainer[] = [];
    for (const info of inspected) {
      this.#groups.note(info.Id, info.HostConfig.CgroupParent);
      if (isSandbox(info.Config.Labels)) sandboxes.push(this.#sandboxFrom(info));
      else {
        if (info.State.Running) await this.#enforceOomGroup(info.Id);
        containers.push({ ...readContainer(info), quotaStepMicros: this.#groups.quotaStepMicros });
      }
    }
    return {
      ...identity,
      sandboxes: sandboxes.sort((left, right) => right.createdAtMs - left.createdAtMs),
      containers: containers.sort(
        (left, right) => right.attempt - left.attempt || right.createdAtMs - left.createdAtMs,
      ),
    };
  }

  #trackOomKills(id: string): void {
    const folders = this.#groups.oomFolders(id);
    if (folders !== undefined) this.#oomKills.track(id, folders);
  }

  /** Under cgroup v2 an OOM kill must end the whole container, even if it happened before memory.oom.group was set. */
  async #enforceOomGroup(id: string): Promise<void> {
    this.#trackOomKills(id);
    if (!this.#oomKills.enforce(id)) return;
    this.#causes.note(id, 'oom');
    await this.#kill(id);
  }

  #sandboxFrom(info: ContainerInspectInfo): RuntimeSandbox {
    const sandbox = readSandbox(info);
    const cgroup = sandbox.ready ? this.#groups.state(sandbox.id) : undefined;
    return cgroup === undefined ? sandbox : { ...sandbox, cgroup };
  }

  async #inspect(listed: ContainerInfo): Promise<ContainerInspectInfo | undefined> {
    const known = this.#known.get(listed.Id);
    // A created container may fail to start without leaving that state.
    if (known?.listedState === listed.State && listed.State !== 'created') return known.info;
    const found = await this.#inspections.run(() => this.#inspectId(listed.Id));
    const info = found && (await this.#causes.settled(found));
    if (info !== undefined) this.#known.set(listed.Id, { listedState: info.State.Status, info });
    return info;
  }

  async #inspectId(id: string): Promise<ContainerInspectInfo | undefined> {
    try {
      return await this.#docker.getContainer(id).inspect();
    } catch (error) {
      if (statusOf(error) === 404) return undefined;
      throw error;
    }
  }

  watch(onHint: (hint: RuntimeHint) => void, signal: AbortSignal): Promise<void> {
    // The engine sends an exit event before its list shows the exit, whereas an inspection waits for it. Dropping the
    // cached inspection makes the next read inspect the container whatever the list says.
    const forget = (hint: RuntimeHint) => {
      if (hint.kind === 'container') this.#forget(hint.id);
      onHint(hint);
    };
    return followEvents(this.#docker, this.#options.owner, forget, { ...this.#options, causes: this.#causes }, signal);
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
    await this.#start(id, signal);
    const info = await this.#docker.getContainer(id).inspect();
    this.#known.set(id, { listedState: info.State.Status, info });
    return info.State.Pid;
  }

  async createContainer(spec: ContainerSpec, signal?: AbortSignal): Promise<string> {
    const group = this.#groups.nameOf(spec.sandboxId);
    const cgroup = roundedQuota(spec.cgroup, this.#groups.quotaStepMicros);
    const { id: imageId, user: imageUser } = spec.imageInfo;
    const user = processUser(spec.security, imageUser, await this.#accounts.of(imageId, spec.pod.uid));
    if ('problem' in user) throw new RuntimeError('refused', user.problem);
    const security = { ...spec.security, seLinux: await this.#withSandboxLevel(spec) };
    const options = containerOptions(this.#options, { ...spec, cgroup, security, user }, group);
    const id = await this.#create(options, spec.pod, signal);
    this.#groups.note(id, group);
    return id;
  }

  /**
   * A container without SELinux options gets its sandbox's label. One with partial options would get a random level,
   * and lock the pod's other containers out of the volumes that it relabels.
   */
  async #withSandboxLevel({ security: { seLinux }, sandboxId }: ContainerSpec): Promise<SELinuxOptions | undefined> {
    if (seLinux === undefined || seLinux.level) return seLinux;
    const label = (await this.#inspectId(sandboxId))?.ProcessLabel ?? '';
    return { ...seLinux, level: label.split(':').slice(3).join(':') };
  }

  /** A name conflict means that the response to an earlier attempt was lost. The leftover is removed if it is ours. */
  async #create(options: ContainerCreateOptions, pod: PodIdentity, signal: AbortSignal | undefined): Promise<string> {
    const create = () => this.#starts.run(() => this.#docker.createContainer(createRequest(options)), signal);
    try {
      return (await create()).id;
    } catch (error) {
      signal?.throwIfAborted();
      const conflicting =
        statusOf(error) === 409 ? /by container "?([0-9a-f]{64})/.exec(String(error))?.[1] : undefined;
      if (conflicting === undefined) throw asRuntimeError(error, 'refused');
      const labels: Labels = (await this.#inspectId(conflicting))?.Config.Labels ?? {};
      if (!isOwned(this.#options.owner, labels) || podOf(labels).uid !== pod.uid)
        throw asRuntimeError(error, 'refused');
      await this.remove(conflicting);
      return (await create()).id;
    }
  }

  async startContainer(id: string, signal?: AbortSignal): Promise<void> {
    this.#trackOomKills(id);
    await this.#start(id, signal);
    await this.#enforceOomGroup(id);
  }

  async #start(id: string, signal: AbortSignal | undefined): Promise<void> {
    try {
      await this.#starts.run(() => this.#docker.getContainer(id).start(), signal);
    } catch (error) {
      signal?.throwIfAborted();
      // 304: it runs already.
      if (statusOf(error) !== 304) throw asRuntimeError(error, 'start');
    }
  }

  async updateContainer(id: string, cgroup: CgroupSettings): Promise<void> {
    const limits = limitOptions(roundedQuota(cgroup, this.#groups.quotaStepMicros));
    try {
      await this.#starts.run(() => this.#docker.getContainer(id).update(limits));
    } catch (error) {
      throw asRuntimeError(error, 'refused');
    } finally {
      this.#known.delete(id);
    }
  }

  async resizePod(sandboxId: string, limits: CgroupLimits): Promise<void> {
    try {
      await this.#groups.resize(sandboxId, limits);
    } catch (error) {
      throw asRuntimeError(error, 'refused');
    }
  }

  async stopContainer(id: string, graceMs: number): Promise<void> {
    const over = new AbortController();
    const stopping = this.#docker.getContainer(id).stop({ t: Math.ceil(graceMs / 1000), abortSignal: over.signal });
    try {
      await Promise.race([stopping, this.#ended(id, graceMs, over.signal)]);
    } catch (error) {
      const status = statusOf(error);
      if (status !== 304 && status !== 404) throw asRuntimeError(error, 'refused');
    } finally {
      over.abort();
      // The container has exited, so the result of the stop call no longer matters.
      stopping.catch(() => undefined);
    }
  }

  /** Resolves when the container has exited. The engine may never answer a second stop call for the same container. */
  async #ended(id: string, graceMs: number, signal: AbortSignal): Promise<void> {
    const { clock } = this.#options;
    const overdueAtMs = clock.monotonicMs() + graceMs + killAfterMs;
    while (await pause(clock, stopCheckMs, signal)) {
      const info = await this.#inspectId(id);
      if (info?.State.Running !== true) return;
      if (clock.monotonicMs() > overdueAtMs) await this.stopSandbox(id);
    }
  }

  async stopSandbox(id: string): Promise<void> {
    await this.#kill(id);
    await this.#groups.ended(id);
  }

  async #kill(id: string): Promise<void> {
    try {
      await this.#removals.run(() => this.#docker.getContainer(id).kill());
    } catch (error) {
      const status = statusOf(error);
      // 409: it does not run.
      if (status !== 409 && status !== 404) throw asRuntimeError(error, 'refused');
    }
  }

  async remove(id: string): Promise<void> {
    try {
      await this.#removals.run(() => this.#docker.getContainer(id).remove({ force: true, v: true }));
    } catch (error) {
      const status = statusOf(error);
      // 409: another removal is in progress.
      if (status !== 404 && status !== 409) throw asRuntimeError(error, 'refused');
    }
    await this.#removed(id);
  }

  async #removed(id: string): Promise<void> {
    await this.#groups.removed(id);
    this.#causes.forget(id);
    this.#forget(id);
  }

  #forget(id: string): void {
    this.#known.delete(id);
    this.#cgroupReader.forget(id);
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
      return await execToEnd(this.#docker, containerId, command, expired.promise);
    } catch (error) {
      throw asRuntimeError(error, 'refused');
    } finally {
      timer.cancel();
    }
  }

  async openExec(containerId: string, options: ExecOptions): Promise<Session> {
    try {
      return await openExec(this.#docker, containerId, options);
    } catch (error) {
      throw asRuntimeError(error, 'refused');
    }
  }

  async attach(containerId: string, options: { readonly tty: boolean; readonly stdin: boolean }): Promise<Session> {
    try {
      return await openAttach(this.#docker, containerId, options);
    } catch (error) {
      throw asRuntimeError(error, 'refused');
    }
  }

  async logs(containerId: string, options: LogOptions, signal: AbortSignal): Promise<Readable> {
    try {
      const info = this.#known.get(containerId)?.info ?? (await this.#docker.getContainer(containerId).inspect());
      return await readLogs(this.#options, info, options, signal);
    } catch (error) {
      throw asRuntimeError(error, 'refused');
    }
  }

  usage(id: string): ResourceUsage | undefined {
    const pid = this.#known.get(id)?.info.State.Pid ?? 0;
    return pid === 0 ? undefined : this.#cgroupReader.usage(id, pid, this.#options.clock.now());
  }

  podUsage(sandboxId: string): ResourceUsage | undefined {
    return this.#groups.usage(sandboxId, this.#options.clock.now());
  }

  podsMemory(): MemoryUsage | undefined {
    return this.#groups.memoryOfAll(this.#options.clock.now());
  }

  disk(containerId: string): ContainerDisk {
    const info = this.#known.get(containerId)?.info;
    return info === undefined ? {} : diskOf(this.#docker, info, this.#options.dataRoot);
  }
}
