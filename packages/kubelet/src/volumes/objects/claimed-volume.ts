// Resolves a pod's claim to its PersistentVolume, and checks that the pod may use it on this node.
import {
  type BoundPod,
  claimNameOf,
  foreignClaimProblem,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type Stored,
  type Volume,
  volumeSuitsNode,
} from '@wherry/api';
import { VolumeError, VolumePending } from '../plan/volume-payload.ts';
import type { StorageObjects } from './storage-objects.ts';

export interface ClaimedVolume {
  readonly claim: Stored<PersistentVolumeClaim>;
  readonly volume: Stored<PersistentVolume>;
  readonly readOnly: boolean;
}

/**
 * Undefined for a volume without a claim.
 * @throws VolumeError with upstream's message while the pod has to wait
 */
export async function claimedVolume(
  pod: BoundPod,
  volume: Volume,
  objects: StorageObjects,
  notOlderThanMs: number,
): Promise<ClaimedVolume | undefined> {
  const name = claimNameOf(pod, volume);
  if (name === undefined) {
    return undefined;
  }
  const { namespace } = pod.metadata;
  const lacks = { resource: 'persistentvolumeclaims', name };
  const failed = (reason: string) => new VolumeError(`error processing PVC ${namespace}/${name}: ${reason}`, { lacks });
  const claim = await objects.claim(namespace, name, notOlderThanMs);
  if (claim === undefined) {
    const missing = failed(`failed to fetch PVC from API server: persistentvolumeclaims "${name}" not found`);
    // An ephemeral volume's claim is created after its pod.
    throw volume.ephemeral === undefined ? missing : new VolumePending(missing.message, { lacks });
  }
  const foreign = volume.ephemeral === undefined ? undefined : foreignClaimProblem(pod, claim);
  if (foreign !== undefined) {
    throw failed(foreign);
  }
  // The finalizer keeps a deleted claim for the pods that are scheduled already.
  const isProtected = claim.metadata.finalizers?.includes('kubernetes.io/pvc-protection') === true;
  if (claim.metadata.deletionTimestamp !== undefined && !isProtected) {
    throw failed('PVC is being deleted');
  }
  if (claim.status?.phase !== 'Bound' || !claim.spec?.volumeName) {
    throw new VolumePending(failed('PVC is not bound').message, { lacks });
  }
  const persistent = await objects.volume(claim.spec.volumeName, notOlderThanMs);
  if (persistent === undefined) {
    throw failed(`persistentvolumes "${claim.spec.volumeName}" not found`);
  }
  if (persistent.spec?.claimRef?.uid !== claim.metadata.uid) {
    throw failed(`the PV ${persistent.metadata.name} is bound to another PVC`);
  }
  const node = await objects.node(notOlderThanMs);
  if (node !== undefined && !volumeSuitsNode(persistent, node)) {
    throw new VolumeError('NodeAffinity check failed: no matching NodeSelectorTerms');
  }
  return { claim, volume: persistent, readOnly: volume.persistentVolumeClaim?.readOnly === true };
}
