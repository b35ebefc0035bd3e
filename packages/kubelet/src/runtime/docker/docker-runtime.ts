// Containers through a Docker engine. What has ended never changes again, so inspections are kept by id and state:
// listing a pod costs one call, not one for each container.
import type { Readable } from 'node:stream';
import type { SELinuxOptions } from '@wherry/api';
import { type Clock, type Logger, pause } from '@wherry/daemon';
import { architectureOf, createRequest, ensureImages, sandboxImage } from '@wherry/images';
import type Docker from 'dockerode';
import type { ContainerCreateOptions, ContainerInfo, ContainerInspectInfo } from 'dockerode';
import { ControlGroups } from '../../cgroups/cgroup-files.ts';
import { ContainerGroups } from '../../cgroups/container-cgroups.ts';
import { OomKills } from '../../cgroups/oom-kills.ts';
import { type CgroupLimits, type CgroupNumbers, roundedQuota } from '../../cgroups/plan/container-cgroup.ts';
import type { MemoryUsage, ResourceUsage } from '../../cgroups/plan/resource-usage.ts';
import type { PodGroups } from '../../cgroups/pod-cgroups.ts';
import { Gate } from '../../concurrency/semaphore.ts';
import type { RunCommand } from '../../host/commands.ts';
import { processUser } from '../../podspec/process-user.ts';
import type { RuntimeContainer, RuntimePod, RuntimeSandbox } from '../plan/runtime-state.ts';
import {
  type ContainerDisk,
  type ContainerSpec,
  type ExecOptions,
  type ExecResult,
  type HeldImage,
  type ImageFacts,
  type LogOptions,
  type PodIdentity,
  type RegistryAuth,
  type Runtime,
  RuntimeError,
  type RuntimeHint,
  type SandboxSpec,
  type Session,
} from '../runtime.ts';
import { openPodGroups } from './cgroup-setup.ts';
import { diskOf } from './container-disk.ts';
import { containerOptions, limitOptions, type NodeSettings, sandboxOptions } from './create-options.ts';
import { asRuntimeError, statusOf } from './errors.ts';
import { followEvents } from './event-stream.ts';
import { EndCauses } from './exit-causes.ts';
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

/** Calls at once in each of the two queues: the engine has the work of ten a second, more only makes it thrash. */
const heavyCallsMax = 6;
const inspectionsMax = 8;

/** How often it is checked whether a container that is being stopped has ended. */
const stopCheckMs = 2_000;
/** The engine should have killed a container so long after its grace period; then we do. */
const killAfterMs = 5_000;

interface Known {
  readonly listedState: string;
  readonly info: ContainerInspectInfo;
}

export class DockerRuntime implements Runtime {
  readonly name = 'docker' as const;
  readonly #options: DockerRuntimeOptions;
  readonly #docker: Docker;
  readonly #starts = new Gate(heavyCallsMax);
  /** Kills and removals have their own queue: a new pod does not wait for a hundred deleted ones. */
  readonly #removals = new Gate(heavyCallsMax);
  readonly #inspections = new Gate(inspectionsMax);
  readonly #known = new Map<string, Known>();
  readonly #controlGroups = new ControlGroups();
  readonly #oomKills = new OomKills();
  readonly #causes: EndCauses;
  readonly #heldImages: HeldImages;
  readonly #accounts: ImageAccountsCache;
  readonly #groups = new ContainerGroups();

  constructor(options: DockerRuntimeOptions) {
    this.#options = options;
    this.#docker = options.docker;
    this.#causes = new EndCauses(options.clock, this.#oomKills);
    this.#heldImages = new HeldImages(options.docker, options.owner);
    this.#accounts = new ImageAccountsCache(this.#heldImages);
  }

  get ownsMachine(): boolean {
    return this.#options.anchor === undefined;
  }

  /** Brings our sandbox image to the engine if it is not there, and begins with the node's control groups. */
  async prepare(): Promise<void> {
    const { Arch: architecture } = await this.#docker.version();
    await ensureImages(this.#docker, [sandboxImage(architectureOf(architecture))]);
    await this.#heldImages.recover();
    this.#groups.open(this.#openGroups());
  }

  async #openGroups(): Promise<PodGroups | undefined> {
    const { podLimits, run, logger } = this.#options;
    const groups = await openPodGroups(this.#docker, this.#options, podLimits, run, logger);
    try {
      const running = (await this.#listed()).filter(({ State: state }) => state === 'running');
      const uids = new Set(running.map(({ Labels: labels }) => podOf(labels).uid));
      await groups?.removeLeft((uid) => uids.has(uid));
    } catch (error) {
      logger.warn({ err: error }, 'cannot remove the control groups of pods that are gone');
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
    // Removed by others.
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
    // Before that, a rounded quota would look like a pending resize.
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

  /** Under cgroup v2 an OOM kill ends the whole container, also one that came while memory.oom.group was not set. */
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
    // The engine tells of an end before its list shows it; an inspection waits for it. So what is known of that
    // container is forgotten, and the next look inspects it whatever the list says.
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
    // Only now: a leftover with the same name takes its group along.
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
    const { id: imageId, user: imageUser } = spec.imageFacts;
    const user = processUser(spec.security, imageUser, await this.#accounts.of(imageId, spec.pod.uid));
    if ('problem' in user) throw new RuntimeError('refused', user.problem);
    const security = { ...spec.security, seLinux: await this.#withSandboxLevel(spec) };
    const options = containerOptions(this.#options, { ...spec, cgroup, security, user }, group);
    const id = await this.#create(options, spec.pod, signal);
    this.#groups.note(id, group);
    return id;
  }

  /**
   * A container that asks for no SELinux label gets its sandbox's. One that asks for a part would get a random level, and
   * lock the others of its pod out of the volumes that it relabels.
   */
  async #withSandboxLevel({ security: { seLinux }, sandboxId }: ContainerSpec): Promise<SELinuxOptions | undefined> {
    if (seLinux === undefined || seLinux.level) return seLinux;
    const label = (await this.#inspectId(sandboxId))?.ProcessLabel ?? '';
    return { ...seLinux, level: label.split(':').slice(3).join(':') };
  }

  /** A name in use is a leftover of an attempt whose answer was lost: if it is ours, it goes. */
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

  async updateContainer(id: string, cgroup: CgroupNumbers): Promise<void> {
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
      // Given up: whatever it still says, the container has ended.
      stopping.catch(() => undefined);
    }
  }

  /** Resolves when the container has ended. An engine that is told twice to stop one may never answer the second call. */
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
      // 409: another removal of it is under way.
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
    this.#controlGroups.forget(id);
  }

  image(reference: string): Promise<ImageFacts | undefined> {
    return findImage(this.#docker, reference);
  }

  images(): Promise<readonly ImageFacts[]> {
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
    return pid === 0 ? undefined : this.#controlGroups.usage(id, pid, this.#options.clock.now());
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
