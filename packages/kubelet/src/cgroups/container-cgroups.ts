// Maps containers to their pods' cgroups. Docker stores the mapping as CgroupParent, so it survives a kubelet restart.
import type { CgroupTimer } from './cgroup-timer.ts';
import type { OomFolders } from './oom-kills.ts';
import type { CgroupLimits } from './plan/container-cgroup.ts';
import type { CgroupState, PodCgroup } from './plan/pod-cgroup.ts';
import type { MemoryUsage, ResourceUsage } from './plan/resource-usage.ts';
import type { PodCgroups } from './pod-cgroups.ts';

export class ContainerCgroups {
  /** Undefined when pods have no cgroups of their own. */
  #groups: PodCgroups | undefined;
  #opened = Promise.resolve();
  /** The pod's cgroup name by container ID, until the container is removed. */
  readonly #names = new Map<string, string>();
  readonly #time: CgroupTimer;

  constructor(time: CgroupTimer = (_, work) => work()) {
    this.#time = time;
  }

  /**
   * Only pods wait for the setup; the node registers meanwhile.
   * @param opening never rejects
   */
  open(opening: Promise<PodCgroups | undefined>): void {
    this.#opened = opening.then((groups) => {
      this.#groups = groups;
    });
  }

  /** Resolves when it is known whether pods have cgroups. */
  get opened(): Promise<void> {
    return this.#opened;
  }

  /** @param group undefined or empty if the pod has no cgroup */
  note(containerId: string, group: string | undefined): void {
    if (group) {
      this.#names.set(containerId, group);
    }
  }

  /** IDs of the tracked containers. */
  get containers(): readonly string[] {
    return [...this.#names.keys()];
  }

  nameOf(containerId: string): string | undefined {
    return this.#names.get(containerId);
  }

  /** The CgroupParent for a new pod's sandbox. */
  async newName(pod: PodCgroup, podUid: string): Promise<string | undefined> {
    await this.#opened;
    return this.#groups?.nameOf(pod, podUid);
  }

  async make(pod: PodCgroup, podUid: string): Promise<void> {
    await this.#change('create', (groups) => groups.make(pod, podUid));
  }

  async resize(containerId: string, limits: CgroupLimits): Promise<void> {
    const name = this.nameOf(containerId);
    if (name !== undefined) {
      await this.#change('update', (groups) => groups.resize(name, limits));
    }
  }

  /** Runs and times an operation. It does nothing on a node without pod cgroups. */
  #change(
    operation: Parameters<CgroupTimer>[0],
    work: (groups: PodCgroups) => Promise<void>,
  ): Promise<void> | undefined {
    const groups = this.#groups;
    return groups && this.#time(operation, () => work(groups));
  }

  state(containerId: string): CgroupState | undefined {
    const name = this.nameOf(containerId);
    return name === undefined ? undefined : this.#groups?.state(name);
  }

  get quotaStepMicros(): number {
    return this.#groups?.quotaStepMicros ?? 1;
  }

  oomFolders(containerId: string): OomFolders | undefined {
    const name = this.nameOf(containerId);
    return name === undefined ? undefined : this.#groups?.oomFolders(name, containerId);
  }

  usage(containerId: string, atMs: number): ResourceUsage | undefined {
    const name = this.nameOf(containerId);
    return name === undefined ? undefined : this.#groups?.usage(name, atMs);
  }

  memoryOfAll(atMs: number): MemoryUsage | undefined {
    return this.#groups?.usageOfAll(atMs)?.memory;
  }

  /** Removes the pod's cgroup if this was its last running container. */
  async ended(containerId: string): Promise<void> {
    const name = this.nameOf(containerId);
    if (name === undefined) {
      return;
    }
    await this.#opened;
    await this.#change('destroy', (groups) => groups.remove(name));
  }

  async removed(containerId: string): Promise<void> {
    await this.ended(containerId);
    this.#names.delete(containerId);
  }
}
