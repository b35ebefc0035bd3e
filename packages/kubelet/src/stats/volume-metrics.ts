// `kubelet_volume_stats_*` for PersistentVolumeClaims, part of the kubelet's own /metrics.
import { type BoundPod, claimNameOf } from '@wherry/api';
import type { Family, Sample } from '../prometheus/exposition.ts';
import { unlessSlow } from './disk-usage.ts';
import type { NodeDisks } from './pod-disks.ts';
import type { VolumeStats } from './volume-meter.ts';

interface ClaimUse extends VolumeStats {
  readonly labels: Sample['labels'];
}

const metrics: readonly (readonly [name: string, help: string, read: (claim: ClaimUse) => number])[] = [
  ['capacity_bytes', 'Capacity in bytes of the volume', ({ system }) => system.capacityBytes],
  ['available_bytes', 'Number of available bytes in the volume', ({ system }) => system.availableBytes],
  ['used_bytes', 'Number of used bytes in the volume', ({ use }) => use.bytes],
  ['inodes', 'Maximum number of inodes in the volume', ({ system }) => system.inodes],
  ['inodes_free', 'Number of free inodes in the volume', ({ system }) => system.inodesFree],
  ['inodes_used', 'Number of used inodes in the volume', ({ use }) => use.inodes],
];

async function measureClaims(pod: BoundPod, disks: NodeDisks): Promise<readonly ClaimUse[]> {
  const persistent = disks.persistent(pod.metadata.uid);
  const found = await Promise.all(
    (pod.spec?.volumes ?? []).map(async (volume) => {
      const claim = claimNameOf(pod, volume);
      const place = persistent.get(volume.name);
      if (claim === undefined || place?.kind !== 'files') {
        return [];
      }
      const stats = await unlessSlow(disks.volumes.measure(place.path), disks.clock);
      if (stats === undefined) {
        return [];
      }
      const labels = { namespace: pod.metadata.namespace, persistentvolumeclaim: claim };
      return [{ labels, ...stats }];
    }),
  );
  return found.flat();
}

export async function volumeMetrics(pods: readonly BoundPod[], disks: NodeDisks): Promise<readonly Family[]> {
  const all = (await Promise.all(pods.map((pod) => measureClaims(pod, disks)))).flat();
  // Several pods may share a claim.
  const claims = [...new Map(all.map((claim) => [JSON.stringify(claim.labels), claim])).values()];
  return metrics.map(([name, help, read]) => ({
    name: `kubelet_volume_stats_${name}`,
    help: `[ALPHA] ${help}`,
    type: 'gauge',
    samples: claims.map((claim) => ({ labels: claim.labels, value: read(claim) })),
  }));
}
