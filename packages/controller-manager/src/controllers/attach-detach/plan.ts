// Upstream: pkg/controller/volume/attachdetach/reconciler/reconciler.go.

import {
  type AttachedVolume,
  isConditionTrue,
  isPodTerminal,
  type Node,
  type PersistentVolume,
  type Pod,
  type Stored,
  type VolumeAttachment,
} from '@wherry/api';
import type { PlannedEvent } from '../../status/events.ts';

export interface AttachInput {
  readonly node: Node;
  /** Each pod on the node, paired with each attachable volume that it claims. */
  readonly uses: readonly { readonly pod: Pod; readonly volume: Stored<PersistentVolume> }[];
  /** All VolumeAttachments of the cluster. */
  readonly attachments: readonly Stored<VolumeAttachment>[];
  readonly volume: (name: string) => Stored<PersistentVolume> | undefined;
  /** The pods on any node that use the volume's claim. */
  readonly usersOf: (volume: Stored<PersistentVolume>) => readonly Pod[];
  /** The name of a volume's attachment to a node. It must equal upstream's, because the kubelet computes it too. */
  readonly nameOf: (volume: Stored<PersistentVolume>, node: string) => string;
  /** From the last plan for this node. */
  readonly unneededSinceMs: ReadonlyMap<string, number>;
  readonly nowMs: number;
}

export interface AttachEvent extends PlannedEvent {
  readonly pod: Pod;
}

export interface AttachPlan {
  readonly create: readonly VolumeAttachment[];
  readonly remove: readonly Stored<VolumeAttachment>[];
  /** New value of status.volumesAttached; undefined if unchanged. */
  readonly attached: readonly AttachedVolume[] | undefined;
  readonly events: readonly AttachEvent[];
  /** Since when no pod has needed each attachment that is to be removed, by name. */
  readonly unneededSinceMs: ReadonlyMap<string, number>;
  /** Set while a volume waits to be unmounted or fails to attach. */
  readonly requeueAfterMs: number | undefined;
}

/** Upstream's ReconcilerMaxWaitForUnmountDuration: a volume that is unneeded this long is force-detached from an unready node. */
const UNMOUNT_MS_MAX = 360_000;
const RECHECK_MS = 5_000;
/** Set by an administrator to confirm that the node is shut down. */
const OUT_OF_SERVICE_TAINT = 'node.kubernetes.io/out-of-service';

export function uniqueName({ spec }: Stored<PersistentVolume>): string {
  return `kubernetes.io/csi/${spec?.csi?.driver ?? ''}^${spec?.csi?.volumeHandle ?? ''}`;
}

const volumeNameOf = ({ spec }: Stored<VolumeAttachment>): string => spec.source.persistentVolumeName ?? '';

