// What one pod has written to the disk: its containers' layers and logs, and its volumes.
import { dirname } from 'node:path';
import type { Clock } from '@wherry/daemon';
import type { PodUsage } from '../eviction/plan/eviction.ts';
import type { Runtime } from '../runtime/runtime.ts';
import type { HostVolumes } from '../volumes/mount/host-volume.ts';
import { volumePlaces } from '../volumes/volume-directories.ts';
import { type DiskUsage, type DiskUse, type FileSystem, soon } from './disk-usage.ts';
import type { MeasuredContainer, MeasuredPod } from './node-meter.ts';
import type { VolumeMeter } from './volume-meter.ts';

/** Where a real node keeps its things. */
export interface NodeDisks {
  readonly rootDirectory: string;
  /** Volumes of a pod that outlive it. */
  readonly persistent: (podUid: string) => HostVolumes;
  readonly usage: DiskUsage;
  /** For volumes that are not the node's own files. */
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
  /** undefined: it can be asked at the path. */
  readonly system?: FileSystem;
}

export interface PodDisks {
  readonly containers: readonly ContainerDisks[];
  readonly volumes: readonly VolumeDisk[];
  /** Everything that goes with the pod. */
  readonly ephemeral: DiskUse;
}

const nothing: DiskUse = { bytes: 0, inodes: 0 };

function together(uses: readonly DiskUse[]): DiskUse {
  return uses.reduce((sum, one) => ({ bytes: sum.bytes + one.bytes, inodes: sum.inodes + one.inodes }), nothing);
}

async function containerDisks({ container }: MeasuredContainer, disks: NodeDisks): Promise<ContainerDisks> {
  const { writableLayer, log } = disks.runtime.disk(container.id);
  const layerUse = async (): Promise<DiskUse> => {
    if (writableLayer === undefined) return nothing;
    return typeof writableLayer === 'string'
      ? disks.usage.use(writableLayer)
      : disks.usage.measured(container.id, writableLayer);
  };
  const [layer, logs] = await Promise.all([
    layerUse(),
    // In a folder of its own, with what was rotated away.
    log === undefined ? nothing : disks.usage.use(dirname(log)),
  ]);
  return { name: container.name, layer, logs };
}

export async function podDisks({ pod, containers }: MeasuredPod, disks: NodeDisks): Promise<PodDisks> {
  const uid = pod.metadata?.uid ?? '';
  const own = (await volumePlaces(disks.rootDirectory, uid)).map(
    async ({ name, path }): Promise<VolumeDisk[]> => [{ name, path, use: await disks.usage.use(path) }],
  );
  const persistent = [...disks.persistent(uid)].map(async ([name, { kind, path }]) => {
    const figures = kind === 'files' ? await soon(disks.volumes.measure(path), disks.clock) : undefined;
    return figures === undefined ? [] : [{ name, path, ...figures }];
  });
  const volumes = (await Promise.all([...own, ...persistent])).flat();
  const perContainer = await Promise.all(containers.map((one) => containerDisks(one, disks)));
  const isEphemeral = (name: string) => {
    const source = pod.spec?.volumes?.find((volume) => volume.name === name);
    return source?.emptyDir !== undefined && source.emptyDir.medium !== 'Memory';
  };
  const local = volumes.filter(({ name }) => isEphemeral(name)).map(({ use }) => use);
  const written = perContainer.flatMap(({ layer, logs }) => [layer, logs]);
  return { containers: perContainer, volumes, ephemeral: together([...written, ...local]) };
}

/** As evictions want to know it. */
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
