import { claimNameOf, foreignClaimProblem, type PersistentVolumeClaim, type Pod } from '@wherry/api';

export const CLAIM_FINALIZER = 'kubernetes.io/pvc-protection';

/**
 * A pod uses its claims from scheduling until deletion, because they may be mounted until then. An ephemeral volume's
 * claim is released once the kubelet has shut the pod down, because foreground deletion of the pod waits for the claim.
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

/** Adds or removes a claim's finalizer. Admission adds it to new claims, so only older ones lack it. */
export function planClaim(claim: PersistentVolumeClaim, pods: readonly Pod[]): ClaimPlan | undefined {
  const { finalizers = [], deletionTimestamp } = claim.metadata ?? {};
  const has = finalizers.includes(CLAIM_FINALIZER);
  if (deletionTimestamp === undefined) {
    return has
      ? undefined
      : { kind: 'add', finalizers: [...finalizers, CLAIM_FINALIZER], why: 'the protection finalizer is missing' };
  }
  if (!has || pods.some((pod) => usesClaim(pod, claim))) return undefined;
  return {
    kind: 'remove',
    finalizers: finalizers.filter((finalizer) => finalizer !== CLAIM_FINALIZER),
    why: 'the claim is deleted and no pod uses it',
  };
}
