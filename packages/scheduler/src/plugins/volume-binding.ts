// Upstream: pkg/scheduler/framework/plugins/volumebinding/volume_binding.go.
import { claimNameOf } from '@wherry/api';
import { type FilterPlugin, labelsChanged, type Refusal, SKIP } from '../framework/plugin.ts';
import type { PodInfo } from '../framework/pod-info.ts';
import { claimsOfPod, volumesAt } from '../framework/pod-volumes.ts';

const NAME = 'VolumeBinding';

/**
 * Checks that the node can reach the pod's bound volumes, and that its unbound claims can be bound or provisioned
 * there.
 */
export const volumeBinding: FilterPlugin = {
  name: NAME,
  prepare({ pod }, { table, storage }) {
    const claims = claimsOfPod(pod, storage);
    if (claims.kind === 'none') {
      return SKIP;
    }
    if (claims.kind === 'problem') {
      return { kind: 'refuse', message: claims.message };
    }
    return {
      kind: 'check',
      check(row): Refusal | undefined {
        const node = table.nodes[row];
        const fit = node === undefined ? undefined : volumesAt(claims, node, storage);
        return fit === undefined || fit.fits ? undefined : { plugin: NAME, reasons: fit.reasons, resolvable: false };
      },
    };
  },
  mayHelp(event, pod) {
    switch (event.kind) {
      case 'claim-changed':
        return usesClaim(pod, event.claim.metadata?.namespace, event.claim.metadata?.name);
      case 'storage-changed':
      case 'node-added':
        return true;
      case 'node-changed':
        return labelsChanged(event.node, event.previous);
      case 'node-removed':
      case 'volume-detached':
      case 'pod-placed':
      case 'pod-changed':
      case 'pod-left':
      case 'devices-changed':
        return false;
    }
  },
};

export function usesClaim({ pod, namespace }: PodInfo, claimNamespace = '', claimName = ''): boolean {
  return (
    namespace === claimNamespace && (pod.spec?.volumes ?? []).some((volume) => claimNameOf(pod, volume) === claimName)
  );
}
