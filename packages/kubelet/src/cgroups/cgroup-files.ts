// Reads resource usage from cgroup files. The engine's stats call takes ten times as long for one container as this
// takes for a whole node.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { hasCode } from '@wherry/formats';
import { unlessSystemError } from '../host/errors.ts';
import { parseDisksV1, parseDisksV2 } from './plan/disk-counters.ts';
import {
  type CgroupMount,
  type CgroupPaths,
  cgroupMounts,
  cgroupPaths,
  oomKillsOf,
  parseCpuNanosV2,
  parseMemoryV1,
  parseMemoryV2,
  parseThrottling,
  type ResourceUsage,
  rootCgroups,
} from './plan/resource-usage.ts';

/**
 * Synchronous, because these files are in memory: a read takes about 10 µs, a tenth of a trip through the thread pool.
 */
export function read(folder: string, name: string): string {
  return readFileSync(join(folder, name), 'utf8');
}

/** @returns undefined when the cgroup does not exist, or is removed during the read */
export function ifThere<T>(readFiles: () => T): T | undefined {
  try {
    return readFiles();
  } catch (error) {
    if (hasCode(error, 'ENOENT', 'ENODEV', 'ESRCH')) {
      return undefined;
    }
    throw error;
  }
}

/** AT_PAGESZ in linux/auxvec.h. */
const PAGE_SIZE_ENTRY = 6n;

/** The kernel's page size: 4 KiB on amd64; 4, 16 or 64 KiB on arm64. */
export function pageBytes(): number {
  const auxv = readFileSync('/proc/self/auxv');
  for (let at = 0; at + 16 <= auxv.length; at += 16) {
    if (auxv.readBigUInt64LE(at) === PAGE_SIZE_ENTRY) {
      return Number(auxv.readBigUInt64LE(at + 8));
    }
  }
  throw new Error('/proc/self/auxv names no page size');
}

function linesOf(text: string): number {
  return text.split('\n').length - 1;
}

/** Empty if the file cannot be read, as where the kernel lacks its controller. */
function optional(folder: string | undefined, name: string): string {
  try {
    return folder === undefined ? '' : read(folder, name);
  } catch (error) {
    return unlessSystemError(error) ?? '';
  }
}

export function usageAt(place: CgroupPaths): Omit<ResourceUsage, 'atMs'> {
  if (place.version === 1) {
    const { cpu, quota, memory, blkio } = place;
    return {
      cpuNanos: Number(read(cpu, 'cpuacct.usage')),
      memory: parseMemoryV1(
        read(memory, 'memory.usage_in_bytes'),
        read(memory, 'memory.limit_in_bytes'),
        read(memory, 'memory.stat'),
      ),
      processes: linesOf(read(cpu, 'cgroup.procs')),
      threads: linesOf(optional(cpu, 'tasks')),
      oomKills: oomKillsOf(optional(memory, 'memory.oom_control')),
      throttling: parseThrottling(optional(quota, 'cpu.cfs_quota_us'), optional(quota, 'cpu.stat')),
      disks: parseDisksV1(
        optional(blkio, 'blkio.throttle.io_serviced_recursive'),
        optional(blkio, 'blkio.throttle.io_service_bytes_recursive'),
      ),
    };
  }
  const { path } = place;
  const cpuStat = read(path, 'cpu.stat');
  return {
    cpuNanos: parseCpuNanosV2(cpuStat),
    memory: parseMemoryV2(
      read(path, 'memory.current'),
      read(path, 'memory.max'),
      read(path, 'memory.stat'),
      optional(path, 'memory.swap.current'),
    ),
    processes: linesOf(read(path, 'cgroup.procs')),
    threads: linesOf(optional(path, 'cgroup.threads')),
    oomKills: oomKillsOf(optional(path, 'memory.events')),
    throttling: parseThrottling(optional(path, 'cpu.max'), cpuStat),
    disks: parseDisksV2(optional(path, 'io.stat')),
  };
}

export class CgroupReader {
  #mounts: readonly CgroupMount[] | undefined;
  readonly #places = new Map<string, CgroupPaths>();

  /** @returns undefined when the process has exited, or its cgroups are not mounted */
  usage(id: string, pid: number, atMs: number): ResourceUsage | undefined {
    try {
      const place = this.#places.get(id) ?? this.#find(pid);
      if (place === undefined) {
        return undefined;
      }
      this.#places.set(id, place);
      return { atMs, ...usageAt(place) };
    } catch (error) {
      this.#places.delete(id);
      // ESRCH or ENODEV: the cgroup was removed during the read.
      return unlessSystemError(error);
    }
  }

  /**
   * @returns the usage of the machine, or of the container that this process runs in. Under v2 it is undefined outside a
   * container, since the root cgroup has no memory statistics there.
   */
  root(atMs: number): ResourceUsage | undefined {
    try {
      const place = rootCgroups(this.#allMounts());
      return place && { atMs, ...usageAt(place) };
    } catch (error) {
      return unlessSystemError(error);
    }
  }

  forget(id: string): void {
    this.#places.delete(id);
  }

  #find(pid: number): CgroupPaths | undefined {
    return cgroupPaths(this.#allMounts(), read(`/proc/${pid}`, 'cgroup'));
  }

  #allMounts(): readonly CgroupMount[] {
    this.#mounts ??= cgroupMounts(read('/proc/self', 'mountinfo'));
    return this.#mounts;
  }
}
