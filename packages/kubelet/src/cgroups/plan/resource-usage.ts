// Resource usage, and parsers for the cgroup and /proc files that report it.

import { parseMountTable } from '../../host/plan/mount-table.ts';
import type { DiskCounters } from './disk-counters.ts';

export interface MemoryUsage {
  readonly usageBytes: number;
  /** Usage without file pages that the kernel could drop at once. */
  readonly workingSetBytes: number;
  readonly rssBytes: number;
  /** Absent where they are not measured, as on hollow nodes. */
  readonly cacheBytes?: number;
  readonly swapBytes?: number;
  readonly pageFaults: number;
  readonly majorPageFaults: number;
  /** undefined without a limit. */
  readonly limitBytes: number | undefined;
}

export interface ResourceUsage {
  readonly atMs: number;
  /** The time that the container has used on all CPUs since it started. */
  readonly cpuNanos: number;
  readonly memory: MemoryUsage;
  readonly processes: number;
  /** Absent where they are not measured. */
  readonly threads?: number;
  readonly oomKills?: number;
  /** Undefined without a CPU limit. */
  readonly throttling?: Throttling | undefined;
  readonly disks?: readonly DiskCounters[];
}

/** What the CPU limit has done since the cgroup was created. */
export interface Throttling {
  readonly periods: number;
  readonly throttledPeriods: number;
  readonly throttledSeconds: number;
}

/** A mounted cgroup hierarchy. */
export interface CgroupMount {
  /** The cgroup v1 controllers; empty for v2. */
  readonly controllers: readonly string[];
  /** The cgroup that is mounted. Inside a container it is not the root. */
  readonly root: string;
  readonly path: string;
}

/** The cgroup directories of one process. */
export type CgroupPaths =
  | {
      readonly version: 1;
      /** The directory of the controller `cpuacct`. */
      readonly cpu: string;
      /** The directory of the controller `cpu`, which need not be mounted together with `cpuacct`. */
      readonly quota?: string | undefined;
      readonly memory: string;
      readonly blkio?: string | undefined;
    }
  | { readonly version: 2; readonly path: string };

/** The kernel reports "no limit" as a value above this (cAdvisor's rule). */
const LIMIT_BYTES_MAX = 2 ** 62;

/** @param mountInfo `/proc/self/mountinfo` */
export function cgroupMounts(mountInfo: string): readonly CgroupMount[] {
  return parseMountTable(mountInfo).flatMap(({ type, options, root, point: path }) => {
    if (type === 'cgroup2') {
      return [{ controllers: [], root, path }];
    }
    return type === 'cgroup' ? [{ controllers: options, root, path }] : [];
  });
}

/**
 * @param processGroups `/proc/<pid>/cgroup`
 * @returns undefined when its CPU and memory cgroups are not mounted
 */
export function cgroupPaths(mounts: readonly CgroupMount[], processGroups: string): CgroupPaths | undefined {
  const groups = processGroups.split('\n').map((line) => {
    const [, controllers = '', ...rest] = line.split(':');
    return { controllers: controllers.split(','), path: rest.join(':') };
  });
  const folder = (controller: string): string | undefined => {
    const group = groups.find(({ controllers }) => controllers.includes(controller));
    const mount = mounts.find(({ controllers }) =>
      controller === '' ? controllers.length === 0 : controllers.includes(controller),
    );
    return group === undefined || mount === undefined ? undefined : below(mount, group.path);
  };
  const cpu = folder('cpuacct');
  const memory = folder('memory');
  const unified = folder('');
  if (cpu !== undefined && memory !== undefined) {
    return { version: 1, cpu, memory, quota: folder('cpu'), blkio: folder('blkio') };
  }
  return unified === undefined ? undefined : { version: 2, path: unified };
}

/**
 * The topmost cgroups that this process sees: those of its container, or else those of the machine. In a cgroup namespace
 * nothing tells the two apart. Upstream reads the node's usage there too.
 */
export function rootCgroups(mounts: readonly CgroupMount[]): CgroupPaths | undefined {
  const cpu = mounts.find(({ controllers }) => controllers.includes('cpuacct'));
  const memory = mounts.find(({ controllers }) => controllers.includes('memory'));
  if (cpu !== undefined && memory !== undefined) {
    return { version: 1, cpu: cpu.path, memory: memory.path };
  }
  const unified = mounts.find(({ controllers }) => controllers.length === 0);
  return unified && { version: 2, path: unified.path };
}

function below(mount: CgroupMount, group: string): string {
  const inside = mount.root !== '/' && group.startsWith(mount.root) ? group.slice(mount.root.length) : group;
  return `${mount.path}${inside === '/' ? '' : inside}`;
}

/** Parses lines of `name value`. */
function parseFlatKeyed(text: string): ReadonlyMap<string, number> {
  return new Map(
    text.split('\n').map((line) => {
      const space = line.indexOf(' ');
      return [line.slice(0, space), Number(line.slice(space + 1))];
    }),
  );
}

