// Finds the volumes that a pod's claims would get on a node.
// Upstream: pkg/scheduler/framework/plugins/volumebinding/binder.go, FindPodVolumes.
import type { Stored } from '@wherry/api';
import {
  bindsLate,
  claimClass,
  claimNameOf,
  compareQuantities,
  findVolume,
  foreignClaimProblem,
  isClaimBound,
  NO_PROVISIONER,
  type Node,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type Pod,
  SELECTED_NODE,
  type StorageClass,
  type TopologySelectorTerm,
  volumeSuitsNode,
} from '@wherry/api';
import type { StorageView } from './storage-view.ts';

export type PodClaims =
  | { readonly kind: 'none' }
  /** The pod is unschedulable on every node; the message is upstream's. */
  | { readonly kind: 'problem'; readonly message: string }
  | {
      readonly kind: 'claims';
      readonly bound: readonly Stored<PersistentVolumeClaim>[];
      /** Unbound WaitForFirstConsumer claims, which are bound after the node is chosen. */
      readonly delayed: readonly Stored<PersistentVolumeClaim>[];
    };

export function claimsOfPod(pod: Stored<Pod>, storage: StorageView): PodClaims {
  const claims: Stored<PersistentVolumeClaim>[] = [];
  for (const volume of pod.spec?.volumes ?? []) {
    const name = claimNameOf(pod, volume);
    if (name === undefined) {
      continue;
    }
    const claim = storage.claim(pod.metadata.namespace ?? '', name);
    const isEphemeral = volume.ephemeral !== undefined;
    const message =
      claim === undefined ? missingClaimMessage(name, isEphemeral) : claimProblem(pod, claim, isEphemeral);
    if (message !== undefined) {
      return { kind: 'problem', message };
    }
    if (claim !== undefined) {
      claims.push(claim);
    }
  }
  if (claims.length === 0) {
    return { kind: 'none' };
  }
  const unbound = claims.filter((claim) => !isClaimBound(claim));
  const isDelayed = (claim: Stored<PersistentVolumeClaim>): boolean =>
    !claim.spec?.volumeName && bindsLate(storage.storageClass(claimClass(claim)));
  if (!unbound.every(isDelayed)) {
    return { kind: 'problem', message: 'pod has unbound immediate PersistentVolumeClaims' };
  }
  return { kind: 'claims', bound: claims.filter(isClaimBound), delayed: unbound };
}

function missingClaimMessage(name: string, isEphemeral: boolean): string {
  return isEphemeral
    ? `waiting for ephemeral volume controller to create the persistentvolumeclaim "${name}"`
    : `persistentvolumeclaim "${name}" not found`;
}

function claimProblem(
  pod: Stored<Pod>,
  claim: Stored<PersistentVolumeClaim>,
  isEphemeral: boolean,
): string | undefined {
  const { name, deletionTimestamp } = claim.metadata;
  if (claim.status?.phase === 'Lost') {
    return `persistentvolumeclaim "${name}" bound to non-existent persistentvolume "${claim.spec?.volumeName ?? ''}"`;
  }
  if (deletionTimestamp !== undefined) {
    return `persistentvolumeclaim "${name}" is being deleted`;
  }
  return isEphemeral ? foreignClaimProblem(pod, claim) : undefined;
}

export interface VolumeChoice {
  readonly bindings: readonly {
    readonly claim: Stored<PersistentVolumeClaim>;
    readonly volume: Stored<PersistentVolume>;
  }[];
  /** Claims whose volumes will be provisioned for the node. */
  readonly provisions: readonly Stored<PersistentVolumeClaim>[];
}

export type VolumeFit =
  | { readonly fits: true; readonly choice: VolumeChoice }
  | { readonly fits: false; readonly reasons: readonly string[] };

const NODE_CONFLICT = "node(s) didn't match PersistentVolume's node affinity";
const NOTHING_TO_BIND = "node(s) didn't find available persistent volumes to bind";
const NO_SPACE = 'node(s) did not have enough free storage';
const NO_VOLUME = 'node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)';

