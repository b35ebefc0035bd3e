// Upstream: pkg/scheduler/framework/plugins/volumerestrictions/volume_restrictions.go.
import { claimNameOf } from '@wherry/api';
import { type ClusterView, type FilterPlugin, type Refusal, SKIP } from '../framework/plugin.ts';
import type { PodInfo } from '../framework/pod-info.ts';
import { usesClaim } from './volume-binding.ts';

const NAME = 'VolumeRestrictions';

const IN_USE: Refusal = {
  plugin: NAME,
  reasons: [
    'node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod',
  ],
  resolvable: true,
};

/** Rejects a pod whose ReadWriteOncePod claim another pod uses. */
export const volumeRestrictions: FilterPlugin = {
  name: NAME,
  prepare(pod, view) {
    const exclusive = exclusiveClaims(pod, view);
    if (exclusive.length === 0) {
      return SKIP;
    }
    const isUsed = (other: PodInfo): boolean =>
      other.key !== pod.key && exclusive.some((name) => usesClaim(other, pod.namespace, name));
    // A full scan is acceptable, because few pods have such claims.
    const inUse = view.table.pods.some((pods) => [...pods.values()].some(isUsed));
    return { kind: 'check', check: () => (inUse ? IN_USE : undefined) };
  },
  mayHelp(event, pod) {
    if (event.kind === 'claim-changed') {
      return usesClaim(pod, event.claim.metadata?.namespace, event.claim.metadata?.name);
    }
    return event.kind === 'pod-left' && event.pod.namespace === pod.namespace;
  },
};

function exclusiveClaims({ pod, namespace }: PodInfo, { storage }: ClusterView): readonly string[] {
  return (pod.spec?.volumes ?? []).flatMap((volume) => {
    const name = claimNameOf(pod, volume);
    if (name === undefined) {
      return [];
    }
    const modes = storage.claim(namespace, name)?.spec?.accessModes ?? [];
    return modes.includes('ReadWriteOncePod') ? [name] : [];
  });
}
