// Evictions and image garbage, put together with what this machine can tell.
import type { Pod } from '@wherry/api';
import type { Scope } from '@wherry/daemon';
import type { EventSink } from '../apiclient/pod-events.ts';
import type { KubeletAdapters, KubeletConfig } from '../config/kubelet-config.ts';
import { EvictionManager } from '../eviction/eviction-manager.ts';
import { memoryRoom, type Observations } from '../eviction/plan/eviction.ts';
import { measure } from '../host/machine-info.ts';
import { ImageCollector } from '../images/image-gc-manager.ts';
import type { RuntimeCache } from '../pods/pleg.ts';
import type { PodWorkers } from '../pods/pod-workers.ts';
import type { Runtime } from '../runtime/runtime.ts';
import { DiskUsage } from '../stats/disk-usage.ts';
import { NodeMeter } from '../stats/node-meter.ts';
import { podUsage } from '../stats/pod-disks.ts';
import { VolumeMeter } from '../stats/volume-meter.ts';

async function observe(directory: string, runtime: Runtime): Promise<Observations> {
  const use = await measure(directory);
  return {
    'memory.available': memoryRoom(
      { available: use.memoryAvailableBytes, capacity: use.memoryCapacityBytes },
      runtime.podsMemory(),
    ),
    'nodefs.available': { available: use.diskAvailableBytes, capacity: use.diskCapacityBytes },
    'nodefs.inodesFree': { available: use.inodesFree, capacity: use.inodes },
    'pid.available': { available: use.processesMax - use.processes, capacity: use.processesMax },
  };
}

export interface PressureParts {
  readonly workers: PodWorkers;
  readonly cache: RuntimeCache;
  readonly events: EventSink;
  /** The node's conditions have changed. */
  readonly onConditions: () => void;
  readonly scope: Scope;
}

function imageCollector(config: KubeletConfig, adapters: KubeletAdapters, events: EventSink): ImageCollector {
  const { nodeName, rootDirectory, imageGarbage: limits } = config;
  const { runtime, clock, logger } = adapters;
  const disk = async () => {
    const { diskCapacityBytes, diskAvailableBytes } = await measure(rootDirectory);
    return { usedBytes: diskCapacityBytes - diskAvailableBytes, capacityBytes: diskCapacityBytes };
  };
  return new ImageCollector({ limits, runtime, disk, events, nodeName, clock, logger });
}

/** Begins to watch what the node has left. @returns which conditions of pressure hold, asked at any time */
export function relievePressure(
  config: KubeletConfig,
  adapters: KubeletAdapters,
  parts: PressureParts,
): () => readonly string[] {
  const { runtime, run, clock, logger } = adapters;
  const { workers, cache, events, onConditions, scope } = parts;
  const { nodeName, rootDirectory, eviction } = config;
  const images = imageCollector(config, adapters, events);
  // Nothing is won by evicting a pod whose volumes stay.
  const persistent = () => new Map();
  const volumes = new VolumeMeter(run, clock);
  const disks = { rootDirectory, persistent, usage: new DiskUsage(clock), volumes, runtime, clock };
  const usage = async (pods: readonly Pod[]) => {
    if (pods.length === 0) return [];
    const directory = { list: () => pods, find: () => undefined, runtimePod: (uid: string) => cache.get(uid) };
    const meter = new NodeMeter({ nodeName, memoryCapacityBytes: 0, directory, runtime, machine: undefined, clock });
    return Promise.all(meter.measure().pods.map((pod) => podUsage(pod, disks)));
  };
  const manager = new EvictionManager({
    ...eviction,
    observe: () => observe(rootDirectory, runtime),
    pods: () => workers.active(),
    usage,
    evict: (uid, verdict, graceMs) => workers.evict(uid, verdict, graceMs),
    reclaimDisk: async () => {
      // In this order: an image is in use for as long as a container has it.
      const hadEnded = await workers.removeEnded();
      return (await images.removeUnused()) || hadEnded;
    },
    onConditions,
    events,
    nodeName,
    clock,
    logger,
  });
  scope.run('image garbage', (signal) => images.run(signal));
  scope.run('evictions', (signal) => manager.run(signal));
  return () => manager.pressures();
}