/** Checks that the node can reach the bound volumes, and chooses volumes for the delayed claims. */
export function volumesAt(
  { bound, delayed }: Extract<PodClaims, { kind: 'claims' }>,
  node: Stored<Node>,
  storage: StorageView,
): VolumeFit {
  const unreachable = whyUnreachable(bound, node, storage);
  const choice = chooseVolumes(delayed, node, storage);
  if (unreachable === undefined && typeof choice !== 'string') {
    return { fits: true, choice };
  }
  return { fits: false, reasons: [unreachable, choice].filter((reason) => typeof reason === 'string') };
}

function whyUnreachable(
  bound: readonly Stored<PersistentVolumeClaim>[],
  node: Stored<Node>,
  storage: StorageView,
): string | undefined {
  for (const claim of bound) {
    const volume = storage.volume(claim.spec?.volumeName ?? '');
    if (volume === undefined) {
      return NO_VOLUME;
    }
    if (!volumeSuitsNode(volume, node)) {
      return NODE_CONFLICT;
    }
  }
  return undefined;
}

/** @returns the choice, or why there is none */
function chooseVolumes(
  delayed: readonly Stored<PersistentVolumeClaim>[],
  node: Stored<Node>,
  storage: StorageView,
): VolumeChoice | string {
  const bindings: { claim: Stored<PersistentVolumeClaim>; volume: Stored<PersistentVolume> }[] = [];
  const provisions: Stored<PersistentVolumeClaim>[] = [];
  const taken = new Set(storage.reserved.volumes);
  // Smallest claims first, as upstream, so that each gets the smallest volume that fits.
  for (const claim of [...delayed].sort((a, b) => compareQuantities(sizeOf(a), sizeOf(b)))) {
    const selected = storage.reserved.nodeFor(claim) ?? claim.metadata.annotations?.[SELECTED_NODE];
    if (selected !== undefined && selected !== node.metadata.name) {
      return NOTHING_TO_BIND;
    }
    const volume = selected === undefined ? suitableVolume(claim, node, storage, taken) : undefined;
    if (volume !== undefined) {
      taken.add(volume.metadata.name);
      bindings.push({ claim, volume });
      continue;
    }
    const storageClass = storage.storageClass(claimClass(claim));
    if (storageClass === undefined || !canProvisionOn(storageClass, node)) {
      return NOTHING_TO_BIND;
    }
    if (!storage.hasCapacity(claim, storageClass, node)) {
      return NO_SPACE;
    }
    provisions.push(claim);
  }
  return { bindings, provisions };
}

function suitableVolume(
  claim: Stored<PersistentVolumeClaim>,
  node: Stored<Node>,
  storage: StorageView,
  taken: ReadonlySet<string>,
): Stored<PersistentVolume> | undefined {
  const reserved = storage.volume(storage.reserved.volumeFor(claim) ?? '');
  if (reserved !== undefined) {
    return volumeSuitsNode(reserved, node) ? reserved : undefined;
  }
  return findVolume(claim, storage.volumesFor(claim, node), { node, taken, late: true });
}

function sizeOf({ spec }: Stored<PersistentVolumeClaim>): string {
  return spec?.resources?.requests?.['storage'] ?? '0';
}

function canProvisionOn({ provisioner, allowedTopologies = [] }: StorageClass, node: Stored<Node>): boolean {
  if (provisioner === '' || provisioner === NO_PROVISIONER) {
    return false;
  }
  return allowedTopologies.length === 0 || allowedTopologies.some((term) => matchesTopology(term, node));
}

function matchesTopology({ matchLabelExpressions = [] }: TopologySelectorTerm, node: Stored<Node>): boolean {
  const labels = node.metadata.labels ?? {};
  // An empty term matches no node.
  if (matchLabelExpressions.length === 0) {
    return false;
  }
  return matchLabelExpressions.every(({ key, values }) => values.some((value) => value === labels[key]));
}
