import { claimNameOf, foreignClaimProblem, type PersistentVolumeClaim, type Pod } from '@wherry/api';

export const CLAIM_FINALIZER = 'kubernetes.io/pvc-protection';

/**
 * A pod uses its claims from when it has a node until it is gone: its volumes may be mounted until then. The claim of
 * an ephemeral volume is free once the kubelet has shut the pod down, since a deletion in the foreground waits for it.
 */
export function usesClaim(pod: Pod, claim: PersistentVolumeClaim): boolean {
  if ((pod.spec?.nodeName ?? '') === '') return false;
  return (pod.spec?.volumes ?? []).some((volume) => {
    if (claimNameOf(pod, volume) !== claim.metadata?.name) return false;
    return volume.ephemeral === undefined || (!isShutDown(pod) && foreignClaimProblem(pod, claim) === undefined);
  });
}

export function isShutDown({ metadata }: Pod): boolean {
  return metadata?.deletionTimestamp !== undefined && metadata.deletionGracePeriodSeconds === 0;
}

export type ClaimPlan = {
  readonly kind: 'add' | 'remove';
  readonly finalizers: readonly string[];
  readonly why: string;
};

/** What becomes of a claim's finalizer. Claims get one when they are created; only older ones have to be given it. */
export function planClaim(claim: PersistentVolumeClaim, pods: readonly Pod[]): ClaimPlan | undefined {
  const { finalizers = [], deletionTimestamp } = claim.metadata ?? {};
  const has = finalizers.includes(CLAIM_FINALIZER);
  if (deletionTimestamp === undefined) {
    return has
      ? undefined
      : { kind: 'add', finalizers: [...finalizers, CLAIM_FINALIZER], why: 'it has no protection yet' };
  }
  if (!has || pods.some((pod) => usesClaim(pod, claim))) return undefined;
  return {
    kind: 'remove',
    finalizers: finalizers.filter((finalizer) => finalizer !== CLAIM_FINALIZER),
    why: 'it is deleted and no pod uses it',
  };
}
