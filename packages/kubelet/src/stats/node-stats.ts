// Serves one node's statistics endpoints.
import type { Clock } from '@wherry/daemon';
import type { RunCommand } from '../host/commands.ts';
import type { NodeDescription } from '../node/plan/node-object.ts';
import type { PodDirectory } from '../pods/pod-directory.ts';
import { exposition, expositionContentType, type Family } from '../prometheus/exposition.ts';
import type { Runtime } from '../runtime/runtime.ts';
import { cadvisorMetrics } from './cadvisor-metrics.ts';
import { DiskUsage } from './disk-usage.ts';
import type { Machine } from './machine.ts';
import { NodeMeter } from './node-meter.ts';
import type { NodeDisks } from './pod-disks.ts';
import { resourceMetrics } from './resource-metrics.ts';
import { cpuAndMemorySummary, fullSummary } from './summary.ts';
import { VolumeMeter } from './volume-meter.ts';
import { volumeMetrics } from './volume-metrics.ts';

export interface NodeStatsOptions {
  readonly description: NodeDescription;
  readonly directory: PodDirectory;
  readonly runtime: Runtime;
  readonly clock: Clock;
  /** The counters of probe results. */
  readonly probes: () => readonly Family[];
  /** Undefined on hollow nodes, which have no machine or disk. */
  readonly place:
    | (Pick<NodeDisks, 'rootDirectory' | 'persistent'> & { readonly machine: Machine; readonly run: RunCommand })
    | undefined;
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
  const disks = place && {
    ...place,
    usage: new DiskUsage(clock),
    volumes: new VolumeMeter(place.run, clock),
    runtime,
    clock,
  };
  return {
    async answer({ pathname, searchParams }) {
      if (pathname === '/metrics/resource') return asText(resourceMetrics(meter.measure()));
      if (pathname === '/metrics/cadvisor')
        return asText(cadvisorMetrics(meter.measure(), directory, cpuMillis / 1000));
      if (pathname === '/metrics/probes') return asText(probes());
      if (pathname !== '/stats/summary') return undefined;
      const node = meter.measure();
      const isShort = searchParams.get('only_cpu_and_memory') === 'true' || disks === undefined;
      const summary = isShort ? cpuAndMemorySummary(node) : await fullSummary(node, disks);
      return { contentType: 'application/json', body: JSON.stringify(summary) };
    },
    volumes: async () => (disks === undefined ? '' : exposition(await volumeMetrics(directory.list(), disks))),
  };
}

function asText(families: readonly Family[]): StatsResponse {
  return { contentType: expositionContentType, body: exposition(families) };
}
