// What one pod has written to the disk: its containers' layers and logs, and its volumes.
import { dirname } from 'node:path';
import type { Clock } from '@wherry/daemon';
import type { PodUsage } from '../eviction/plan/eviction.ts';
import type { Runtime } from '../runtime/runtime.ts';
import type { HostVolumes } from '../volumes/mount/host-volume.ts';
import { volumeDirectories } from '../volumes/volume-directories.ts';
import { type DiskUsage, type DiskUse, type FileSystem, unlessSlow } from './disk-usage.ts';
import type { MeasuredContainer, MeasuredPod } from './node-meter.ts';
import type { VolumeMeter } from './volume-meter.ts';

/** What is needed to measure disk usage on a real node. */
export interface NodeDisks {
  readonly rootDirectory: string;
  /** The pod's persistent volumes. */
  readonly persistent: (podUid: string) => HostVolumes;
  readonly usage: DiskUsage;
  /** Measures persistent volumes, which may be remote. */
  readonly volumes: VolumeMeter;
  readonly runtime: Runtime;
  readonly clock: Clock;
}

export interface ContainerDisks {
  readonly name: string;
  readonly layer: DiskUse;
  readonly logs: DiskUse;
}

interface VolumeDisk {
  readonly name: string;
  readonly path: string;
  readonly use: DiskUse;
  /** Undefined for a local volume, whose file system is read from its path. */
  readonly system?: FileSystem;
}

export interface PodDisks {
  readonly containers: readonly ContainerDisks[];
  readonly volumes: readonly VolumeDisk[];
  /** The pod's ephemeral storage usage. */
  readonly ephemeral: DiskUse;
}

const zeroUsage: DiskUse = { bytes: 0, inodes: 0 };

function sumUsage(uses: readonly DiskUse[]): DiskUse {
  return uses.reduce((sum, item) => ({ bytes: sum.bytes + item.bytes, inodes: sum.inodes + item.inodes }), zeroUsage);
}

async function containerDisks({ container }: MeasuredContainer, disks: NodeDisks): Promise<ContainerDisks> {
  const { writableLayer, log } = disks.runtime.disk(container.id);
  const layerUse = async (): Promise<DiskUse> => {
    if (writableLayer === undefined) {
      return zeroUsage;
    }
    return typeof writableLayer === 'string'
      ? disks.usage.use(writableLayer)
      : disks.usage.measured(container.id, writableLayer);
  };
  const [layer, logs] = await Promise.all([
    layerUse(),
    // The log has its own directory, which also holds the rotated files.
    log === undefined ? zeroUsage : disks.usage.use(dirname(log)),
  ]);
  return { name: container.name, layer, logs };
}

export async function podDisks({ pod, containers }: MeasuredPod, disks: NodeDisks): Promise<PodDisks> {
  const { uid } = pod.metadata;
  const own = (await volumeDirectories(disks.rootDirectory, uid)).map(
    async ({ name, path }): Promise<VolumeDisk[]> => [{ name, path, use: await disks.usage.use(path) }],
  );
  const persistent = [...disks.persistent(uid)].map(async ([name, { kind, path }]) => {
    const measured = kind === 'files' ? await unlessSlow(disks.volumes.measure(path), disks.clock) : undefined;
    return measured === undefined ? [] : [{ name, path, ...measured }];
  });
  const volumes = (await Promise.all([...own, ...persistent])).flat();
  const perContainer = await Promise.all(containers.map((item) => containerDisks(item, disks)));
  const isEphemeral = (name: string) => {
    const source = pod.spec?.volumes?.find((volume) => volume.name === name);
    // Upstream's IsLocalEphemeralVolume.
    return source?.configMap !== undefined || (source?.emptyDir !== undefined && !source.emptyDir.medium);
  };
  const local = volumes.filter(({ name }) => isEphemeral(name)).map(({ use }) => use);
  const written = perContainer.flatMap(({ layer, logs }) => [layer, logs]);
  return { containers: perContainer, volumes, ephemeral: sumUsage([...written, ...local]) };
}

/** The pod's usage for the eviction manager. */
export async function podUsage(measured: MeasuredPod, disks: NodeDisks): Promise<PodUsage> {
  const { containers, volumes, ephemeral } = await podDisks(measured, disks);
  const { total, pod } = measured;
  return {
    pod,
    memoryBytes: total?.usage.memory.workingSetBytes ?? 0,
    processes: total?.usage.processes ?? 0,
    diskBytes: ephemeral.bytes,
    inodes: ephemeral.inodes,
    containers: measured.containers.map(({ container, usage }) => {
      const disk = containers.find(({ name }) => name === container.name);
      const diskBytes = (disk?.layer.bytes ?? 0) + (disk?.logs.bytes ?? 0);
      return { name: container.name, memoryBytes: usage.memory.workingSetBytes, diskBytes };
    }),
    emptyDirs: new Map(volumes.map(({ name, use }) => [name, use.bytes])),
  };
}
