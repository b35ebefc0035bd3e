// GET /stats/summary, in the format of stats/v1alpha1.
// Upstream: pkg/kubelet/server/stats/summary.go.

import { rfc3339 } from '@wherry/formats';
import type { InterfaceCounters } from '../cgroups/plan/resource-usage.ts';
import type { Measured, MeasuredContainer, MeasuredNode, MeasuredPod } from './node-meter.ts';

function cpuStats({ usage, nanoCores }: Measured) {
  return { time: rfc3339(usage.atMs), usageNanoCores: nanoCores, usageCoreNanoSeconds: usage.cpuNanos };
}

/** @param limitBytes undefined without a limit */
function memoryStats({ usage: { atMs, memory } }: Measured, limitBytes = memory.limitBytes) {
  const { usageBytes, workingSetBytes, rssBytes, pageFaults, majorPageFaults } = memory;
  return {
    time: rfc3339(atMs),
    ...(limitBytes !== undefined && { availableBytes: Math.max(0, limitBytes - workingSetBytes) }),
    usageBytes,
    workingSetBytes,
    rssBytes,
    pageFaults,
    majorPageFaults,
  };
}

function networkStats(interfaces: readonly InterfaceCounters[], atMs: number) {
  const shown = interfaces.map(({ name, rxBytes, rxErrors, txBytes, txErrors }) => ({
    name,
    rxBytes,
    rxErrors,
    txBytes,
    txErrors,
  }));
  const first = shown.find(({ name }) => name === 'eth0') ?? shown[0];
  return first === undefined ? {} : { network: { time: rfc3339(atMs), ...first, interfaces: shown } };
}

function swapStats({ usage: { atMs, memory } }: Measured) {
  return { time: rfc3339(atMs), swapUsageBytes: memory.swapBytes ?? 0 };
}

function containerStats(item: MeasuredContainer) {
  const { name, startedAtMs, createdAtMs } = item.container;
  return {
    name,
    startTime: rfc3339(startedAtMs ?? createdAtMs),
    cpu: cpuStats(item),
    memory: memoryStats(item),
    swap: swapStats(item),
  };
}

function podStats({ pod, containers, total, interfaces }: MeasuredPod) {
  const { name, namespace, uid, creationTimestamp } = pod.metadata;
  return {
    podRef: { name, namespace, uid },
    startTime: pod.status?.startTime ?? creationTimestamp ?? null,
    containers: containers.map(containerStats),
    ...(total !== undefined && {
      cpu: cpuStats(total),
      memory: memoryStats(total, total.usage.memory.limitBytes ?? podLimit(containers)),
      swap: swapStats(total),
      ...networkStats(interfaces, total.usage.atMs),
      process_stats: { process_count: total.usage.processes },
    }),
  };
}

/** The sum of the containers' limits; undefined unless each has one. */
function podLimit(containers: readonly MeasuredContainer[]): number | undefined {
  return containers.reduce<number | undefined>((sum, { usage }) => {
    const { limitBytes } = usage.memory;
    return sum === undefined || limitBytes === undefined ? undefined : sum + limitBytes;
  }, 0);
}

/** The summary without disk statistics. */
export function cpuAndMemorySummary(node: MeasuredNode) {
  const { parts, total, memoryCapacityBytes } = node;
  const startTime = rfc3339(node.startedAtMs);
  const system = (name: string, item: Measured, limitBytes?: number) => ({
    name,
    startTime,
    cpu: cpuStats(item),
    memory: memoryStats(item, limitBytes),
    swap: swapStats(item),
  });
  return {
    node: {
      nodeName: node.name,
      systemContainers: [
        ...(parts.kubelet === undefined ? [] : [system('kubelet', parts.kubelet)]),
        system('pods', parts.pods, memoryCapacityBytes),
      ],
      startTime,
      cpu: cpuStats(total),
      memory: memoryStats(total, memoryCapacityBytes),
      swap: swapStats(total),
      ...networkStats(node.interfaces, total.usage.atMs),
    },
    pods: node.pods.map(podStats),
  };
}
