// Plans a claim: bind it, provision for it, wait, or mark it Lost.
// Upstream: pkg/controller/volume/persistentvolume/pv_controller.go, syncClaim.

import type { Stored } from '@wherry/api';
import {
  BIND_COMPLETED,
  BOUND_BY_CONTROLLER,
  bindsLate,
  claimClass,
  findVolume,
  hasClaimClass,
  isVolumeOfClaim,
  mismatchOf,
  type PersistentVolume,
  type PersistentVolumeClaim,
  SELECTED_NODE,
  STORAGE_PROVISIONER,
  type StorageClass,
} from '@wherry/api';
import type { PlannedEvent } from '../../status/events.ts';
import { VOLUME_FINALIZER } from '../pv-protection/plan.ts';

export interface ClaimInput {
  readonly claim: PersistentVolumeClaim;
  readonly volume: (name: string) => Stored<PersistentVolume> | undefined;
  readonly volumes: Iterable<Stored<PersistentVolume>>;
  /** Names of volumes that were just bound, which the cache still shows as available. */
  readonly taken: ReadonlySet<string>;
  readonly storageClass: (name: string) => StorageClass | undefined;
  readonly defaultClass: () => string | undefined;
  /** Names of unscheduled pods that use the claim. */
  readonly waitingPods: () => readonly string[];
}

export type ClaimPlan =
  | { readonly kind: 'none' }
  | { readonly kind: 'bind'; readonly volume: Stored<PersistentVolume> }
  | { readonly kind: 'wait'; readonly event?: PlannedEvent }
  | { readonly kind: 'assign-class'; readonly storageClass: string }
  | { readonly kind: 'provision'; readonly provisioner: string; readonly event: PlannedEvent }
  | { readonly kind: 'lost'; readonly event: PlannedEvent };

const warning = (reason: string, message: string): PlannedEvent => ({ type: 'Warning', reason, message });
const normal = (reason: string, message: string): PlannedEvent => ({ type: 'Normal', reason, message });

export function planClaim(input: ClaimInput): ClaimPlan {
  const { claim } = input;
  if (claim.metadata?.annotations?.[BIND_COMPLETED] !== undefined) {
    return planBound(input);
  }
  return claim.spec?.volumeName ? planRequested(input, claim.spec.volumeName) : planUnbound(input);
}

function planBound({ claim, volume: find }: ClaimInput): ClaimPlan {
  const lost = (reason: string, message: string): ClaimPlan => ({ kind: 'lost', event: warning(reason, message) });
  const name = claim.spec?.volumeName ?? '';
  if (name === '') {
    return lost('ClaimLost', 'Bound claim has lost reference to PersistentVolume. Data on the volume is lost!');
  }
  const volume = find(name);
  if (volume === undefined) {
    return lost('ClaimLost', 'Bound claim has lost its PersistentVolume. Data on the volume is lost!');
  }
  const owner = volume.spec?.claimRef;
  const { deletionTimestamp, finalizers = [] } = volume.metadata;
  // Upstream takes a volume back only at its next resync. By then a deleted one has lost its protection, and is gone.
  const isAboutToGo = deletionTimestamp !== undefined && finalizers.includes(VOLUME_FINALIZER);
  if (owner === undefined && isAboutToGo) {
    return { kind: 'none' };
  }
  if (owner === undefined || owner.uid === claim.metadata?.uid) {
    return { kind: 'bind', volume };
  }
  return lost('ClaimMisbound', 'Two claims are bound to the same volume, this one is bound incorrectly');
}

/** The claim names its volume in spec.volumeName. */
function planRequested({ claim, volume: find }: ClaimInput, name: string): ClaimPlan {
  const volume = find(name);
  if (volume === undefined) {
    return { kind: 'wait' };
  }
  if (volume.spec?.claimRef === undefined) {
    const mismatch = mismatchOf(volume, claim);
    if (mismatch === undefined) {
      return { kind: 'bind', volume };
    }
    const message = `Cannot bind to requested volume "${name}": ${mismatch}`;
    return { kind: 'wait', event: warning('VolumeMismatch', message) };
  }
  if (isVolumeOfClaim(volume, claim)) {
    return { kind: 'bind', volume };
  }
  const event = warning('FailedBinding', `volume "${name}" already bound to a different claim.`);
  return { kind: 'wait', event };
}

