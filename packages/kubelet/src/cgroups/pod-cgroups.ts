// The control groups of pods and of their classes: made before a pod's first container, removed after its last one.
import { mkdirSync, readdirSync, rmdirSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { QosClass } from '../podspec/qos.ts';
import { hasCode, ifThere, read, usageAt } from './cgroup-files.ts';
import type { OomFolders } from './oom-kills.ts';
import type { GroupNames } from './plan/cgroup-names.ts';
import { type CgroupLimits, roundedQuota, sharesWithin, systemdQuotaStepMicros } from './plan/container-cgroup.ts';
import {
  classGroups,
  type GroupFile,
  type GroupLimits,
  type GroupState,
  type GroupVersion,
  groupFiles,
  type PodCgroup,
  podGroup,
  podsGroup,
  readGroup,
} from './plan/pod-cgroup.ts';
import type { CgroupMount, ResourceUsage } from './plan/resource-usage.ts';
import type { Slices } from './systemd-slices.ts';

export interface PodGroupsOptions {
  readonly mounts: readonly CgroupMount[];
  readonly names: GroupNames;
  /** undefined where systemd has no part in it. */
  readonly slices: Slices | undefined;
  readonly pageBytes: number;
  /** Processes that a pod may have; 0 or less: as many as the node. */
  readonly podPidsMax: number;
  /** What all pods of the node may use together. */
  readonly node: CgroupLimits;
}

type Controller = GroupFile['controller'];

/** What we count and limit; everything else is the engine's affair. */
const controllers = ['cpu', 'cpuacct', 'memory', 'pids'] as const;

export function groupVersion(mounts: readonly CgroupMount[]): GroupVersion {
  return mounts.some(({ controllers }) => controllers.includes('memory')) ? 1 : 2;
}

export class PodGroups {
  readonly #options: PodGroupsOptions;
  readonly #version: GroupVersion;
  /** Where the groups of each controller are mounted: one place for all in version 2. */
  readonly #roots: ReadonlyMap<string, string>;
  #burstableShares = 0;

  /** @throws when CPU or memory are counted nowhere */
  constructor(options: PodGroupsOptions) {
    this.#options = options;
    const mountOf = (name: string) => options.mounts.find((mount) => mount.controllers.includes(name))?.path;
    const unified = options.mounts.find((mount) => mount.controllers.length === 0)?.path;
    this.#version = groupVersion(options.mounts);
    this.#roots = new Map(
      controllers.flatMap((name) => {
        const path = this.#version === 1 ? mountOf(name) : unified;
        return path === undefined ? [] : [[name, path] as const];
      }),
    );
    if (!this.#roots.has('cpu') || !this.#roots.has('memory')) throw new Error('no control groups are mounted');
  }

  /** Groups of the node and its classes. @throws when they cannot be written */
  async prepare(): Promise<void> {
    await this.#make(podsGroup, this.#options.node);
    await this.#make(classGroups.Burstable, {});
    await this.#make(classGroups.BestEffort, { cpuShares: 2 });
    await this.#shareOut();
  }

  /** Name of a pod's group for the engine. */
  nameOf({ qos }: PodCgroup, podUid: string): string {
    return this.#options.names.name(podGroup(qos, podUid));
  }

  async make(pod: PodCgroup, podUid: string): Promise<void> {
    const processes = Math.max(0, this.#options.podPidsMax);
    await this.#make(podGroup(pod.qos, podUid), { ...roundedQuota(pod.limits, this.quotaStepMicros), processes });
    await this.#shareOut();
  }

  async resize(name: string, limits: CgroupLimits): Promise<void> {
    await this.#limit(name, roundedQuota(limits, this.quotaStepMicros));
    await this.#shareOut();
  }

  /** @returns undefined when there is no such group (any more) */
  state(name: string): GroupState | undefined {
    const steps = { version: this.#version, pageBytes: this.#options.pageBytes, quotaStepMicros: this.quotaStepMicros };
    return ifThere(() => readGroup(steps, (controller, file) => read(this.#folder(controller, name), file)));
  }

  /** CPU quotas are rounded up to a multiple of this. */
  get quotaStepMicros(): number {
    return this.#options.slices === undefined ? 1 : systemdQuotaStepMicros;
  }

  /** @returns undefined in version 1, which has no memory.oom.group and counts no OOM kills for a pod */
  oomFolders(name: string, containerId: string): OomFolders | undefined {
    if (this.#version === 1) return undefined;
    const pod = this.#folder('memory', name);
    return {
      pod,
      container: join(pod, this.#options.slices === undefined ? containerId : `docker-${containerId}.scope`),
    };
  }

  /** What the pod has used so far, containers that have gone included; processes are counted elsewhere. */
  usage(name: string, atMs: number): ResourceUsage | undefined {
    const memory = this.#folder('memory', name);
    const place =
      this.#version === 1
        ? ({ version: 1, cpu: this.#folder('cpuacct', name), memory } as const)
        : ({ version: 2, path: memory } as const);
    return ifThere(() => ({ atMs, ...usageAt(place) }));
  }

  /** Of all pods of the node. */
  usageOfAll(atMs: number): ResourceUsage | undefined {
    return this.usage(this.#options.names.name(podsGroup), atMs);
  }

  /** Removes a pod's group if nothing is left in it. */
  async remove(name: string): Promise<void> {
    const { mounts, names, slices } = this.#options;
    for (const { path } of mounts) {
      try {
        rmdirSync(join(path, names.folder(name)));
      } catch (error) {
        // Another container of the pod is still there.
        if (hasCode(error, 'EBUSY', 'ENOTEMPTY')) return;
        // EROFS, EPERM: of a hierarchy that is only shown to us.
        if (!hasCode(error, 'ENOENT', 'EROFS', 'EPERM')) throw error;
      }
    }
    await slices?.remove(name);
    await this.#shareOut();
  }

  /** Removes what pods left that ended while nobody looked. @param runs whether something of a pod does */
  async removeLeft(runs: (podUid: string) => boolean): Promise<void> {
    const { mounts, names, slices } = this.#options;
    for (const [qos, group] of Object.entries(classGroups) as [QosClass, string][]) {
      const folders = mounts.map(({ path }) => join(path, names.folder(names.name(group))));
      for (const folder of folders) {
        for (const name of this.#inside(folder)) {
          const uid = names.podUid(name);
          if (uid === undefined || runs(uid)) continue;
          this.#removeAll(join(folder, name));
          await slices?.remove(names.name(podGroup(qos, uid)));
        }
      }
    }
    await this.#shareOut();
  }

  /** The innermost first. */
  #removeAll(folder: string): void {
    for (const name of this.#inside(folder)) this.#removeAll(join(folder, name));
    try {
      rmdirSync(folder);
    } catch (error) {
      if (!hasCode(error, 'EBUSY', 'ENOTEMPTY', 'ENOENT')) throw error;
    }
  }

  #inside(folder: string): readonly string[] {
    const entries = ifThere(() => readdirSync(folder, { withFileTypes: true })) ?? [];
    return entries.filter((entry) => entry.isDirectory()).map(({ name }) => name);
  }

  /** Burstable pods together get what each of them has asked for, beside the guaranteed ones. */
  async #shareOut(): Promise<void> {
    const { names } = this.#options;
    const name = names.name(classGroups.Burstable);
    const pods = this.#inside(this.#folder('cpu', name)).flatMap((folder) => names.podUid(folder) ?? []);
    const shares = pods.map((uid) => this.state(names.name(podGroup('Burstable', uid)))?.cpuShares ?? 0);
    const cpuShares = sharesWithin(shares.reduce((sum, one) => sum + one, 0));
    if (cpuShares === this.#burstableShares) return;
    this.#burstableShares = cpuShares;
    await this.#limit(name, { cpuShares });
  }

  async #make(group: string, limits: GroupLimits): Promise<void> {
    const { names, slices } = this.#options;
    const name = names.name(group);
    await slices?.make(name, limits);
    const folder = names.folder(name);
    if (this.#version === 2) await this.#delegate(folder);
    for (const root of new Set(this.#roots.values())) mkdirSync(join(root, folder), { recursive: true });
    await this.#write(name, limits);
  }

  async #limit(name: string, limits: GroupLimits): Promise<void> {
    await this.#options.slices?.limit(name, limits);
    await this.#write(name, limits);
  }

  /** In version 2 a group has the controllers that the one above it hands down. */
  async #delegate(path: string): Promise<void> {
    let folder = this.#roots.get('memory') ?? '';
    for (const part of path.split('/').filter((part) => part !== '')) {
      const given = read(folder, 'cgroup.subtree_control').split(/\s+/);
      for (const controller of ['cpu', 'memory', 'pids']) {
        if (!given.includes(controller)) await writeFile(join(folder, 'cgroup.subtree_control'), `+${controller}`);
      }
      folder = join(folder, part);
      mkdirSync(folder, { recursive: true });
    }
  }

  async #write(name: string, limits: GroupLimits): Promise<void> {
    for (const { controller, name: file, text } of groupFiles(this.#version, limits)) {
      if (this.#roots.has(controller)) await writeFile(join(this.#folder(controller, name), file), text);
    }
  }

  #folder(controller: Controller | 'cpuacct', name: string): string {
    return join(this.#roots.get(controller) ?? '', this.#options.names.folder(name));
  }
}
