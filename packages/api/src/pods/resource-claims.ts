// How pods refer to ResourceClaims.
// Upstream: k8s.io/dynamic-resource-allocation/resourceclaim/resourceclaim.go.
import type { Pod, PodResourceClaim, ResourceClaim, ResourceClaimStatus } from '../generated/types.ts';
import { isControlledBy, objectKey } from '../meta/objects.ts';

/** Keeps an allocated claim until its devices are released. */
export const RESOURCE_CLAIM_FINALIZER = 'resource.kubernetes.io/delete-protection';

/** An entry of a pod's `spec.resourceClaims`, and the claim that it stands for. */
export interface ClaimReference {
  readonly entry: PodResourceClaim;
  /** `namespace/name`; undefined until the claim has been generated from its template. */
  readonly key: string | undefined;
}

/** Leaves out entries for which the pod's status says that no claim is needed. */
export function claimReferences({ metadata, spec, status }: Pod): readonly ClaimReference[] {
  return (spec?.resourceClaims ?? []).flatMap((entry): ClaimReference[] => {
    const source = entry.resourceClaimName
      ? entry
      : status?.resourceClaimStatuses?.find(({ name }) => name === entry.name);
    if (source === undefined) {
      return [{ entry, key: undefined }];
    }
    const name = source.resourceClaimName;
    return name === undefined ? [] : [{ entry, key: `${metadata?.namespace ?? ''}/${name}` }];
  });
}

export function claimNotCreatedMessage(pod: Pod): string {
  return `pod "${objectKey(pod)}": ResourceClaim not created yet`;
}

/** A pod may use a claim that was generated from a template only if it owns it. */
export function claimOwnerProblem(pod: Pod, entry: PodResourceClaim, claim: ResourceClaim): string | undefined {
  if (entry.resourceClaimName || isControlledBy(claim, pod)) {
    return undefined;
  }
  return `ResourceClaim ${objectKey(claim)} was not created for pod ${objectKey(pod)} (pod is not owner)`;
}

export function isReservedFor({ status }: ResourceClaim, pod: Pod): boolean {
  return status?.reservedFor?.some(({ uid }) => uid === pod.metadata?.uid) ?? false;
}

/** The claim's status with the pod added to its consumers. */
export function statusReservedFor({ status }: ResourceClaim, { metadata }: Pod): ResourceClaimStatus {
  const consumer = { resource: 'pods', name: metadata?.name ?? '', uid: metadata?.uid ?? '' };
  return { ...status, reservedFor: [...(status?.reservedFor ?? []), consumer] };
}
