import {
  claimOwnerProblem,
  claimReferences,
  controllerOf,
  hasFinalizer,
  isBeingDeleted,
  isPodTerminal,
  isReservedFor,
  type Pod,
  RESOURCE_CLAIM_FINALIZER,
  type ResourceClaim,
  type ResourceClaimConsumerReference,
  type ResourceClaimStatus,
  type ResourceClaimTemplate,
  type Stored,
} from '@wherry/api';

/** Names the entry of `spec.resourceClaims` that a claim was generated for. */
const ENTRY_ANNOTATION = 'resource.kubernetes.io/pod-claim-name';
/** Leaves room for the random suffix in a name of 63 characters. */
const PREFIX_LENGTH_MAX = 57;

export interface ClaimListers {
  claim(key: string): Stored<ResourceClaim> | undefined;
  /** The claims that the pod controls. */
  readonly owned: readonly Stored<ResourceClaim>[];
  template(name: string): ResourceClaimTemplate | undefined;
}

export type PodStep = { readonly entry: string } & (
  | { readonly kind: 'create'; readonly claim: ResourceClaim }
  /** The claim was created, but the pod's status does not name it yet. */
  | { readonly kind: 'record'; readonly name: string }
  /** The pod was bound without the scheduler, which otherwise reserves its claims. */
  | { readonly kind: 'reserve'; readonly claim: Stored<ResourceClaim> }
  | { readonly kind: 'fail'; readonly problem: string }
);

/** Whether none of the pod's containers runs or ever will. */
export function isPodDone(pod: Pod): boolean {
  return isPodTerminal(pod) || (isBeingDeleted(pod) && !pod.spec?.nodeName);
}

export function planPod(pod: Stored<Pod>, listers: ClaimListers): readonly PodStep[] {
  if (isBeingDeleted(pod) || isPodTerminal(pod)) {
    return [];
  }
  const seen = new Set<ResourceClaim>();
  return claimReferences(pod).flatMap(({ entry: reference, key }): PodStep[] => {
    const { name: entry, resourceClaimTemplateName: templateName } = reference;
    const claim = key === undefined ? undefined : listers.claim(key);
    if (claim !== undefined && claimOwnerProblem(pod, reference, claim) === undefined) {
      const isUsable = claim.status?.allocation !== undefined && !isBeingDeleted(claim) && !seen.has(claim);
      seen.add(claim);
      return pod.spec?.nodeName && isUsable && !isReservedFor(claim, pod) ? [{ kind: 'reserve', entry, claim }] : [];
    }
    if (templateName === undefined) {
      return [];
    }
    const created = listers.owned.find(({ metadata }) => metadata.annotations?.[ENTRY_ANNOTATION] === entry);
    if (created !== undefined) {
      return [{ kind: 'record', entry, name: created.metadata.name }];
    }
    const template = listers.template(templateName);
    if (template !== undefined) {
      return [{ kind: 'create', entry, claim: claimFrom(template, pod, entry) }];
    }
    const problem = `resource claim template "${templateName}": resourceclaimtemplate.resource.k8s.io "${templateName}" not found`;
    return [{ kind: 'fail', entry, problem }];
  });
}

function claimFrom({ spec }: ResourceClaimTemplate, pod: Stored<Pod>, entry: string): ResourceClaim {
  const { name, namespace = '', uid } = pod.metadata;
  const whole = `${name}-${entry}-`;
  // Both parts are shortened in proportion, so that a long pod name does not displace the entry's name.
  const cut = (part: string) => part.slice(0, Math.floor((part.length * PREFIX_LENGTH_MAX) / whole.length));
  const metadata = {
    namespace,
    generateName: whole.length > PREFIX_LENGTH_MAX ? `${cut(name)}-${cut(entry)}` : whole,
    // Without blockOwnerDeletion, which would need the permission to update the pod's finalizers.
    ownerReferences: [{ apiVersion: 'v1', kind: 'Pod', name, uid, controller: true }],
    annotations: { ...spec.metadata?.annotations, [ENTRY_ANNOTATION]: entry },
    ...(spec.metadata?.labels !== undefined && { labels: spec.metadata.labels }),
  };
  return { metadata, spec: spec.spec };
}

/** The writes for a claim, in this order. */
export interface ClaimPlan {
  readonly status: ResourceClaimStatus | undefined;
  readonly removesFinalizer: boolean;
  readonly deletes: boolean;
  readonly why: string;
}

export const isPodConsumer = ({ apiGroup, resource }: ResourceClaimConsumerReference): boolean =>
  !apiGroup && resource === 'pods';

/** @param podNamed for a consumer, undefined must mean that the pod does not exist */
export function planClaim(claim: Stored<ResourceClaim>, podNamed: (name: string) => Pod | undefined): ClaimPlan {
  const isOver = ({ name, uid }: { readonly name: string; readonly uid: string }): boolean => {
    const pod = podNamed(name);
    return pod?.metadata?.uid !== uid || isPodDone(pod);
  };
  const before = claim.status?.reservedFor ?? [];
  const reservedFor = before.filter((consumer) => !isPodConsumer(consumer) || !isOver(consumer));
  const hasLostConsumer = reservedFor.length < before.length;
  const isUnused = reservedFor.length === 0;
  // A claim that never had a consumer keeps its allocation: its first pod may be about to reserve it.
  const releases =
    isUnused && hasFinalizer(claim, RESOURCE_CLAIM_FINALIZER) && (hasLostConsumer || isBeingDeleted(claim));
  const owner = controllerOf(claim.metadata);
  // If the owner is not in the cache, the garbage collector decides.
  const isOwnerOver =
    owner?.apiVersion === 'v1' && owner.kind === 'Pod' && podNamed(owner.name) !== undefined && isOver(owner);
  const deletes = isUnused && isOwnerOver && !isBeingDeleted(claim);
  if (releases) {
    const status = claim.status?.allocation === undefined ? undefined : {};
    return { status, removesFinalizer: true, deletes, why: 'no pod uses the claim, so its devices are released' };
  }
  const status = hasLostConsumer ? { ...claim.status, reservedFor } : undefined;
  return { status, removesFinalizer: false, deletes, why: 'a pod of the claim has ended' };
}
