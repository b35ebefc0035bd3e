// Reads the state of pods from the engine. Inspections are cached by container ID and state, so reading a pod costs one
// list call instead of one call for each container.

import type { ContainerInfo, ContainerInspectInfo } from 'dockerode';
import { CgroupReader } from '../../cgroups/cgroup-files.ts';
import type { ContainerCgroups } from '../../cgroups/container-cgroups.ts';
import { OomKills } from '../../cgroups/oom-kills.ts';
import type { ResourceUsage } from '../../cgroups/plan/resource-usage.ts';
import { Semaphore } from '../../concurrency/semaphore.ts';
import { unlessLeftBehind } from '../network-namespace.ts';
import type { RuntimeContainer, RuntimePod, RuntimeSandbox } from '../plan/runtime-state.ts';
import type { PodIdentity, RuntimeHint } from '../runtime.ts';
import type { EngineCalls } from './engine-calls.ts';
import { type EventSource, followEvents } from './event-stream.ts';
import { ExitCauses } from './exit-causes.ts';
import { readContainer, readSandbox } from './inspect.ts';
import { isSandbox, ownedFilter, podOf } from './labels.ts';

const INSPECTIONS_MAX = 8;

interface Inspection {
  readonly listedState: string;
  readonly info: ContainerInspectInfo;
}

interface PodReaderOptions extends Omit<EventSource, 'causes'> {
  readonly anchorPid?: number | undefined;
}

export class PodReader {
  readonly #options: PodReaderOptions;
  readonly #engine: EngineCalls;
  readonly #groups: ContainerCgroups;
  readonly #inspections = new Semaphore(INSPECTIONS_MAX);
  readonly #known = new Map<string, Inspection>();
  /** Containers whose last event was their exit. An inspection that began before it may be answered after it. */
  readonly #exited = new Set<string>();
  readonly #cgroupReader = new CgroupReader();
  readonly #oomKills = new OomKills();
  readonly #causes: ExitCauses;

  constructor(options: PodReaderOptions, engine: EngineCalls, groups: ContainerCgroups) {
    this.#options = options;
    this.#engine = engine;
    this.#groups = groups;
    this.#causes = new ExitCauses(options.clock, this.#oomKills);
  }

  cached(id: string): ContainerInspectInfo | undefined {
    return this.#known.get(id)?.info;
  }

  remember(info: ContainerInspectInfo): void {
    this.#known.set(info.Id, { listedState: info.State.Status, info });
  }

  /** Makes the next read inspect the container again. */
  invalidate(id: string): void {
    this.#known.delete(id);
  }

  async list(): Promise<readonly RuntimePod[]> {
    const before = this.#groups.containers;
    const listed = await this.listContainers();
    const ids = new Set(listed.map(({ Id: id }) => id));
    for (const id of this.#known.keys()) {
      if (!ids.has(id)) {
        this.#forget(id);
      }
    }
    // Containers that another client removed.
    for (const id of before) {
      if (!ids.has(id)) {
        await this.removed(id);
      }
    }
    const byPod = Map.groupBy(listed, (info) => podOf(info.Labels).uid);
    return Promise.all([...byPod.values()].map((infos) => this.#podFrom(podOf(infos[0]?.Labels ?? {}), infos)));
  }

  async pod(identity: PodIdentity): Promise<RuntimePod> {
    return this.#podFrom(identity, await this.listContainers(identity.uid));
  }

  async listContainers(podUid?: string): Promise<readonly ContainerInfo[]> {
    const label = [...ownedFilter(this.#options.owner, podUid)];
    return this.#options.docker.listContainers({ all: true, filters: { label } });
  }

  async #podFrom(identity: PodIdentity, infos: readonly ContainerInfo[]): Promise<RuntimePod> {
    // Until the cgroup driver is known, a rounded quota would look like a pending resize.
    if (infos.length > 0) {
      await this.#groups.opened;
    }
    const inspected = (await Promise.all(infos.map((info) => this.#inspect(info)))).filter(
      (info) => info !== undefined,
    );
    const sandboxes: RuntimeSandbox[] = [];
    const containers: RuntimeContainer[] = [];
    for (const info of inspected) {
      this.#groups.note(info.Id, info.HostConfig.CgroupParent);
      if (isSandbox(info.Config.Labels)) {
        sandboxes.push(this.#sandboxFrom(info));
      } else {
        if (info.State.Running) {
          await this.enforceOomGroup(info.Id);
        }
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

  trackOomKills(id: string): void {
    const folders = this.#groups.oomFolders(id);
    if (folders !== undefined) {
      this.#oomKills.track(id, folders);
    }
  }

  /** Under cgroup v2 an OOM kill must end the whole container, even if it happened before memory.oom.group was set. */
  async enforceOomGroup(id: string): Promise<void> {
    this.trackOomKills(id);
    if (!this.#oomKills.enforce(id)) {
      return;
    }
    this.#causes.note(id, 'oom');
    await this.#engine.kill(id);
  }

  #sandboxFrom(info: ContainerInspectInfo): RuntimeSandbox {
    const sandbox = unlessLeftBehind(readSandbox(info), this.#options.anchorPid);
    const cgroup = sandbox.ready ? this.#groups.state(sandbox.id) : undefined;
    return cgroup === undefined ? sandbox : { ...sandbox, cgroup };
  }

  async #inspect(listed: ContainerInfo): Promise<ContainerInspectInfo | undefined> {
    const known = this.#known.get(listed.Id);
    const isOutdated = known?.info.State.Running === true && this.#exited.has(listed.Id);
    // A created container may fail to start without leaving that state.
    if (known?.listedState === listed.State && listed.State !== 'created' && !isOutdated) {
      return known.info;
    }
    const found = await this.#inspections.run(() => this.#engine.inspect(listed.Id));
    const info = found && (await this.#causes.settled(found));
    if (info !== undefined) {
      this.remember(info);
    }
    return info;
  }

  watch(onHint: (hint: RuntimeHint) => void, signal: AbortSignal): Promise<void> {
    // The engine sends an exit event before its list shows the exit, whereas an inspection waits for it. Dropping the
    // cached inspection makes the next read inspect the container whatever the list says.
    const forget = (hint: RuntimeHint) => {
      if (hint.kind === 'container') {
        this.#forget(hint.id);
        if (hint.action === 'die') {
          this.#exited.add(hint.id);
        }
      }
      onHint(hint);
    };
    return followEvents({ ...this.#options, causes: this.#causes }, forget, signal);
  }

  async removed(id: string): Promise<void> {
    await this.#groups.removed(id);
    this.#causes.forget(id);
    this.#forget(id);
  }

  #forget(id: string): void {
    this.#known.delete(id);
    this.#exited.delete(id);
    this.#cgroupReader.forget(id);
  }

  usage(id: string): ResourceUsage | undefined {
    const pid = this.#known.get(id)?.info.State.Pid ?? 0;
    return pid === 0 ? undefined : this.#cgroupReader.usage(id, pid, this.#options.clock.now());
  }
}
