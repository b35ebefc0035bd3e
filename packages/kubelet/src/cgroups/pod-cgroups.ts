// The pod and QoS cgroups. A pod's cgroup is created before its first container and removed after its last.
// Upstream: pkg/kubelet/cm/pod_container_manager_linux.go and qos_container_manager_linux.go.

import { mkdirSync, readdirSync, rmdirSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { QosClass } from '@wherry/api';
import { hasCode } from '@wherry/formats';
import { ifThere, read, usageAt } from './cgroup-files.ts';
import type { OomFolders } from './oom-kills.ts';
import type { CgroupNames } from './plan/cgroup-names.ts';
import { type CgroupLimits, roundedQuota, SYSTEMD_QUOTA_STEP_MICROS, sharesWithin } from './plan/container-cgroup.ts';
import {
  type CgroupFile,
  type CgroupState,
  type CgroupUpdate,
  type CgroupVersion,
  cgroupFiles,
  KUBEPODS_CGROUP,
  type PodCgroup,
  podCgroupPath,
  qosCgroups,
  readCgroup,
} from './plan/pod-cgroup.ts';
import type { CgroupMount, ResourceUsage } from './plan/resource-usage.ts';
import type { Slices } from './systemd-slices.ts';

export interface PodCgroupsOptions {
  readonly mounts: readonly CgroupMount[];
  readonly names: CgroupNames;
  /** Undefined with the cgroupfs driver. */
  readonly slices: Slices | undefined;
  readonly pageBytes: number;
  /** Maximum of processes in a pod; 0 or less for the node's limit. */
  readonly podPidsMax: number;
  /** What all pods of the node may use together. */
  readonly node: CgroupUpdate;
}

type Controller = CgroupFile['controller'];

/** The controllers that the kubelet manages. The engine manages the others. */
const controllers = ['cpu', 'cpuacct', 'memory', 'pids'] as const;

export function cgroupVersion(mounts: readonly CgroupMount[]): CgroupVersion {
  return mounts.some(({ controllers }) => controllers.includes('memory')) ? 1 : 2;
}

export class PodCgroups {
  readonly #options: PodCgroupsOptions;
  readonly #version: CgroupVersion;
  /** The mount point of each controller. Under v2 they are all the same. */
  readonly #roots: ReadonlyMap<string, string>;
  #burstableShares = 0;

  /** @throws when the cpu or memory controller is not mounted */
  constructor(options: PodCgroupsOptions) {
    this.#options = options;
    const mountOf = (name: string) => options.mounts.find((mount) => mount.controllers.includes(name))?.path;
    const unified = options.mounts.find((mount) => mount.controllers.length === 0)?.path;
    this.#version = cgroupVersion(options.mounts);
    this.#roots = new Map(
      controllers.flatMap((name) => {
        const path = this.#version === 1 ? mountOf(name) : unified;
        return path === undefined ? [] : [[name, path] as const];
      }),
    );
    if (!this.#roots.has('cpu') || !this.#roots.has('memory')) {
      throw new Error('no control groups are mounted');
    }
  }

  /**
   * Creates the node's and the QoS cgroups.
   * @throws when they cannot be written
   */
  async prepare(): Promise<void> {
    await this.#make(KUBEPODS_CGROUP, this.#options.node);
    await this.#make(qosCgroups.Burstable, {});
    await this.#make(qosCgroups.BestEffort, { cpuShares: 2 });
    await this.#updateBurstableShares();
  }

  /** The pod's CgroupParent. */
  nameOf({ qos }: PodCgroup, podUid: string): string {
    return this.#options.names.name(podCgroupPath(qos, podUid));
  }

  async make(pod: PodCgroup, podUid: string): Promise<void> {
    const processes = Math.max(0, this.#options.podPidsMax);
    await this.#make(podCgroupPath(pod.qos, podUid), { ...roundedQuota(pod.limits, this.quotaStepMicros), processes });
    await this.#updateBurstableShares();
  }

  async resize(name: string, limits: CgroupLimits): Promise<void> {
    await this.limit(name, roundedQuota(limits, this.quotaStepMicros));
    await this.#updateBurstableShares();
  }

  /** Changes the limits of a cgroup that exists. */
  async limit(name: string, limits: CgroupUpdate): Promise<void> {
    await this.#options.slices?.limit(name, limits);
    await this.#write(name, limits);
  }

  /** @returns undefined when the cgroup does not exist */
  state(name: string): CgroupState | undefined {
    const steps = { version: this.#version, pageBytes: this.#options.pageBytes, quotaStepMicros: this.quotaStepMicros };
    return ifThere(() => readCgroup(steps, (controller, file) => read(this.#folder(controller, name), file)));
  }

  /** CPU quotas are rounded up to a multiple of this. */
  get quotaStepMicros(): number {
    return this.#options.slices === undefined ? 1 : SYSTEMD_QUOTA_STEP_MICROS;
  }

  /** @returns undefined under cgroup v1, which has no memory.oom.group and no OOM counter for a pod */
  oomFolders(name: string, containerId: string): OomFolders | undefined {
    if (this.#version === 1) {
      return undefined;
    }
    const pod = this.#folder('memory', name);
    const scope = this.#options.slices === undefined ? containerId : `docker-${containerId}.scope`;
    return { pod, container: join(pod, scope) };
  }

  /** The pod's total usage, including exited containers. Its process count is not meaningful. */
  usage(name: string, atMs: number): ResourceUsage | undefined {
    const memory = this.#folder('memory', name);
    const place =
      this.#version === 1
        ? ({ version: 1, cpu: this.#folder('cpuacct', name), quota: this.#folder('cpu', name), memory } as const)
        : ({ version: 2, path: memory } as const);
    return ifThere(() => ({ atMs, ...usageAt(place) }));
  }

  /** The usage of all pods of the node. */
  usageOfAll(atMs: number): ResourceUsage | undefined {
    return this.usage(this.#options.names.name(KUBEPODS_CGROUP), atMs);
  }

  /** Removes a pod's cgroup if it is empty. */
  async remove(name: string): Promise<void> {
    const { mounts, names, slices } = this.#options;
    for (const { path } of mounts) {
      try {
        rmdirSync(join(path, names.folder(name)));
      } catch (error) {
        // Another container of the pod is still there.
        if (hasCode(error, 'EBUSY', 'ENOTEMPTY')) {
          return;
        }
        // EROFS, EPERM: the hierarchy is mounted read-only.
        if (!hasCode(error, 'ENOENT', 'EROFS', 'EPERM')) {
          throw error;
        }
      }
    }
    await slices?.remove(name);
    await this.#updateBurstableShares();
  }

  /**
   * Removes the cgroups of pods that exited while the kubelet was down.
   * @param runs whether a pod has a running container
   */
  async removeOrphans(runs: (podUid: string) => boolean): Promise<void> {
    const { mounts, names, slices } = this.#options;
    for (const [qos, group] of Object.entries(qosCgroups) as [QosClass, string][]) {
      const folders = mounts.map(({ path }) => join(path, names.folder(names.name(group))));
      for (const folder of folders) {
        for (const name of this.#children(folder)) {
          const uid = names.podUid(name);
          if (uid === undefined || runs(uid)) {
            continue;
          }
          this.#removeAll(join(folder, name));
          await slices?.remove(names.name(podCgroupPath(qos, uid)));
        }
      }
    }
    await this.#updateBurstableShares();
  }

  /** Removes a cgroup tree, children first. */
  #removeAll(folder: string): void {
    for (const name of this.#children(folder)) {
      this.#removeAll(join(folder, name));
    }
    try {
      rmdirSync(folder);
    } catch (error) {
      if (!hasCode(error, 'EBUSY', 'ENOTEMPTY', 'ENOENT')) {
        throw error;
      }
    }
  }

  #children(folder: string): readonly string[] {
    const entries = ifThere(() => readdirSync(folder, { withFileTypes: true })) ?? [];
    return entries.filter((entry) => entry.isDirectory()).map(({ name }) => name);
  }

  /** Sets the CPU shares of the Burstable cgroup to the sum of its pods' shares. */
  async #updateBurstableShares(): Promise<void> {
    const { names } = this.#options;
    const name = names.name(qosCgroups.Burstable);
    const pods = this.#children(this.#folder('cpu', name)).flatMap((folder) => names.podUid(folder) ?? []);
    const shares = pods.map((uid) => this.state(names.name(podCgroupPath('Burstable', uid)))?.cpuShares ?? 0);
    const cpuShares = sharesWithin(shares.reduce((sum, value) => sum + value, 0));
    if (cpuShares === this.#burstableShares) {
      return;
    }
    this.#burstableShares = cpuShares;
    await this.limit(name, { cpuShares });
  }

  async #make(group: string, limits: CgroupUpdate): Promise<void> {
    const { names, slices } = this.#options;
    const name = names.name(group);
    await slices?.make(name, limits);
    const folder = names.folder(name);
    if (this.#version === 2) {
      await this.#delegate(folder);
    }
    for (const root of new Set(this.#roots.values())) {
      mkdirSync(join(root, folder), { recursive: true });
    }
    await this.#write(name, limits);
  }

  /** Under v2 a cgroup has only the controllers that its parent enables in cgroup.subtree_control. */
  async #delegate(path: string): Promise<void> {
    let folder = this.#roots.get('memory') ?? '';
    for (const part of path.split('/').filter((part) => part !== '')) {
      const given = read(folder, 'cgroup.subtree_control').split(/\s+/);
      for (const controller of ['cpu', 'memory', 'pids']) {
        if (!given.includes(controller)) {
          await writeFile(join(folder, 'cgroup.subtree_control'), `+${controller}`);
        }
      }
      folder = join(folder, part);
      mkdirSync(folder, { recursive: true });
    }
  }

  async #write(name: string, limits: CgroupUpdate): Promise<void> {
    for (const { controller, name: file, text } of cgroupFiles(this.#version, limits)) {
      if (this.#roots.has(controller)) {
        await writeFile(join(this.#folder(controller, name), file), text);
      }
    }
  }

  #folder(controller: Controller | 'cpuacct', name: string): string {
    return join(this.#roots.get(controller) ?? '', this.#options.names.folder(name));
  }
}
