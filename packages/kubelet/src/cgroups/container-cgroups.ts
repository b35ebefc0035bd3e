// Which pod's control group each container is in. Docker remembers it (CgroupParent), so a restarted kubelet knows; pods that
// were made before there were groups go on without.

import type { OomFolders } from './oom-kills.ts';
import type { CgroupLimits } from './plan/container-cgroup.ts';
import type { GroupState, PodCgroup } from './plan/pod-cgroup.ts';
import type { MemoryUsage, ResourceUsage } from './plan/resource-usage.ts';
import type { PodGroups } from './pod-cgroups.ts';

export class ContainerGroups {
  /** undefined where pods have none of their own. */
  #groups: PodGroups | undefined;
  #opened = Promise.resolve();
  /** Name of the pod's group by container id, until the container is removed. */
  readonly #names = new Map<string, string>();

  /** The node is there meanwhile; only its first pod waits. @param opening never rejects */
  open(opening: Promise<PodGroups | undefined>): void {
    this.#opened = opening.then((groups) => {
      this.#groups = groups;
    });
  }

  /** Resolves when it is known whether pods have groups. */
  get opened(): Promise<void> {
    return this.#opened;
  }

  /** @param group undefined or empty: none of the pod's own */
  note(containerId: string, group: string | undefined): void {
    if (group) this.#names.set(containerId, group);
  }

  /** Containers that are known now. */
  get containers(): readonly string[] {
    return [...this.#names.keys()];
  }

  nameOf(containerId: string): string | undefined {
    return this.#names.get(containerId);
  }

  /** For the sandbox of a new pod. */
  async newName(pod: PodCgroup, podUid: string): Promise<string | undefined> {
    await this.#opened;
    return this.#groups?.nameOf(pod, podUid);
  }

  async make(pod: PodCgroup, podUid: string): Promise<void> {
    await this.#groups?.make(pod, podUid);
  }

  async resize(containerId: string, limits: CgroupLimits): Promise<void> {
    const name = this.nameOf(containerId);
    if (name !== undefined) await this.#groups?.resize(name, limits);
  }

  state(containerId: string): GroupState | undefined {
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

  /** Removes the group if this was the last container that ran in it. */
  async ended(containerId: string): Promise<void> {
    const name = this.nameOf(containerId);
    if (name === undefined) return;
    await this.#opened;
    await this.#groups?.remove(name);
  }

  async removed(containerId: string): Promise<void> {
    await this.ended(containerId);
    this.#names.delete(containerId);
  }
}
