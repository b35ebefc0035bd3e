// Upstream: pkg/controller/statefulset/stateful_set_utils.go, updateClaimOwnerRefForSetAndPod.
import type { OwnerReference, PersistentVolumeClaim, Pod, StatefulSet } from '@wherry/api';
import { controllerReference, type Owner, ownerOf } from '../../pods/ownership.ts';
import { canonicalJson } from '../../pods/template-hash.ts';
import { claimName, claimTemplates } from './identity.ts';

export interface ClaimOwnership {
  readonly claim: PersistentVolumeClaim;
  readonly ownerReferences: readonly OwnerReference[];
}

interface ClaimInput {
  readonly set: StatefulSet;
  readonly owner: Owner;
  readonly byOrdinal: ReadonlyMap<number, Pod>;
  readonly claimOf: (name: string) => PersistentVolumeClaim | undefined;
}

/**
 * Implements persistentVolumeClaimRetentionPolicy with owner references: a claim is owned by the set (whenDeleted:
 * Delete), by a pod that is being scaled down (whenScaled: Delete), or by neither (Retain). Only claims of existing
 * pods are checked.
 * @param condemned the ordinals being scaled down
 * @returns `conflicts`: names of claims that have another controller, so the policy is not applied to them
 */
export function planClaimOwners(
  input: ClaimInput,
  condemned: ReadonlySet<number>,
): { readonly changes: readonly ClaimOwnership[]; readonly conflicts: readonly string[] } {
  const { set, owner, byOrdinal } = input;
  const policy = set.spec?.persistentVolumeClaimRetentionPolicy;
  const withSet = policy?.whenDeleted === 'Delete';
  const withPod = policy?.whenScaled === 'Delete';
  const changes: ClaimOwnership[] = [];
  const conflicts: string[] = [];
  for (const [ordinal, pod] of byOrdinal) {
    const podOwner = ownerOf('v1', 'Pod', pod);
    const wanted = withPod && condemned.has(ordinal) ? [podOwner] : withSet ? [owner] : [];
    for (const template of claimTemplates(set)) {
      const name = claimName(set, template, ordinal);
      const claim = input.claimOf(name);
      if (claim === undefined) {
        continue;
      }
      const { ownerReferences, isForeign } = claimOwners(claim, [owner, podOwner], wanted);
      if (isForeign && (withSet || withPod)) {
        conflicts.push(name);
      }
      if (ownerReferences !== undefined) {
        changes.push({ claim, ownerReferences });
      }
    }
  }
  return { changes, conflicts };
}

/** @returns `ownerReferences` is undefined if unchanged */
function claimOwners(
  claim: PersistentVolumeClaim,
  ours: readonly Owner[],
  wanted: readonly Owner[],
): { readonly ownerReferences: readonly OwnerReference[] | undefined; readonly isForeign: boolean } {
  const present = claim.metadata?.ownerReferences ?? [];
  const others = present.filter((entry) => !ours.some(({ uid }) => uid === entry.uid));
  // An earlier set or pod of the same name owns the claim; leave that to the garbage collector.
  if (others.some((entry) => ours.some((owner) => isNamed(entry, owner)))) {
    return { ownerReferences: undefined, isForeign: true };
  }
  const isForeign = others.some(({ controller }) => controller === true);
  const own = isForeign ? [] : wanted.map(controllerReference);
  const isSame = canonicalJson(own) === canonicalJson(present.filter((entry) => !others.includes(entry)));
  return { ownerReferences: isSame ? undefined : [...others, ...own], isForeign };
}

function isNamed(reference: OwnerReference, { apiVersion, kind, name }: Owner): boolean {
  return reference.apiVersion === apiVersion && reference.kind === kind && reference.name === name;
}

/** A claim that blocks the creation of a pod, because its deletion would take the new pod's data. */
export interface BlockingClaim {
  /** The message for an event; undefined if the pod only has to wait for the garbage collector. */
  readonly error: string | undefined;
}

/** Finds a claim that is being deleted, or that is still owned by a scaled-down pod and awaits garbage collection. */
export function findBlockingClaim({ set, claimOf }: ClaimInput, pod: Pod, ordinal: number): BlockingClaim | undefined {
  const { name } = pod.metadata ?? {};
  const deletedWithPod = set.spec?.persistentVolumeClaimRetentionPolicy?.whenScaled === 'Delete';
  for (const template of claimTemplates(set)) {
    const metadata = claimOf(claimName(set, template, ordinal))?.metadata;
    if (metadata?.deletionTimestamp !== undefined) {
      return { error: `pvc ${metadata.name} is being deleted` };
    }
    const isStale =
      metadata?.ownerReferences?.some(
        (owner) => owner.apiVersion === 'v1' && owner.kind === 'Pod' && owner.name === name,
      ) ?? false;
    if (deletedWithPod && isStale) {
      return { error: undefined };
    }
  }
  return undefined;
}

/** Whether a claim name belongs to one of the set's pods. */
export function isClaimOf(set: StatefulSet, name: string): boolean {
  const ordinal = Number(name.slice(name.lastIndexOf('-') + 1));
  return claimTemplates(set).some((template) => claimName(set, template, ordinal) === name);
}
