// Annotations and references that link claims, volumes and pods.
// Upstream: k8s.io/component-helpers/storage/volume/pv_helpers.go.
import type { PersistentVolume, PersistentVolumeClaim, Pod, StorageClass, Volume } from '../generated/types.ts';

/** Set on a claim once it and its volume reference each other. */
export const BIND_COMPLETED = 'pv.kubernetes.io/bind-completed';
/** The binding was made by a controller, not by the user, so the controller may undo it. */
export const BOUND_BY_CONTROLLER = 'pv.kubernetes.io/bound-by-controller';
/** The provisioner that created the volume and is responsible for deleting it. */
export const PROVISIONED_BY = 'pv.kubernetes.io/provisioned-by';
/** The node on which the claim's first consumer will run. */
export const SELECTED_NODE = 'volume.kubernetes.io/selected-node';
export const STORAGE_PROVISIONER = 'volume.kubernetes.io/storage-provisioner';
const BETA_STORAGE_CLASS = 'volume.beta.kubernetes.io/storage-class';
/** A class with this provisioner has only statically provisioned volumes. */
export const NO_PROVISIONER = 'kubernetes.io/no-provisioner';

/** The claim's class; '' for none. */
export function claimClass({ metadata, spec }: PersistentVolumeClaim): string {
  return metadata?.annotations?.[BETA_STORAGE_CLASS] ?? spec?.storageClassName ?? '';
}

/** Whether the claim specifies a class, including the empty one. */
export function hasClaimClass({ metadata, spec }: PersistentVolumeClaim): boolean {
  return metadata?.annotations?.[BETA_STORAGE_CLASS] !== undefined || spec?.storageClassName !== undefined;
}

export function volumeClass({ metadata, spec }: PersistentVolume): string {
  return metadata?.annotations?.[BETA_STORAGE_CLASS] ?? spec?.storageClassName ?? '';
}

/** Whether the volume is bound to this claim, or pre-bound to its name. */
export function isVolumeOfClaim({ spec }: PersistentVolume, { metadata }: PersistentVolumeClaim): boolean {
  const reference = spec?.claimRef;
  return (
    reference !== undefined &&
    reference.name === metadata?.name &&
    reference.namespace === metadata?.namespace &&
    (!reference.uid || reference.uid === metadata?.uid)
  );
}

export function isClaimBound({ metadata, spec }: PersistentVolumeClaim): boolean {
  return !!spec?.volumeName && metadata?.annotations?.[BIND_COMPLETED] !== undefined;
}

/** Whether binding is delayed until a pod that uses the claim is scheduled. */
export function bindsLate(storageClass: StorageClass | undefined): boolean {
  return storageClass?.volumeBindingMode === 'WaitForFirstConsumer';
}

/** The name of a pod volume's claim, generated for an ephemeral volume; undefined for other volume types. */
export function claimNameOf(pod: Pod, volume: Volume): string | undefined {
  if (volume.persistentVolumeClaim !== undefined) {
    return volume.persistentVolumeClaim.claimName;
  }
  return volume.ephemeral === undefined ? undefined : `${pod.metadata?.name ?? ''}-${volume.name}`;
}

/** Upstream's message for an ephemeral volume's claim that the pod does not own; undefined if it does. */
export function foreignClaimProblem(pod: Pod, claim: PersistentVolumeClaim): string | undefined {
  const isOwn = claim.metadata?.ownerReferences?.some(
    ({ uid, controller }) => controller === true && uid === pod.metadata?.uid,
  );
  if (isOwn === true) {
    return undefined;
  }
  const name = (object: { readonly metadata?: { readonly namespace?: string; readonly name?: string } }) =>
    `${object.metadata?.namespace ?? ''}/${object.metadata?.name ?? ''}`;
  return `PVC ${name(claim)} was not created for pod ${name(pod)} (pod is not owner)`;
}
