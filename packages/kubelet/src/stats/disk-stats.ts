// The statistics of a node that has a disk.
import { claimNameOf } from '@wherry/api';
import { rfc3339 } from '@wherry/formats';
import type { RunCommand } from '../host/commands.ts';
import { unlessSystemError } from '../host/errors.ts';
import { measureHost } from '../host/machine-info.ts';
import { DiskUsage, type DiskUse, type FileSystem, fileSystemOf } from './disk-usage.ts';
import type { MeasuredNode, MeasuredPod } from './node-meter.ts';
import type { DiskStats } from './node-stats.ts';
import { type NodeDisks, podDisks } from './pod-disks.ts';
import { cpuAndMemorySummary } from './summary.ts';
import { VolumeMeter } from './volume-meter.ts';
import { volumeMetrics } from './volume-metrics.ts';

export function diskStats(options: Omit<NodeDisks, 'usage' | 'volumes'>, run: RunCommand): DiskStats {
  const disks = { ...options, usage: new DiskUsage(options.clock), volumes: new VolumeMeter(run, options.clock) };
  return { summary: (node) => fullSummary(node, disks), volumes: (pods) => volumeMetrics(pods, disks) };
}

function fsStats(use: DiskUse, system: FileSystem, atMs: number) {
  return { time: rfc3339(atMs), ...system, usedBytes: use.bytes, inodesUsed: use.inodes };
}

async function diskParts(measured: MeasuredPod, disks: NodeDisks, system: FileSystem) {
  const atMs = disks.clock.now();
  const found = await podDisks(measured, disks);
  const perVolume = await Promise.all(
    found.volumes.map(async ({ name, path, use, system: ofVolume }) => {
      // The volume may have been removed meanwhile.
      const own = ofVolume ?? (await fileSystemOf(path).catch(unlessSystemError));
      if (own === undefined) {
        return [];
      }
      const volume = measured.pod.spec?.volumes?.find((item) => item.name === name);
      const claim = volume && claimNameOf(measured.pod, volume);
      const reference = { name: claim, namespace: measured.pod.metadata.namespace };
      const shown = { ...fsStats(use, own, atMs), name };
      return [claim === undefined ? shown : { ...shown, pvcRef: reference }];
    }),
  );
  const volumes = perVolume.flat();
  return {
    containers: found.containers.map(({ layer, logs }) => ({
      rootfs: fsStats(layer, system, atMs),
      logs: fsStats(logs, system, atMs),
    })),
    shown: {
      ...(volumes.length > 0 && { volume: volumes }),
      'ephemeral-storage': fsStats(found.ephemeral, system, atMs),
    },
  };
}

/** The summary with disk statistics. */
async function fullSummary(node: MeasuredNode, disks: NodeDisks) {
  const short = cpuAndMemorySummary(node);
  const atMs = disks.clock.now();
  const [system, images, { processes, processesMax }] = await Promise.all([
    fileSystemOf(disks.rootDirectory),
    disks.runtime.images(),
    measureHost(disks.rootDirectory),
  ]);
  const own: DiskUse = {
    bytes: system.capacityBytes - system.availableBytes,
    inodes: system.inodes - system.inodesFree,
  };
  const imageBytes = images.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
  const imageFs = fsStats({ ...own, bytes: imageBytes }, system, atMs);
  const perPod = await Promise.all(node.pods.map((pod) => diskParts(pod, disks, system)));
  return {
    node: {
      ...short.node,
      fs: fsStats(own, system, atMs),
      // Containers' writable layers are on the images' file system, and upstream then reports that twice.
      runtime: { imageFs, containerFs: imageFs },
      rlimit: { time: rfc3339(atMs), maxpid: processesMax, curproc: processes },
    },
    pods: short.pods.map((pod, index) => ({
      ...pod,
      containers: pod.containers.map((item, position) => ({ ...item, ...perPod[index]?.containers[position] })),
      ...perPod[index]?.shown,
    })),
  };
}
