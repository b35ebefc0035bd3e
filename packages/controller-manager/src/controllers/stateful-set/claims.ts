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
 * A claim's controller says with whom it goes: with the set (whenDeleted: Delete) or with a pod that is scaled away
 * (whenScaled: Delete). Retained claims have no owner of ours. Only claims of existing pods are looked at.
 * @param condemned ordinals being scaled away
 * @returns `conflicts`: names of claims that the policy is not applied to, because they have another controller
 */
export function planClaimOwners(
  input: ClaimInput,
  condemned: ReadonlySet<number>,
): { readonly changes: readonly ClaimOwnership[]; readonly conflicts: readonly string[] } {
  const { set, owner, byOrdinal } = input;
  const policy = set.spec?.persistentVolumeClaimRetentionPolicy;
  const [withSet, withPod] = [policy?.whenDeleted === 'Delete', policy?.whenScaled === 'Delete'];
  const changes: ClaimOwnership[] = [];
  const conflicts: string[] = [];
  for (const [ordinal, pod] of byOrdinal) {
    const podOwner = ownerOf('v1', 'Pod', pod);
    const wanted = withPod && condemned.has(ordinal) ? [podOwner] : withSet ? [owner] : [];
    for (const template of claimTemplates(set)) {
      const name = claimName(set, template, ordinal);
      const claim = input.claimOf(name);
      if (claim === undefined) continue;
      const { ownerReferences, isForeign } = claimOwners(claim, [owner, podOwner], wanted);
      if (isForeign && (withSet || withPod)) conflicts.push(name);
      if (ownerReferences !== undefined) changes.push({ claim, ownerReferences });
    }
  }
  return { changes, conflicts };
}

/** @returns `ownerReferences` undefined when they stay as they are */
function claimOwners(
  claim: PersistentVolumeClaim,
  ours: readonly Owner[],
  wanted: readonly Owner[],
): { readonly ownerReferences: readonly OwnerReference[] | undefined; readonly isForeign: boolean } {
  const present = claim.metadata?.ownerReferences ?? [];
  const others = present.filter((entry) => !ours.some(({ uid }) => uid === entry.uid));
  // An earlier set or pod of the same name owns it: that is for the garbage collector.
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

/** What keeps a pod from being made: a claim that goes would take the new pod's data with it. */
export interface ClaimInTheWay {
  /** For an event; undefined when there is nothing to tell, since all goes its way. */
  readonly error: string | undefined;
}

/** A claim that is being deleted, or will be because its pod was scaled away and the collector has not come yet. */
export function claimInTheWay({ set, claimOf }: ClaimInput, pod: Pod, ordinal: number): ClaimInTheWay | undefined {
  const { name } = pod.metadata ?? {};
  const goesWithPod = set.spec?.persistentVolumeClaimRetentionPolicy?.whenScaled === 'Delete';
  for (const template of claimTemplates(set)) {
    const metadata = claimOf(claimName(set, template, ordinal))?.metadata;
    if (metadata?.deletionTimestamp !== undefined) return { error: `pvc ${metadata.name} is being deleted` };
    const isLeft = metadata?.ownerReferences?.some((owner) => owner.kind === 'Pod' && owner.name === name) ?? false;
    if (goesWithPod && isLeft) return { error: undefined };
  }
  return undefined;
}

/** Whether a claim of this name is one that the set's pods have. */
export function isClaimOf(set: StatefulSet, name: string): boolean {
  const ordinal = Number(name.slice(name.lastIndexOf('-') + 1));
  return claimTemplates(set).some((template) => claimName(set, template, ordinal) === name);
}
