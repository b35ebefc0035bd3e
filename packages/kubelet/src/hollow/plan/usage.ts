// A simulated container's resource usage: the quantities in `hollow.wherry.io/usage-cpu` and `usage-memory`, optionally
// with the suffix `.<container>`. The default is half of its requests.
import { allContainers, milliValue, type Pod, quantityToNumber } from '@wherry/api';
import type { ResourceUsage } from '../../cgroups/plan/resource-usage.ts';
import { hollowAnnotation, isUsage } from './behaviour.ts';

export interface HollowUsage {
  readonly cpuMillis: number;
  readonly memoryBytes: number;
}

const SHARE_OF_REQUESTS = 0.5;

export function hollowUsage(pod: Pod, container: string): HollowUsage {
  const requests = allContainers(pod.spec).find(({ name }) => name === container)?.resources?.requests ?? {};
  const read = (setting: string, resource: string, numberOf: (quantity: string) => number): number => {
    const annotated = hollowAnnotation(pod, setting, container);
    if (annotated !== undefined && isUsage(annotated)) {
      return numberOf(annotated);
    }
    const requested = requests[resource];
    return requested === undefined ? 0 : numberOf(requested) * SHARE_OF_REQUESTS;
  };
  return {
    cpuMillis: read('usage-cpu', 'cpu', milliValue),
    memoryBytes: read('usage-memory', 'memory', quantityToNumber),
  };
}

/** CPU time of one millicore in a millisecond. */
const NANOS_PER_MILLI_CPU_MS = 1_000;

/** Charges the time since the last reading at the current rate, so the CPU counter never decreases. */
export function usageSince(
  before: Pick<ResourceUsage, 'atMs' | 'cpuNanos'>,
  atMs: number,
  { cpuMillis, memoryBytes }: HollowUsage,
): ResourceUsage {
  const cpuNanos = before.cpuNanos + Math.round((atMs - before.atMs) * cpuMillis * NANOS_PER_MILLI_CPU_MS);
  const bytes = { usageBytes: memoryBytes, workingSetBytes: memoryBytes, rssBytes: memoryBytes };
  return {
    atMs,
    cpuNanos,
    memory: { ...bytes, pageFaults: 0, majorPageFaults: 0, limitBytes: undefined },
    processes: 1,
  };
}