function memoryUsage(usageBytes: number, inactive: number, rest: Omit<MemoryUsage, 'usageBytes' | 'workingSetBytes'>) {
  const limited = rest.limitBytes !== undefined && rest.limitBytes < LIMIT_BYTES_MAX;
  return {
    ...rest,
    usageBytes,
    workingSetBytes: Math.max(0, usageBytes - inactive),
    limitBytes: limited ? rest.limitBytes : undefined,
  };
}

/**
 * @param usage `memory.usage_in_bytes`
 * @param limit `memory.limit_in_bytes`
 * @param stat `memory.stat`
 */
export function parseMemoryV1(usage: string, limit: string, stat: string): MemoryUsage {
  const numbers = parseFlatKeyed(stat);
  const total = (name: string) => numbers.get(`total_${name}`) ?? numbers.get(name) ?? 0;
  return memoryUsage(Number(usage), total('inactive_file'), {
    rssBytes: total('rss'),
    cacheBytes: total('cache'),
    swapBytes: total('swap'),
    pageFaults: total('pgfault'),
    majorPageFaults: total('pgmajfault'),
    limitBytes: Number(limit),
  });
}

/**
 * @param current `memory.current`
 * @param max `memory.max`
 * @param stat `memory.stat`
 * @param swap `memory.swap.current`
 */
export function parseMemoryV2(current: string, max: string, stat: string, swap = '0'): MemoryUsage {
  const numbers = parseFlatKeyed(stat);
  return memoryUsage(Number(current), numbers.get('inactive_file') ?? 0, {
    rssBytes: numbers.get('anon') ?? 0,
    cacheBytes: numbers.get('file') ?? 0,
    swapBytes: Number(swap),
    pageFaults: numbers.get('pgfault') ?? 0,
    majorPageFaults: numbers.get('pgmajfault') ?? 0,
    limitBytes: max.trim() === 'max' ? undefined : Number(max),
  });
}

/** @param stat `cpu.stat` of version 2 */
export function parseCpuNanosV2(stat: string): number {
  return (parseFlatKeyed(stat).get('usage_usec') ?? 0) * 1000;
}

/**
 * @param quota `cpu.cfs_quota_us` or `cpu.max`
 * @param stat `cpu.stat`
 * @returns undefined without a limit
 */
export function parseThrottling(quota: string, stat: string): Throttling | undefined {
  if (!/^\d/.test(quota)) {
    return undefined;
  }
  const numbers = parseFlatKeyed(stat);
  const nanos = numbers.get('throttled_time') ?? (numbers.get('throttled_usec') ?? 0) * 1000;
  const periods = numbers.get('nr_periods') ?? 0;
  const throttledPeriods = numbers.get('nr_throttled') ?? 0;
  return { periods, throttledPeriods, throttledSeconds: nanos / 1e9 };
}

/** @param events `memory.events` or `memory.events.local` of version 2, or `memory.oom_control` of version 1 */
export function oomKillsOf(events: string): number {
  return parseFlatKeyed(events).get('oom_kill') ?? 0;
}

/** The sum has no memory limit, since each limit applies separately. */
export function sumUsage(usages: readonly ResourceUsage[]): ResourceUsage {
  const sum = (read: (usage: ResourceUsage) => number) => usages.reduce((total, usage) => total + read(usage), 0);
  return {
    atMs: Math.max(0, ...usages.map(({ atMs }) => atMs)),
    cpuNanos: sum(({ cpuNanos }) => cpuNanos),
    memory: {
      usageBytes: sum(({ memory }) => memory.usageBytes),
      workingSetBytes: sum(({ memory }) => memory.workingSetBytes),
      rssBytes: sum(({ memory }) => memory.rssBytes),
      cacheBytes: sum(({ memory }) => memory.cacheBytes ?? 0),
      swapBytes: sum(({ memory }) => memory.swapBytes ?? 0),
      pageFaults: sum(({ memory }) => memory.pageFaults),
      majorPageFaults: sum(({ memory }) => memory.majorPageFaults),
      limitBytes: undefined,
    },
    processes: sum(({ processes }) => processes),
  };
}

export interface InterfaceCounters {
  readonly name: string;
  readonly rxBytes: number;
  readonly rxPackets: number;
  readonly rxErrors: number;
  readonly rxDropped: number;
  readonly txBytes: number;
  readonly txPackets: number;
  readonly txErrors: number;
  readonly txDropped: number;
}

/** @param netDev `/proc/<pid>/net/dev`; loopback interfaces are left out */
export function interfaceCounters(netDev: string): readonly InterfaceCounters[] {
  return netDev.split('\n').flatMap((line) => {
    const [name = '', counters] = line.split(':');
    if (counters === undefined || name.trim() === 'lo') {
      return [];
    }
    const numbers = counters.trim().split(/\s+/).map(Number);
    const [rxBytes = 0, rxPackets = 0, rxErrors = 0, rxDropped = 0, , , , , ...sent] = numbers;
    const [txBytes = 0, txPackets = 0, txErrors = 0, txDropped = 0] = sent;
    const received = { rxBytes, rxPackets, rxErrors, rxDropped };
    return [{ name: name.trim(), ...received, txBytes, txPackets, txErrors, txDropped }];
  });
}
