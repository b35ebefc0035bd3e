import type { Stored } from '@wherry/api';
import { claimNameOf, foreignClaimProblem, type PersistentVolumeClaim, type Pod } from '@wherry/api';

export type EphemeralPlan =
  | { readonly kind: 'create'; readonly volume: string; readonly claim: PersistentVolumeClaim }
  /** A claim of that name exists but is not owned by the pod, so the pod cannot start. */
  | { readonly kind: 'taken'; readonly volume: string; readonly problem: string };

/** Whether the pod may need claims to be created. */
export function hasEphemeralVolumes({ metadata, spec }: Stored<Pod>): boolean {
  return metadata.deletionTimestamp === undefined && (spec?.volumes ?? []).some(({ ephemeral }) => ephemeral);
}

/** One step for each ephemeral volume that lacks its claim. The pod owns the claim, so both are deleted together. */
export function planEphemeralVolumes(
  pod: Stored<Pod>,
  claimOf: (name: string) => PersistentVolumeClaim | undefined,
): readonly EphemeralPlan[] {
  if (!hasEphemeralVolumes(pod)) {
    return [];
  }
  return (pod.spec?.volumes ?? []).flatMap((volume): EphemeralPlan[] => {
    const name = claimNameOf(pod, volume);
    if (volume.ephemeral === undefined || name === undefined) {
      return [];
    }
    const present = claimOf(name);
    if (present === undefined) {
      const template = volume.ephemeral.volumeClaimTemplate;
      if (template === undefined) {
        return [];
      }
      const claim = { ...template, metadata: { ...template.metadata, ...ownedBy(pod), name } };
      return [{ kind: 'create', volume: volume.name, claim }];
    }
    const problem = foreignClaimProblem(pod, present);
    return problem === undefined ? [] : [{ kind: 'taken', volume: volume.name, problem }];
  });
}

function ownedBy({ metadata }: Stored<Pod>) {
  const { namespace = '', name, uid } = metadata;
  const owner = { apiVersion: 'v1', kind: 'Pod', name, uid, controller: true, blockOwnerDeletion: true };
  return { namespace, ownerReferences: [owner] };
}
