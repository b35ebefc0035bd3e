// Upstream: updateUnusedCondition in pkg/controller/volume/pvcprotection/pvc_protection_controller.go.
import { getCondition, isPodTerminal, type PersistentVolumeClaim, type Pod, type Stored } from '@wherry/api';
import { claimsOf } from '../../pods/claims.ts';

const unused = { status: 'True', reason: 'NoPodsUsingPVC', message: 'No pods are currently referencing this PVC' };
const used = { status: 'False', reason: 'PodUsingPVC', message: 'A pod is currently referencing this PVC' };

/**
 * A bound claim is in use while a pod names it that has not ended, whether or not that pod has a node.
 * @returns undefined if the claim needs no update
 */
export function withUnusedCondition(
  claim: Stored<PersistentVolumeClaim>,
  pods: readonly Pod[],
  now: string,
): { readonly claim: PersistentVolumeClaim; readonly isUnused: boolean } | undefined {
  const { metadata, status } = claim;
  if (metadata.deletionTimestamp !== undefined || status?.phase !== 'Bound') {
    return undefined;
  }
  const isUnused = !pods.some((pod) => !isPodTerminal(pod) && claimsOf(pod).includes(metadata.name));
  const wanted = isUnused ? unused : used;
  if (getCondition(status.conditions, 'Unused')?.status === wanted.status) {
    return undefined;
  }
  const others = (status.conditions ?? []).filter(({ type }) => type !== 'Unused');
  const conditions = [...others, { type: 'Unused', ...wanted, lastTransitionTime: now }];
  return { claim: { ...claim, status: { ...status, conditions } }, isUnused };
}
