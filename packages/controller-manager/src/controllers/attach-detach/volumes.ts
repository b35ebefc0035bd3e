// What the controller knows about the volumes of one node. A volume is a driver's handle, and several PersistentVolumes
// may name one. The knowledge outlasts claims and PersistentVolumes, which can be deleted while their disk is attached.
// Upstream: pkg/controller/volume/attachdetach/cache.

import {
  isPodTerminal,
  type Node,
  type PersistentVolume,
  type Pod,
  type Stored,
  type VolumeAttachment,
} from '@wherry/api';
import { sha256 } from '@wherry/formats';

type AttachState =
  /** Another node's operation on an exclusive volume has to end first. */
  | 'waiting'
  /** An exclusive volume is attached to another node. */
  | 'refused'
  | 'attaching'
  /** The only state in which the Node lists the volume, and so in which its kubelet begins to use it. */
  | 'attached'
  | 'detaching'
  /** The attacher has reported an error, or nothing for too long. */
  | 'uncertain';

export interface Need {
  readonly volume: Stored<PersistentVolume>;
  readonly pods: readonly Pod[];
}

export interface NodeVolume {
  readonly state: AttachState;
  readonly need?: Need | undefined;
  /** Set while no pod needs the volume. */
  readonly unneededSinceMs?: number;
  /** How many attempts to attach it have failed in a row, and when the next one would. */
  readonly failures?: { readonly count: number; readonly nextMs: number };
}

/** The keys are the unique names of the volumes. */
export type NodeVolumes = ReadonlyMap<string, NodeVolume>;

export interface ActualInput {
  readonly node: Node;
  /** The node's VolumeAttachments. */
  readonly attachments: readonly Stored<VolumeAttachment>[];
  readonly volume: (name: string) => Stored<PersistentVolume> | undefined;
}

export interface DesiredInput {
  /** The node's pods. */
  readonly pods: readonly Pod[];
  /** The PersistentVolumes that are bound to a pod's claims. */
  readonly volumesOf: (pod: Pod) => readonly Stored<PersistentVolume>[];
  readonly isAttachable: (volume: PersistentVolume) => boolean;
  /** The volumes from the last plan for this node. */
  readonly known: NodeVolumes;
}

const CSI_PREFIX = 'kubernetes.io/csi/';

function uniqueName({ spec }: PersistentVolume): string {
  return `${CSI_PREFIX}${spec?.csi?.driver ?? ''}^${spec?.csi?.volumeHandle ?? ''}`;
}

/** The name must equal upstream's, because the kubelet computes it too. */
export function attachmentName(volumeName: string, node: Node): string {
  const separator = volumeName.indexOf('^');
  const driver = volumeName.slice(CSI_PREFIX.length, separator);
  const handle = volumeName.slice(separator + 1);
  return `csi-${sha256(`${handle}${driver}${node.metadata?.name ?? ''}`).toString('hex')}`;
}

/** The volumes that the API objects show as attached, or possibly attached. A new leader starts from these. */
export function recordedVolumes({ node, attachments, volume: find }: ActualInput): NodeVolumes {
  const found = new Map<string, NodeVolume>();
  for (const { metadata, spec } of attachments) {
    const volume = find(spec.source.persistentVolumeName ?? '');
    // Attachments under any other name were not made by this controller.
    if (volume === undefined || attachmentName(uniqueName(volume), node) !== metadata.name) {
      continue;
    }
    found.set(uniqueName(volume), { state: 'attaching' });
  }
  for (const { name } of node.status?.volumesAttached ?? []) {
    if (name.startsWith(CSI_PREFIX)) {
      found.set(name, { state: 'attached' });
    }
  }
  return found;
}

/** Returns the needed volumes by unique name. A pod needs one until it ends, whatever happens to its claim. */
export function neededVolumes({ pods, volumesOf, isAttachable, known }: DesiredInput): ReadonlyMap<string, Need> {
  const earlier = [...known.values()].flatMap(({ need }) => need ?? []);
  const needs = new Map<string, Need>();
  for (const pod of pods) {
    if (hasEnded(pod)) {
      continue;
    }
    const kept = earlier.filter((need) => need.pods.some(({ metadata }) => metadata?.uid === pod.metadata?.uid));
    const volumes = [...volumesOf(pod), ...kept.map(({ volume }) => volume)];
    for (const volume of volumes.filter(isAttachable)) {
      const need = needs.get(uniqueName(volume)) ?? { volume, pods: [] };
      if (!need.pods.includes(pod)) {
        needs.set(uniqueName(volume), { ...need, pods: [...need.pods, pod] });
      }
    }
  }
  return needs;
}

/** A deleted pod starts no more containers. Upstream: pkg/volume/util/util.go, IsPodTerminated. */
function hasEnded(pod: Pod): boolean {
  if (isPodTerminal(pod)) {
    return true;
  }
  if (pod.metadata?.deletionTimestamp === undefined) {
    return false;
  }
  const { initContainerStatuses = [], containerStatuses = [], ephemeralContainerStatuses = [] } = pod.status ?? {};
  const statuses = [...initContainerStatuses, ...containerStatuses, ...ephemeralContainerStatuses];
  return statuses.every(({ state }) => state?.terminated !== undefined || state?.waiting !== undefined);
}
