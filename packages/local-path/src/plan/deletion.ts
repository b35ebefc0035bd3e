// Upstream: sig-storage-lib-external-provisioner, controller.go, handleProtectionFinalizer and shouldDelete.
import { type PersistentVolume, PROVISIONED_BY } from '@wherry/api';
import { FINALIZER } from './provisioning.ts';

export type VolumePlan =
  | { readonly kind: 'none' }
  /** Removes the directory, then the PersistentVolume. */
  | { readonly kind: 'delete'; readonly path: string }
  | { readonly kind: 'add-finalizer' }
  /** The data stays: the reclaim policy is not Delete, or the volume was deleted while it was Available. */
  | { readonly kind: 'remove-finalizer' };

export interface VolumeInput {
  readonly volume: PersistentVolume;
  readonly provisioner: string;
  /** The parent of all volume directories, without a trailing slash. */
  readonly folder: string;
}

/** Decides whether a volume needs the finalizer, and how a released one is reclaimed. */
export function planVolume({ volume, provisioner, folder }: VolumeInput): VolumePlan {
  const { metadata, spec, status } = volume;
  const path = spec?.local?.path ?? '';
  const isOurs = metadata?.annotations?.[PROVISIONED_BY] === provisioner && isDirectlyBelow(path, folder);
  if (!isOurs) {
    return { kind: 'none' };
  }
  const isProtected = metadata.finalizers?.includes(FINALIZER) === true;
  const isDeleted = metadata.deletionTimestamp !== undefined;
  // The phase lags behind the spec: a volume whose claimRef has just lost its uid is about to become Available.
  const hasClaimRef = (spec?.claimRef?.uid ?? '') !== '';
  if (spec?.persistentVolumeReclaimPolicy !== 'Delete' || (isDeleted && !hasClaimRef)) {
    return { kind: isProtected ? 'remove-finalizer' : 'none' };
  }
  if (hasClaimRef && (status?.phase === 'Released' || status?.phase === 'Failed')) {
    return { kind: 'delete', path };
  }
  if (status?.phase === 'Bound' && !isDeleted && !isProtected) {
    return { kind: 'add-finalizer' };
  }
  return { kind: 'none' };
}

function isDirectlyBelow(path: string, folder: string): boolean {
  const name = path.startsWith(`${folder}/`) ? path.slice(folder.length + 1) : '';
  return name.startsWith('pvc-') && !name.includes('/');
}
