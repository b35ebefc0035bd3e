import type { PersistentVolume } from '@wherry/api';

export const VOLUME_FINALIZER = 'kubernetes.io/pv-protection';

export type VolumePlan = {
  readonly kind: 'add' | 'remove';
  readonly finalizers: readonly string[];
  readonly why: string;
};

/** Adds the finalizer to a live volume, and removes it from a deleted one that is not bound. */
export function planVolume(volume: PersistentVolume): VolumePlan | undefined {
  const { finalizers = [], deletionTimestamp } = volume.metadata ?? {};
  const has = finalizers.includes(VOLUME_FINALIZER);
  if (deletionTimestamp === undefined) {
    return has
      ? undefined
      : { kind: 'add', finalizers: [...finalizers, VOLUME_FINALIZER], why: 'the protection finalizer is missing' };
  }
  if (!has || volume.status?.phase === 'Bound') return undefined;
  return {
    kind: 'remove',
    finalizers: finalizers.filter((finalizer) => finalizer !== VOLUME_FINALIZER),
    why: 'the volume is deleted and not bound',
  };
}
