// Usage outside of pods: that of the whole machine for a real node, and that of this process for virtual nodes.

import { readFileSync } from 'node:fs';
import { totalmem } from 'node:os';
import type { Clock } from '@wherry/daemon';
import { CgroupReader, ifThere } from '../cgroups/cgroup-files.ts';
import { parseDiskStats } from '../cgroups/plan/disk-counters.ts';
import { type InterfaceCounters, interfaceCounters, type ResourceUsage } from '../cgroups/plan/resource-usage.ts';
import { unlessSystemError } from '../host/errors.ts';

export interface Machine {
  /** The whole machine, or the container that this process runs in. */
  total(): ResourceUsage;
  /** Returns the usage of this kubelet's process. */
  ownProcess(): ResourceUsage;
  /** All block devices of the machine, which virtual nodes share. */
  disks(): ReturnType<typeof parseDiskStats>;
  /** The interfaces in the network namespace of `pid`, by default the node's. Empty if the process has exited. */
  interfaces(pid?: number): readonly InterfaceCounters[];
}

/** The kernel counts CPU time of /proc/stat in hundredths of a second. */
const NANOS_PER_TICK = 10_000_000;

function numberIn(text: string, pattern: RegExp): number {
  return Number(pattern.exec(text)?.[1] ?? 0);
}

export function linuxMachine(clock: Clock): Machine {
  const groups = new CgroupReader();
  return {
    total() {
      const root = groups.root(clock.now());
      if (root !== undefined) {
        return root;
      }
      const stat = readFileSync('/proc/stat', 'utf8');
      const memory = readFileSync('/proc/meminfo', 'utf8');
      const load = readFileSync('/proc/loadavg', 'utf8');
      const faults = readFileSync('/proc/vmstat', 'utf8');
      const ticks = (/^cpu\s+(.*)$/m.exec(stat)?.[1] ?? '').split(' ').map(Number);
      const [user = 0, nice = 0, system = 0, , , irq = 0, softirq = 0, steal = 0] = ticks;
      const bytes = (name: string) => numberIn(memory, new RegExp(`^${name}:\\s+(\\d+)`, 'm')) * 1024;
      const usageBytes = totalmem() - bytes('MemFree');
      return {
        atMs: clock.now(),
        cpuNanos: (user + nice + system + irq + softirq + steal) * NANOS_PER_TICK,
        memory: {
          usageBytes,
          workingSetBytes: Math.max(0, usageBytes - bytes('Inactive\\(file\\)')),
          rssBytes: bytes('AnonPages'),
          cacheBytes: bytes('Cached') + bytes('Buffers'),
          swapBytes: bytes('SwapTotal') - bytes('SwapFree'),
          pageFaults: numberIn(faults, /^pgfault (\d+)/m),
          majorPageFaults: numberIn(faults, /^pgmajfault (\d+)/m),
          limitBytes: undefined,
        },
        processes: numberIn(load, /\/(\d+) /),
      };
    },
    ownProcess() {
      const { userCPUTime, systemCPUTime, minorPageFault, majorPageFault } = process.resourceUsage();
      const rssBytes = process.memoryUsage.rss();
      return {
        atMs: clock.now(),
        cpuNanos: (userCPUTime + systemCPUTime) * 1000,
        memory: {
          usageBytes: rssBytes,
          workingSetBytes: rssBytes,
          rssBytes,
          pageFaults: minorPageFault,
          majorPageFaults: majorPageFault,
          limitBytes: undefined,
        },
        processes: 1,
      };
    },
    disks: () => parseDiskStats(ifThere(() => readFileSync('/proc/diskstats', 'utf8')) ?? ''),
    interfaces(pid) {
      try {
        return interfaceCounters(readFileSync(`/proc/${pid ?? 'self'}/net/dev`, 'utf8'));
      } catch (error) {
        return unlessSystemError(error) ?? [];
      }
    },
  };
}
