// GET /stats/summary, in upstream's shape (stats/v1alpha1).
import { claimNameOf } from '@wherry/api';
import { rfc3339 } from '@wherry/formats';
import type { InterfaceCounters } from '../cgroups/plan/resource-usage.ts';
import { measure } from '../host/machine-info.ts';
import { type DiskUse, type FileSystem, fileSystemOf, ifThere } from './disk-usage.ts';
import type { Measured, MeasuredContainer, MeasuredNode, MeasuredPod } from './node-meter.ts';
import { type NodeDisks, podDisks } from './pod-disks.ts';

function cpuOf({ usage, nanoCores }: Measured) {
  return { time: rfc3339(usage.atMs), usageNanoCores: nanoCores, usageCoreNanoSeconds: usage.cpuNanos };
}

/** @param limitBytes what it may use at most; undefined without a limit */
function memoryOf({ usage: { atMs, memory } }: Measured, limitBytes = memory.limitBytes) {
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

function networkOf(interfaces: readonly InterfaceCounters[], atMs: number) {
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

function diskOf(use: DiskUse, system: FileSystem, atMs: number) {
  return { time: rfc3339(atMs), ...system, usedBytes: use.bytes, inodesUsed: use.inodes };
}

function containerOf(one: MeasuredContainer) {
  const { name, startedAtMs, createdAtMs } = one.container;
  return { name, startTime: rfc3339(startedAtMs ?? createdAtMs), cpu: cpuOf(one), memory: memoryOf(one) };
}

function podOf({ pod, containers, total, interfaces }: MeasuredPod) {
  const { name, namespace, uid, creationTimestamp } = pod.metadata ?? {};
  return {
    podRef: { name, namespace, uid },
    startTime: pod.status?.startTime ?? creationTimestamp ?? null,
    containers: containers.map(containerOf),
    ...(total !== undefined && {
      cpu: cpuOf(total),
      memory: memoryOf(total, total.usage.memory.limitBytes ?? podLimit(containers)),
      ...networkOf(interfaces, total.usage.atMs),
      process_stats: { process_count: total.usage.processes },
    }),
  };
}

/** Only when each of its containers has one is the pod limited. */
function podLimit(containers: readonly MeasuredContainer[]): number | undefined {
  return containers.reduce<number | undefined>((sum, { usage }) => {
    const { limitBytes } = usage.memory;
    return sum === undefined || limitBytes === undefined ? undefined : sum + limitBytes;
  }, 0);
}

/** What needs no look at the disk. */
export function cpuAndMemorySummary(node: MeasuredNode) {
  const { parts, total, memoryCapacityBytes } = node;
  const startTime = rfc3339(node.startedAtMs);
  const system = (name: string, one: Measured, limitBytes?: number) => ({
    name,
    startTime,
    cpu: cpuOf(one),
    memory: memoryOf(one, limitBytes),
  });
  return {
    node: {
      nodeName: node.name,
      systemContainers: [
        ...(parts.kubelet === undefined ? [] : [system('kubelet', parts.kubelet)]),
        system('pods', parts.pods, memoryCapacityBytes),
      ],
      startTime,
      cpu: cpuOf(total),
      memory: memoryOf(total, memoryCapacityBytes),
      ...networkOf(node.interfaces, total.usage.atMs),
    },
    pods: node.pods.map(podOf),
  };
}

async function diskParts(measured: MeasuredPod, disks: NodeDisks, system: FileSystem) {
  const atMs = disks.clock.now();
  const found = await podDisks(measured, disks);
  const perVolume = await Promise.all(
    found.volumes.map(async ({ name, path, use, system: ofVolume }) => {
      // It may have gone while others were measured.
      const own = ofVolume ?? (await ifThere(() => fileSystemOf(path)));
      if (own === undefined) return [];
      const volume = measured.pod.spec?.volumes?.find((one) => one.name === name);
      const claim = volume && claimNameOf(measured.pod, volume);
      const reference = { name: claim, namespace: measured.pod.metadata?.namespace };
      const shown = { ...diskOf(use, own, atMs), name };
      return [claim === undefined ? shown : { ...shown, pvcRef: reference }];
    }),
  );
  const volumes = perVolume.flat();
  return {
    containers: found.containers.map(({ layer, logs }) => ({
      rootfs: diskOf(layer, system, atMs),
      logs: diskOf(logs, system, atMs),
    })),
    shown: {
      ...(volumes.length > 0 && { volume: volumes }),
      'ephemeral-storage': diskOf(found.ephemeral, system, atMs),
    },
  };
}

/** The whole summary of a node that has disks. */
export async function fullSummary(node: MeasuredNode, disks: NodeDisks) {
  const short = cpuAndMemorySummary(node);
  const atMs = disks.clock.now();
  const [system, images, { processes, processesMax }] = await Promise.all([
    fileSystemOf(disks.rootDirectory),
    disks.runtime.images(),
    measure(disks.rootDirectory),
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
      fs: diskOf(own, system, atMs),
      runtime: { imageFs: diskOf({ ...own, bytes: imageBytes }, system, atMs) },
      rlimit: { time: rfc3339(atMs), maxpid: processesMax, curproc: processes },
    },
    pods: short.pods.map((pod, index) => ({
      ...pod,
      containers: pod.containers.map((one, position) => ({ ...one, ...perPod[index]?.containers[position] })),
      ...perPod[index]?.shown,
    })),
  };
}
