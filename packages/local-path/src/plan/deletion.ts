import { type PersistentVolume, PROVISIONED_BY } from '@wherry/api';
import { FINALIZER } from './provisioning.ts';

export type VolumePlan =
  | { readonly kind: 'none' }
  /** Removes the directory, then the PersistentVolume. */
  | { readonly kind: 'delete'; readonly path: string }
  /** The volume was deleted and its reclaim policy is Retain, so the data stays. */
  | { readonly kind: 'remove-finalizer' };

export interface VolumeInput {
  readonly volume: PersistentVolume;
  readonly provisioner: string;
  /** The parent of all volume directories, without a trailing slash. */
  readonly folder: string;
}

/** Decides how a released volume is reclaimed. */
export function planVolume({ volume, provisioner, folder }: VolumeInput): VolumePlan {
  const { metadata, spec, status } = volume;
  const path = spec?.local?.path ?? '';
  const isOurs = metadata?.annotations?.[PROVISIONED_BY] === provisioner && isDirectlyBelow(path, folder);
  if (!isOurs) return { kind: 'none' };
  const isReleased = status?.phase === 'Released' || status?.phase === 'Failed';
  const isDeleted = metadata.deletionTimestamp !== undefined;
  if (!isReleased) return { kind: 'none' };
  if (spec?.persistentVolumeReclaimPolicy === 'Delete') return { kind: 'delete', path };
  return isDeleted && metadata.finalizers?.includes(FINALIZER) === true
    ? { kind: 'remove-finalizer' }
    : { kind: 'none' };
}

function isDirectlyBelow(path: string, folder: string): boolean {
  const name = path.startsWith(`${folder}/`) ? path.slice(folder.length + 1) : '';
  return name.startsWith('pvc-') && !name.includes('/');
}