/** Attaches the volumes that the node's pods need, and detaches those that are unneeded and unmounted. */
export function planAttachments(input: AttachInput): AttachPlan {
  const { node, uses, attachments, volume: find, nameOf } = input;
  const nodeName = node.metadata?.name ?? '';
  const needed = new Map<string, { readonly pod: Pod; readonly volume: Stored<PersistentVolume> }>();
  for (const use of uses) if (!isPodTerminal(use.pod)) needed.set(nameOf(use.volume, nodeName), use);
  const onNode = new Map<string, Stored<VolumeAttachment>>();
  for (const attachment of attachments) {
    if (attachment.spec.nodeName !== nodeName) continue;
    const volume = find(volumeNameOf(attachment));
    const name = attachment.metadata.name;
    // Attachments under any other name were not made by this controller.
    if (volume !== undefined && nameOf(volume, nodeName) === name) onNode.set(name, attachment);
  }
  const create: VolumeAttachment[] = [];
  const events: AttachEvent[] = [];
  for (const [name, { pod, volume }] of needed) {
    const present = onNode.get(name);
    const problem = present === undefined ? multiAttachError(input, volume) : present.status?.attachError?.message;
    const label = `"${volume.metadata.name}"`;
    if (problem !== undefined) {
      const prefix = present === undefined ? 'Multi-Attach error' : 'AttachVolume.Attach failed';
      const message = `${prefix} for volume ${label}${present === undefined ? '' : ' :'} ${problem}`;
      events.push({ pod, type: 'Warning', reason: 'FailedAttachVolume', message });
    } else if (present === undefined) create.push(newAttachment(name, volume, nodeName));
    else if (present.status?.attached === true && !isInNodeStatus(node, volume)) {
      const message = `AttachVolume.Attach succeeded for volume ${label} `;
      events.push({ pod, type: 'Normal', reason: 'SuccessfulAttachVolume', message });
    }
  }
  const idle = [...onNode].filter(([name, { metadata }]) => !needed.has(name) && !metadata.deletionTimestamp);
  const remove: Stored<VolumeAttachment>[] = [];
  const unneededSinceMs = new Map<string, number>();
  for (const [name, attachment] of idle) {
    const sinceMs = input.unneededSinceMs.get(name) ?? input.nowMs;
    unneededSinceMs.set(name, sinceMs);
    if (!isMounted(node, find(volumeNameOf(attachment)), input.nowMs - sinceMs)) remove.push(attachment);
  }
  const attached = attachedVolumes(onNode, remove, find);
  const isSame = JSON.stringify(attached) === JSON.stringify(node.status?.volumesAttached ?? []);
  const waits = remove.length < idle.length || events.some(({ type }) => type === 'Warning');
  return {
    create,
    remove,
    attached: isSame ? undefined : attached,
    events,
    unneededSinceMs,
    requeueAfterMs: waits ? RECHECK_MS : undefined,
  };
}

/** The multi-attach error if an exclusive volume is attached to another node; otherwise undefined. */
function multiAttachError(
  { node, attachments, usersOf }: AttachInput,
  volume: Stored<PersistentVolume>,
): string | undefined {
  const isShared = (volume.spec?.accessModes ?? []).some((mode) => mode === 'ReadWriteMany' || mode === 'ReadOnlyMany');
  const others = attachments
    .filter((attachment) => volumeNameOf(attachment) === volume.metadata.name)
    .map(({ spec }) => spec.nodeName)
    .filter((name) => name !== node.metadata?.name);
  if (isShared || others.length === 0) return undefined;
  const users = usersOf(volume).filter((pod) => others.includes(pod.spec?.nodeName ?? '') && !isPodTerminal(pod));
  return users.length > 0
    ? `Volume is already used by pod(s) ${users.map(({ metadata }) => metadata?.name).join(', ')}`
    : "Volume is already exclusively attached to one node and can't be attached to another";
}

function newAttachment(name: string, { metadata, spec }: Stored<PersistentVolume>, nodeName: string): VolumeAttachment {
  return {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'VolumeAttachment',
    metadata: { name },
    spec: {
      attacher: spec?.csi?.driver ?? '',
      nodeName,
      source: { persistentVolumeName: metadata.name },
    },
  };
}

function isInNodeStatus({ status }: Node, volume: Stored<PersistentVolume>): boolean {
  return status?.volumesAttached?.some(({ name }) => name === uniqueName(volume)) === true;
}

/** Whether the kubelet reports the volume in use. Ignored if the node is out of service, or unready after a long wait. */
function isMounted(node: Node, volume: Stored<PersistentVolume> | undefined, waitedMs: number): boolean {
  if (volume === undefined || node.status?.volumesInUse?.includes(uniqueName(volume)) !== true) return false;
  if (node.spec?.taints?.some(({ key }) => key === OUT_OF_SERVICE_TAINT) === true) return false;
  return isConditionTrue(node.status.conditions, 'Ready') || waitedMs <= UNMOUNT_MS_MAX;
}

function attachedVolumes(
  onNode: ReadonlyMap<string, Stored<VolumeAttachment>>,
  leaving: readonly Stored<VolumeAttachment>[],
  find: AttachInput['volume'],
): readonly AttachedVolume[] {
  return [...onNode]
    .filter(([, attachment]) => attachment.status?.attached === true && !leaving.includes(attachment))
    .flatMap(([, attachment]) => {
      const volume = find(volumeNameOf(attachment));
      return volume === undefined ? [] : [{ name: uniqueName(volume), devicePath: '' }];
    })
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}
