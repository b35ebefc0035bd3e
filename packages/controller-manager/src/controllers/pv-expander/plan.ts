import { compareQuantities, type PersistentVolume, type PersistentVolumeClaim } from '@wherry/api';

/** Whether a bound claim requests more storage than its current capacity. */
export function needsExpansion(claim: PersistentVolumeClaim, volume: PersistentVolume): boolean {
  const wanted = claim.spec?.resources?.requests?.['storage'];
  const has = claim.status?.capacity?.['storage'];
  if (wanted === undefined || has === undefined || volume.spec?.claimRef?.uid !== claim.metadata?.uid) {
    return false;
  }
  return claim.status?.phase === 'Bound' && compareQuantities(wanted, has) > 0;
}
