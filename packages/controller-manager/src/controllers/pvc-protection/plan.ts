import { claimNameOf, foreignClaimProblem, type PersistentVolumeClaim, type Pod } from '@wherry/api';
import { type ProtectionPlan, planProtection } from '../../status/protection.ts';

export const CLAIM_FINALIZER = 'kubernetes.io/pvc-protection';

/**
 * A pod uses its claims from scheduling until deletion, because they may be mounted until then. An ephemeral volume's
 * claim is released once the kubelet has shut the pod down, because foreground deletion of the pod waits for the claim.
 */
export function usesClaim(pod: Pod, claim: PersistentVolumeClaim): boolean {
  if ((pod.spec?.nodeName ?? '') === '') {
    return false;
  }
  return (pod.spec?.volumes ?? []).some((volume) => {
    if (claimNameOf(pod, volume) !== claim.metadata?.name) {
      return false;
    }
    return volume.ephemeral === undefined || (!isShutDown(pod) && foreignClaimProblem(pod, claim) === undefined);
  });
}

export function isShutDown({ metadata }: Pod): boolean {
  return metadata?.deletionTimestamp !== undefined && metadata.deletionGracePeriodSeconds === 0;
}

/** Adds or removes a claim's finalizer. Admission adds it to new claims, so only older ones lack it. */
export function planClaim(claim: PersistentVolumeClaim, pods: readonly Pod[]): ProtectionPlan | undefined {
  const isUsed = () => pods.some((pod) => usesClaim(pod, claim));
  return planProtection(claim, CLAIM_FINALIZER, isUsed, 'the claim is deleted and no pod uses it');
}
