// Serves one node's statistics endpoints.
import type { BoundPod } from '@wherry/api';
import type { Clock, Logger } from '@wherry/daemon';
import type { NodeDescription } from '../node/plan/node-object.ts';
import type { PodDirectory } from '../pods/pod-directory.ts';
import { EXPOSITION_CONTENT_TYPE, exposition, type Family, gauge, single } from '../prometheus/exposition.ts';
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
  readonly logger: Logger;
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

const ERROR_HELP = '1 if there was an error while getting container metrics, 0 otherwise';

export function nodeStats(options: NodeStatsOptions): NodeStats {
  const { description, directory, runtime, clock, logger, probes, place } = options;
  const { name: nodeName, memoryBytes: memoryCapacityBytes, cpuMillis } = description;
  const meter = new NodeMeter({ nodeName, memoryCapacityBytes, directory, runtime, machine: place?.machine, clock });
  const disks = place?.disks;
  /** As upstream, a failed measurement is reported in a gauge, and the scrape succeeds. */
  const scrape = (errorName: string, help: string, read: (node: MeasuredNode) => readonly Family[]) => {
    try {
      return asText([...read(meter.measure()), gauge(errorName, help, single(0))]);
    } catch (error) {
      logger.warn({ err: error }, 'cannot measure the node for a scrape');
      return asText([gauge(errorName, help, single(1))]);
    }
  };
  return {
    async answer({ pathname, searchParams }) {
      if (pathname === '/metrics/resource') {
        return scrape('resource_scrape_error', `[STABLE] ${ERROR_HELP}`, resourceMetrics);
      }
      if (pathname === '/metrics/cadvisor') {
        return scrape('container_scrape_error', ERROR_HELP, (node) =>
          cadvisorMetrics(node, directory, cpuMillis / 1000, place?.machine.disks() ?? []),
        );
      }
      if (pathname === '/metrics/probes') {
        return asText(probes());
      }
      if (pathname !== '/stats/summary') {
        return undefined;
      }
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
