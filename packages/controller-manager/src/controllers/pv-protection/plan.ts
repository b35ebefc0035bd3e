import type { PersistentVolume } from '@wherry/api';
import { type ProtectionPlan, planProtection } from '../../status/protection.ts';

export const VOLUME_FINALIZER = 'kubernetes.io/pv-protection';

/** Adds the finalizer to a live volume, and removes it from a deleted one that is not bound. */
export function planVolume(volume: PersistentVolume): ProtectionPlan | undefined {
  const isBound = () => volume.status?.phase === 'Bound';
  return planProtection(volume, VOLUME_FINALIZER, isBound, 'the volume is deleted and not bound');
}
