// Connects the eviction manager and image garbage collection to this machine's statistics.
import type { BoundPod } from '@wherry/api';
import type { Clock, Logger, Metrics, Scope } from '@wherry/daemon';
import type { EventSink } from '../apiclient/pod-events.ts';
import type { KubeletConfig } from '../config/kubelet-config.ts';
import { EvictionManager } from '../eviction/eviction-manager.ts';
import { memoryObservation, type Observations } from '../eviction/plan/eviction.ts';
import type { RunCommand } from '../host/commands.ts';
import { measureHost } from '../host/machine-info.ts';
import { ImageGcManager } from '../images/image-gc-manager.ts';
import type { PodCache } from '../pods/pleg/pod-cache.ts';
import type { PodWorkers } from '../pods/pod-workers.ts';
import type { Runtime } from '../runtime/runtime.ts';
import { DiskUsage } from '../stats/disk-usage.ts';
import { NodeMeter } from '../stats/node-meter.ts';
import { podUsage } from '../stats/pod-disks.ts';
import { VolumeMeter } from '../stats/volume-meter.ts';

async function observe(directory: string, runtime: Runtime): Promise<Observations> {
  const use = await measureHost(directory);
  return {
    'memory.available': memoryObservation(
      { available: use.memoryAvailableBytes, capacity: use.memoryCapacityBytes },
      runtime.podsMemory(),
    ),
    'nodefs.available': { available: use.diskAvailableBytes, capacity: use.diskCapacityBytes },
    'nodefs.inodesFree': { available: use.inodesFree, capacity: use.inodes },
    'pid.available': { available: use.processesMax - use.processes, capacity: use.processesMax },
  };
}

export interface EvictionDependencies {
  readonly workers: PodWorkers;
  readonly cache: PodCache;
  readonly events: EventSink;
  /** Called when the node's pressure conditions change. */
  readonly onConditions: () => void;
  /** Why the kubelet has no Node. Upstream's measures nothing without it, and so evicts no pod. */
  readonly nodeProblem: () => string | undefined;
  readonly scope: Scope;
}

/**
 * Starts the eviction manager and image garbage collection.
 * @returns a getter for the current pressure conditions
 */
export function startEviction(
  config: KubeletConfig,
  adapters: {
    readonly runtime: Runtime;
    readonly run: RunCommand;
    readonly clock: Clock;
    readonly logger: Logger;
    readonly metrics: Metrics;
  },
  parts: EvictionDependencies,
): () => readonly string[] {
  const { runtime, run, clock, logger, metrics } = adapters;
  const { workers, cache, events, onConditions, scope } = parts;
  const { nodeName, rootDirectory, eviction } = config;
  const disk = async () => {
    const { diskCapacityBytes, diskAvailableBytes } = await measureHost(rootDirectory);
    return { usedBytes: diskCapacityBytes - diskAvailableBytes, capacityBytes: diskCapacityBytes };
  };
  const images = new ImageGcManager({ limits: config.imageGc, runtime, disk, events, nodeName, clock, logger });
  // Persistent volumes are left out: evicting a pod does not free them.
  const persistent = () => new Map();
  const volumes = new VolumeMeter(run, clock);
  const disks = { rootDirectory, persistent, usage: new DiskUsage(clock), volumes, runtime, clock };
  const usage = async (pods: readonly BoundPod[]) => {
    if (pods.length === 0) {
      return [];
    }
    const directory = { list: () => pods, find: () => undefined, runtimePod: (uid: string) => cache.get(uid) };
    const meter = new NodeMeter({ nodeName, memoryCapacityBytes: 0, directory, runtime, machine: undefined, clock });
    return Promise.all(meter.measure().pods.map((pod) => podUsage(pod, disks)));
  };
  const manager = new EvictionManager({
    ...eviction,
    async observe() {
      const problem = parts.nodeProblem();
      if (problem !== undefined) {
        throw new Error(`failed to get node info: ${problem}`);
      }
      return observe(rootDirectory, runtime);
    },
    pods: () => workers.active(),
    usage,
    evict: (uid, termination, graceMs) => workers.evict(uid, { ...termination, isEviction: true }, graceMs),
    isTerminated: (uid) => workers.isOver(uid),
    reclaimDisk: async () => {
      // Containers first, because a container keeps its image in use.
      logger.info({}, 'Attempting to delete unused containers');
      await workers.removeTerminated();
      logger.info({}, 'Attempting to delete unused images');
      await images.removeUnused();
    },
    onConditions,
    events,
    nodeName,
    clock,
    logger,
    metrics,
  });
  scope.run('image garbage collection', (signal) => images.run(signal));
  scope.run('evictions', (signal) => manager.run(signal));
  return () => manager.pressures();
}
