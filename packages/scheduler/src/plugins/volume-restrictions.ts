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

/** Rejects a pod whose claim is missing, or is a ReadWriteOncePod claim that another pod uses. */
export const volumeRestrictions: FilterPlugin = {
  name: NAME,
  prepare(pod, view) {
    const missing = missingClaim(pod, view);
    if (missing !== undefined) {
      return { kind: 'refuse', message: `persistentvolumeclaim "${missing}" not found` };
    }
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
    if (event.kind === 'pod-left') {
      return claimNames(pod).some((name) => usesClaim(event.pod, pod.namespace, name));
    }
    return event.kind === 'node-added';
  },
};

function missingClaim({ pod, namespace }: PodInfo, { storage }: ClusterView): string | undefined {
  const names = (pod.spec?.volumes ?? []).flatMap(
    ({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName ?? [],
  );
  return names.find((name) => storage.claim(namespace, name) === undefined);
}

function claimNames({ pod }: PodInfo): readonly string[] {
  return (pod.spec?.volumes ?? []).flatMap((volume) => claimNameOf(pod, volume) ?? []);
}

function exclusiveClaims(pod: PodInfo, { storage }: ClusterView): readonly string[] {
  return claimNames(pod).filter((name) =>
    storage.claim(pod.namespace, name)?.spec?.accessModes?.includes('ReadWriteOncePod'),
  );
}
