// Serves one node's statistics endpoints.
import type { BoundPod } from '@wherry/api';
import type { Clock } from '@wherry/daemon';
import type { NodeDescription } from '../node/plan/node-object.ts';
import type { PodDirectory } from '../pods/pod-directory.ts';
import { EXPOSITION_CONTENT_TYPE, exposition, type Family } from '../prometheus/exposition.ts';
import type { Runtime } from '../runtime/runtime.ts';
import { cadvisorMetrics } from './cadvisor-metrics.ts';
import type { Machine } from './machine.ts';
import { type MeasuredNode, NodeMeter } from './node-meter.ts';
import { resourceMetrics } from './resource-metrics.ts';
import { cpuAndMemorySummary } from './summary.ts';

export interface NodeStatsOptions {
  readonly description: NodeDescription;
  readonly directory: PodDirectory;
  readonly runtime: Runtime;
  readonly clock: Clock;
  /** The counters of probe results. */
  readonly probes: () => readonly Family[];
  /** Undefined on hollow nodes, which have no machine or disk. */
  readonly place: { readonly machine: Machine; readonly disks: DiskStats } | undefined;
}

export interface DiskStats {
  /** The summary with disk statistics. */
  summary(node: MeasuredNode): Promise<object>;
  volumes(pods: readonly BoundPod[]): Promise<readonly Family[]>;
}

export interface StatsResponse {
  readonly contentType: string;
  readonly body: string;
}

export interface NodeStats {
  /** @returns undefined for a path that is not a statistics endpoint */
  answer(url: URL): Promise<StatsResponse | undefined>;
  /** Volume statistics, which are part of the kubelet's own /metrics. */
  volumes(): Promise<string>;
}

export function nodeStats({ description, directory, runtime, clock, probes, place }: NodeStatsOptions): NodeStats {
  const { name: nodeName, memoryBytes: memoryCapacityBytes, cpuMillis } = description;
  const meter = new NodeMeter({ nodeName, memoryCapacityBytes, directory, runtime, machine: place?.machine, clock });
  const disks = place?.disks;
  return {
    async answer({ pathname, searchParams }) {
      if (pathname === '/metrics/resource') return asText(resourceMetrics(meter.measure()));
      if (pathname === '/metrics/cadvisor')
        return asText(cadvisorMetrics(meter.measure(), directory, cpuMillis / 1000, place?.machine.disks() ?? []));
      if (pathname === '/metrics/probes') return asText(probes());
      if (pathname !== '/stats/summary') return undefined;
      const node = meter.measure();
      const isShort = searchParams.get('only_cpu_and_memory') === 'true' || disks === undefined;
      const summary = isShort ? cpuAndMemorySummary(node) : await disks.summary(node);
      return { contentType: 'application/json', body: JSON.stringify(summary) };
    },
    volumes: async () => (disks === undefined ? '' : exposition(await disks.volumes(directory.list()))),
  };
}

function asText(families: readonly Family[]): StatsResponse {
  return { contentType: EXPOSITION_CONTENT_TYPE, body: exposition(families) };
}