function planUnbound(input: ClaimInput): ClaimPlan {
  const { claim, volumes, taken } = input;
  const className = claimClass(claim);
  const storageClass = className === '' ? undefined : input.storageClass(className);
  const late = bindsLate(storageClass);
  const volume = findVolume(claim, volumes, { late, taken });
  if (volume !== undefined) {
    return { kind: 'bind', volume };
  }
  const defaultClass = hasClaimClass(claim) ? undefined : input.defaultClass();
  if (defaultClass !== undefined) {
    return { kind: 'assign-class', storageClass: defaultClass };
  }
  if (late && claim.metadata?.annotations?.[SELECTED_NODE] === undefined) {
    return { kind: 'wait', event: waitingForPod(input.waitingPods()) };
  }
  if (className === '') {
    const message = 'no persistent volumes available for this claim and no storage class is set';
    return { kind: 'wait', event: normal('FailedBinding', message) };
  }
  return planProvision(className, storageClass);
}

function waitingForPod(pods: readonly string[]): PlannedEvent {
  if (pods.length === 0) {
    return normal('WaitForFirstConsumer', 'waiting for first consumer to be created before binding');
  }
  const which = pods.length === 1 ? `pod ${pods[0]}` : `pods ${pods.join(',')}`;
  return normal('WaitForPodScheduled', `waiting for ${which} to be scheduled`);
}

function planProvision(className: string, storageClass: StorageClass | undefined): ClaimPlan {
  if (storageClass === undefined) {
    const message = `storageclass.storage.k8s.io "${className}" not found`;
    return { kind: 'wait', event: warning('ProvisioningFailed', message) };
  }
  const { provisioner } = storageClass;
  if (provisioner.startsWith('kubernetes.io/')) {
    const message = `no volume plugin matched name: ${provisioner}`;
    return { kind: 'wait', event: warning('ProvisioningFailed', message) };
  }
  const message =
    `Waiting for a volume to be created either by the external provisioner '${provisioner}' ` +
    'or manually by the system administrator. If volume creation is delayed, please verify that ' +
    'the provisioner is running and correctly registered.';
  return { kind: 'provision', provisioner, event: normal('ExternalProvisioning', message) };
}

const BETA_PROVISIONER = 'volume.beta.kubernetes.io/storage-provisioner';

/** The annotations that trigger an external provisioner; undefined if already set. */
export function provisionerAnnotations(
  { metadata }: PersistentVolumeClaim,
  provisioner: string,
): Readonly<Record<string, string>> | undefined {
  const wanted = { [BETA_PROVISIONER]: provisioner, [STORAGE_PROVISIONER]: provisioner };
  const has = Object.entries(wanted).every(([key, value]) => metadata?.annotations?.[key] === value);
  return has ? undefined : wanted;
}

/** The claim bound to the volume; undefined if it already is. */
export function boundClaim(claim: PersistentVolumeClaim, volumeName: string): PersistentVolumeClaim | undefined {
  const { annotations } = claim.metadata ?? {};
  const isNamed = claim.spec?.volumeName === volumeName;
  if (isNamed && annotations?.[BIND_COMPLETED] !== undefined) {
    return undefined;
  }
  return {
    ...claim,
    metadata: {
      ...claim.metadata,
      annotations: {
        ...annotations,
        [BIND_COMPLETED]: 'yes',
        // Records that the controller, not the user, chose the volume.
        ...(!isNamed && { [BOUND_BY_CONTROLLER]: 'yes' }),
      },
    },
    spec: { ...claim.spec, volumeName },
  };
}

/** The status of a bound claim; undefined if unchanged. */
export function boundStatus(
  claim: PersistentVolumeClaim,
  volume: Stored<PersistentVolume>,
): PersistentVolumeClaim['status'] | undefined {
  const { status } = claim;
  const accessModes = volume.spec?.accessModes ?? [];
  const isSame = JSON.stringify(status?.accessModes ?? []) === JSON.stringify(accessModes);
  if (status?.phase === 'Bound' && isSame) {
    return undefined;
  }
  const attributes = volume.spec?.volumeAttributesClassName;
  return {
    ...status,
    phase: 'Bound',
    accessModes,
    // After binding, only a resize changes the capacity: the file system may be smaller than its volume.
    ...(status?.phase !== 'Bound' && { capacity: { ...volume.spec?.capacity } }),
    ...(status?.phase !== 'Bound' && attributes !== undefined && { currentVolumeAttributesClassName: attributes }),
  };
}

/** The status of a Pending or Lost claim; undefined if unchanged. */
export function unboundStatus(
  { status }: PersistentVolumeClaim,
  phase: 'Pending' | 'Lost',
): PersistentVolumeClaim['status'] | undefined {
  const { accessModes, capacity, currentVolumeAttributesClassName, ...rest } = status ?? {};
  const isClean = (accessModes ?? capacity ?? currentVolumeAttributesClassName) === undefined;
  return status?.phase === phase && isClean ? undefined : { ...rest, phase };
}
