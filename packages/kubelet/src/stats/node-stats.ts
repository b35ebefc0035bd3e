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

interface Parts {
  readonly meter: NodeMeter;
  readonly directory: PodDirectory;
  readonly cpus: number;
  readonly probes: () => readonly Family[];
  readonly disks: NodeDisks | undefined;
}

export function nodeStats(options: NodeStatsOptions): NodeStats {
  const { description, directory, runtime, clock, probes, place } = options;
  const { name: nodeName, memoryBytes: memoryCapacityBytes, cpuMillis } = description;
  const machine = place?.machine;
  const meter = new NodeMeter({ nodeName, memoryCapacityBytes, directory, runtime, machine, clock });
  const disks = place && {
    ...place,
    usage: new DiskUsage(clock),
    volumes: new VolumeMeter(place.run, clock),
    runtime,
    clock,
  };
  return new NodeStats({ meter, directory, cpus: cpuMillis / 1000, probes, disks });
}

export class NodeStats {
  readonly #options: Parts;

  constructor(options: Parts) {
    this.#options = options;
  }

  /** @returns undefined for any other path */
  async answer({ pathname, searchParams }: URL): Promise<StatsResponse | undefined> {
    const { meter, directory, cpus, probes } = this.#options;
    switch (pathname) {
      case '/stats/summary':
        return this.#summary(searchParams.get('only_cpu_and_memory') === 'true');
      case '/metrics/resource':
        return asText(resourceMetrics(meter.measure()));
      case '/metrics/cadvisor':
        return asText(cadvisorMetrics(meter.measure(), directory, cpus));
      case '/metrics/probes':
        return asText(probes());
      default:
        return undefined;
    }
  }

  /** Volume statistics, which are part of the kubelet's own /metrics. */
  async volumes(): Promise<string> {
    const { directory, disks } = this.#options;
    return disks === undefined ? '' : exposition(await volumeMetrics(directory.list(), disks));
  }

  async #summary(onlyCpuAndMemory: boolean): Promise<StatsResponse> {
    const { meter, disks } = this.#options;
    const node = meter.measure();
    const summary =
      onlyCpuAndMemory || disks === undefined ? cpuAndMemorySummary(node) : await fullSummary(node, disks);
    return { contentType: 'application/json', body: JSON.stringify(summary) };
  }
}

function asText(families: readonly Family[]): StatsResponse {
  return { contentType: expositionContentType, body: exposition(families) };
}
