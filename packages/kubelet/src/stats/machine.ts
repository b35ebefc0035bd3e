// What is used beside the pods: by the whole machine where it is the node, by this very process where nodes share one.
import { readFileSync } from 'node:fs';
import { totalmem } from 'node:os';
import type { Clock } from '@wherry/daemon';
import { ControlGroups } from '../cgroups/cgroup-files.ts';
import { type InterfaceCounters, interfaceCounters, type ResourceUsage } from '../cgroups/plan/resource-usage.ts';

export interface Machine {
  /** Of everything that runs on it, or in this container if it is one. */
  total(): ResourceUsage;
  /** Of this kubelet. */
  ownProcess(): ResourceUsage;
  /** Of the network namespace of that process; of the node itself without one. Empty when the process has gone. */
  interfaces(pid?: number): readonly InterfaceCounters[];
}

/** The kernel counts CPU time of /proc/stat in hundredths of a second. */
const nanosPerTick = 10_000_000;

function numberIn(text: string, pattern: RegExp): number {
  return Number(pattern.exec(text)?.[1] ?? 0);
}

export function linuxMachine(clock: Clock): Machine {
  const groups = new ControlGroups();
  return {
    total() {
      const container = groups.container(clock.now());
      if (container !== undefined) return container;
      const [stat, memory, load, faults] = ['stat', 'meminfo', 'loadavg', 'vmstat'].map((name) =>
        readFileSync(`/proc/${name}`, 'utf8'),
      ) as [string, string, string, string];
      const ticks = (/^cpu\s+(.*)$/m.exec(stat)?.[1] ?? '').split(' ').map(Number);
      const [user = 0, nice = 0, system = 0, , , irq = 0, softirq = 0, steal = 0] = ticks;
      const bytes = (name: string) => numberIn(memory, new RegExp(`^${name}:\\s+(\\d+)`, 'm')) * 1024;
      const usageBytes = totalmem() - bytes('MemFree');
      return {
        atMs: clock.now(),
        cpuNanos: (user + nice + system + irq + softirq + steal) * nanosPerTick,
        memory: {
          usageBytes,
          workingSetBytes: Math.max(0, usageBytes - bytes('Inactive\\(file\\)')),
          rssBytes: bytes('AnonPages'),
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
    interfaces(pid) {
      try {
        return interfaceCounters(readFileSync(`/proc/${pid ?? 'self'}/net/dev`, 'utf8'));
      } catch (error) {
        if (error instanceof Error && 'code' in error) return [];
        throw error;
      }
    },
  };
}
