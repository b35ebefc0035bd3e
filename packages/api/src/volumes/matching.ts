// Matches volumes to claims, for both the PersistentVolume controller and the scheduler.
// Upstream: k8s.io/component-helpers/storage/volume/pv_helpers.go, FindMatchingVolume.
import type { Node, PersistentVolume, PersistentVolumeClaim } from '../generated/types.ts';
import { nodeSelectorMatches } from '../nodes/node-selector.ts';
import { compareQuantities } from '../quantity/quantity.ts';
import { compileLabelSelector, labelsMatch } from '../selectors/label-selector.ts';
import { claimClass, isVolumeOfClaim, volumeClass } from './claims.ts';

export interface VolumeSearch {
  /** Consider only volumes that this node can access; undefined while the claim has no consumer. */
  readonly node?: Node;
  /** Names of volumes that are already chosen for other claims. */
  readonly taken?: ReadonlySet<string>;
  /** WaitForFirstConsumer: without a node, only volumes pre-bound to the claim match. */
  readonly late: boolean;
}

/** Whether the node satisfies the volume's node affinity. */
export function volumeSuitsNode({ spec }: PersistentVolume, node: Node): boolean {
  const required = spec?.nodeAffinity?.required;
  return required === undefined || nodeSelectorMatches(required, node);
}

const sizeOf = ({ spec }: PersistentVolume): string => spec?.capacity?.['storage'] ?? '0';
const requestedSize = ({ spec }: PersistentVolumeClaim): string => spec?.resources?.requests?.['storage'] ?? '0';
const modeOf = (spec: { readonly volumeMode?: string } | undefined): string => spec?.volumeMode ?? 'Filesystem';

export function hasAccessModes({ spec }: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  const offered = spec?.accessModes ?? [];
  return (claim.spec?.accessModes ?? []).every((mode) => offered.includes(mode));
}

export function sameVolumeMode({ spec }: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  return modeOf(spec) === modeOf(claim.spec);
}

/** Upstream's message for why the volume that a claim names cannot satisfy it; undefined if it can. */
export function mismatchOf(volume: PersistentVolume, claim: PersistentVolumeClaim): string | undefined {
  if (volume.metadata?.deletionTimestamp !== undefined) {
    return `the volume is marked for deletion "${volume.metadata.name ?? ''}"`;
  }
  if (compareQuantities(sizeOf(volume), requestedSize(claim)) < 0) {
    return 'requested PV is too small';
  }
  if (volumeClass(volume) !== claimClass(claim)) {
    return 'storageClassName does not match';
  }
  if (attributesClass(volume.spec) !== attributesClass(claim.spec)) {
    return 'volumeAttributesClassName does not match';
  }
  if (!sameVolumeMode(volume, claim)) {
    return 'incompatible volumeMode';
  }
  return hasAccessModes(volume, claim) ? undefined : 'incompatible accessMode';
}

const attributesClass = (spec: { readonly volumeAttributesClassName?: string } | undefined): string =>
  spec?.volumeAttributesClassName ?? '';

/**
 * The volume that is pre-bound to the claim, or else the best fit: the fewest access modes, then the smallest capacity.
 */
export function findVolume<V extends PersistentVolume>(
  claim: PersistentVolumeClaim,
  volumes: Iterable<V>,
  { node, taken, late }: VolumeSearch,
): V | undefined {
  const filter = claim.spec?.selector === undefined ? undefined : compileLabelSelector(claim.spec.selector);
  let best: V | undefined;
  for (const volume of volumes) {
    if (taken?.has(volume.metadata?.name ?? '') === true) {
      continue;
    }
    const isPreBound = isVolumeOfClaim(volume, claim);
    if (volume.spec?.claimRef !== undefined && !isPreBound) {
      continue;
    }
    if (!canSatisfy(volume, claim)) {
      continue;
    }
    const matchesNode = node === undefined || volumeSuitsNode(volume, node);
    if (isPreBound) {
      return matchesNode ? volume : undefined;
    }
    if ((node === undefined && late) || !matchesNode) {
      continue;
    }
    if (volume.status?.phase !== 'Available' || volumeClass(volume) !== claimClass(claim)) {
      continue;
    }
    if (filter !== undefined && !labelsMatch(filter, volume.metadata?.labels)) {
      continue;
    }
    if (best === undefined || isBetterFit(volume, best)) {
      best = volume;
    }
  }
  return best;
}

function canSatisfy(volume: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  return (
    volume.metadata?.deletionTimestamp === undefined &&
    compareQuantities(sizeOf(volume), requestedSize(claim)) >= 0 &&
    sameVolumeMode(volume, claim) &&
    hasAccessModes(volume, claim) &&
    attributesClass(volume.spec) === attributesClass(claim.spec)
  );
}

function isBetterFit(volume: PersistentVolume, best: PersistentVolume): boolean {
  const modes = (volume.spec?.accessModes ?? []).length - (best.spec?.accessModes ?? []).length;
  return modes === 0 ? compareQuantities(sizeOf(volume), sizeOf(best)) < 0 : modes < 0;
}
