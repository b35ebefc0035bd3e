// Plans a volume's phase, and what happens when its claim is deleted.
// Upstream: pkg/controller/volume/persistentvolume/pv_controller.go, syncVolume.

import type { Stored } from '@wherry/api';
import {
  BOUND_BY_CONTROLLER,
  isVolumeOfClaim,
  type PersistentVolume,
  type PersistentVolumeClaim,
  PROVISIONED_BY,
  sameVolumeMode,
} from '@wherry/api';
import type { PlannedEvent } from '../../status/events.ts';

export type VolumePhase = 'Available' | 'Bound' | 'Released' | 'Failed';

export type VolumePlan =
  | { readonly kind: 'phase'; readonly phase: VolumePhase; readonly event?: PlannedEvent }
  /** The claim's reconcile completes the binding. */
  | { readonly kind: 'sync-claim' }
  /** The claim is bound to another volume, so this one becomes available again. */
  | { readonly kind: 'unbind' }
  | { readonly kind: 'mismatch'; readonly forVolume: PlannedEvent; readonly forClaim: PlannedEvent };

const phase = (to: VolumePhase, event?: PlannedEvent): VolumePlan => ({
  kind: 'phase',
  phase: to,
  ...(event !== undefined && { event }),
});

/** @param claim the claim in spec.claimRef, if it exists with that uid */
export function planVolume(
  volume: Stored<PersistentVolume>,
  claim: Stored<PersistentVolumeClaim> | undefined,
): VolumePlan {
  const owner = volume.spec?.claimRef;
  if (owner === undefined || !owner.uid) {
    return phase('Available');
  }
  if (claim === undefined) {
    return planRelease(volume);
  }
  const taken = claim.spec?.volumeName ?? '';
  if (taken === volume.metadata.name) {
    return phase('Bound');
  }
  if (taken !== '') {
    return isProvisioned(volume) ? planRelease(volume) : { kind: 'unbind' };
  }
  if (sameVolumeMode(volume, claim)) {
    return { kind: 'sync-claim' };
  }
  const mismatch = (which: string): PlannedEvent => ({
    type: 'Warning',
    reason: 'VolumeMismatch',
    message: `Cannot bind PersistentVolume ${which} due to incompatible volumeMode.`,
  });
  return {
    kind: 'mismatch',
    forVolume: mismatch(`to requested PersistentVolumeClaim "${claim.metadata.name}"`),
    forClaim: mismatch(`"${volume.metadata.name}" to requested PersistentVolumeClaim`),
  };
}

function isProvisioned({ metadata, spec }: Stored<PersistentVolume>): boolean {
  return metadata.annotations?.[PROVISIONED_BY] !== undefined && spec?.persistentVolumeReclaimPolicy === 'Delete';
}

/** As in an upstream without in-tree plugins, external provisioners delete volumes, and Recycle fails. */
function planRelease(volume: Stored<PersistentVolume>): VolumePlan {
  const name = volume.metadata.name;
  const failed = (reason: string, message: string): VolumePlan => phase('Failed', { type: 'Warning', reason, message });
  switch (volume.spec?.persistentVolumeReclaimPolicy) {
    case 'Recycle':
      return failed('VolumeFailedRecycle', 'No recycler plugin found for the volume!');
    case 'Delete': {
      const provisioner = volume.metadata.annotations?.[PROVISIONED_BY];
      const isExternal = provisioner === undefined ? volume.spec.csi !== undefined : !isBuiltIn(provisioner);
      if (isExternal) {
        return phase('Released');
      }
      return failed(
        'VolumeFailedDelete',
        `error getting deleter volume plugin for volume "${name}": no deletable volume plugin matched`,
      );
    }
    default:
      return phase('Released');
  }
}

function isBuiltIn(provisioner: string): boolean {
  return provisioner.startsWith('kubernetes.io/');
}

/** The volume with its claimRef set to the claim; undefined if it already is. */
export function claimedVolume(
  volume: Stored<PersistentVolume>,
  claim: Stored<PersistentVolumeClaim>,
): PersistentVolume | undefined {
  const { name, namespace, uid, resourceVersion } = claim.metadata;
  if (volume.spec?.claimRef?.uid === uid && isVolumeOfClaim(volume, claim)) {
    return undefined;
  }
  const claimRef = {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    name,
    ...(namespace !== undefined && { namespace }),
    uid,
    resourceVersion,
  };
  const annotations = { ...volume.metadata.annotations, [BOUND_BY_CONTROLLER]: 'yes' };
  const metadata = isVolumeOfClaim(volume, claim) ? volume.metadata : { ...volume.metadata, annotations };
  return { ...volume, metadata, spec: { ...volume.spec, claimRef } };
}

/** The volume unbound. If the user pre-bound it, claimRef keeps the name and loses only the uid. */
export function unclaimedVolume(volume: Stored<PersistentVolume>): PersistentVolume {
  const { claimRef, ...spec } = volume.spec ?? {};
  const { [BOUND_BY_CONTROLLER]: boundByController, ...annotations } = volume.metadata.annotations ?? {};
  if (boundByController !== undefined) {
    return { ...volume, metadata: { ...volume.metadata, annotations }, spec };
  }
  const { uid: _, ...kept } = claimRef ?? {};
  return { ...volume, spec: { ...spec, claimRef: kept } };
}
