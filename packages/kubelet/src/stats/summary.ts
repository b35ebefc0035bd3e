// GET /stats/summary, in the format of stats/v1alpha1.
// Upstream: pkg/kubelet/server/stats/summary.go.

import { claimNameOf } from '@wherry/api';
import { rfc3339 } from '@wherry/formats';
import type { InterfaceCounters } from '../cgroups/plan/resource-usage.ts';
import { unlessSystemError } from '../host/errors.ts';
import { measureHost } from '../host/machine-info.ts';
import { type DiskUse, type FileSystem, fileSystemOf } from './disk-usage.ts';
import type { Measured, MeasuredContainer, MeasuredNode, MeasuredPod } from './node-meter.ts';
import { type NodeDisks, podDisks } from './pod-disks.ts';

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

function fsStats(use: DiskUse, system: FileSystem, atMs: number) {
  return { time: rfc3339(atMs), ...system, usedBytes: use.bytes, inodesUsed: use.inodes };
}

function containerStats(item: MeasuredContainer) {
  const { name, startedAtMs, createdAtMs } = item.container;
  return { name, startTime: rfc3339(startedAtMs ?? createdAtMs), cpu: cpuStats(item), memory: memoryStats(item) };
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
      ...networkStats(node.interfaces, total.usage.atMs),
    },
    pods: node.pods.map(podStats),
  };
}

async function diskParts(measured: MeasuredPod, disks: NodeDisks, system: FileSystem) {
  const atMs = disks.clock.now();
  const found = await podDisks(measured, disks);
  const perVolume = await Promise.all(
    found.volumes.map(async ({ name, path, use, system: ofVolume }) => {
      // The volume may have been removed meanwhile.
      const own = ofVolume ?? (await fileSystemOf(path).catch(unlessSystemError));
      if (own === undefined) return [];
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
export async function fullSummary(node: MeasuredNode, disks: NodeDisks) {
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
  const perPod = await Promise.all(node.pods.map((pod) => diskParts(pod, disks, system)));
  return {
    node: {
      ...short.node,
      fs: fsStats(own, system, atMs),
      runtime: { imageFs: fsStats({ ...own, bytes: imageBytes }, system, atMs) },
      rlimit: { time: rfc3339(atMs), maxpid: processesMax, curproc: processes },
    },
    pods: short.pods.map((pod, index) => ({
      ...pod,
      containers: pod.containers.map((item, position) => ({ ...item, ...perPod[index]?.containers[position] })),
      ...perPod[index]?.shown,
    })),
  };
}
