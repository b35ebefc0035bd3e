import {
  type AttachedVolume,
  isPodTerminal,
  type Node,
  type PersistentVolume,
  type Pod,
  type VolumeAttachment,
} from '@wherry/api';

export interface AttachInput {
  readonly node: Node;
  /** Pods of this node with the attachable volumes behind their claims. */
  readonly uses: readonly { readonly pod: Pod; readonly volume: PersistentVolume }[];
  /** All that exist, of other nodes too. */
  readonly attachments: readonly VolumeAttachment[];
  readonly volume: (name: string) => PersistentVolume | undefined;
  /** Pods of all nodes that use the volume's claim. */
  readonly usersOf: (volume: PersistentVolume) => readonly Pod[];
  /** Upstream's name for the attachment of a volume to a node: everybody who looks for it computes it. */
  readonly nameOf: (volume: PersistentVolume, node: string) => string;
  readonly nowMs: number;
}

export interface AttachEvent {
  readonly pod: Pod;
  readonly type: 'Normal' | 'Warning';
  readonly reason: 'SuccessfulAttachVolume' | 'FailedAttachVolume';
  readonly message: string;
}

export interface AttachPlan {
  readonly create: readonly VolumeAttachment[];
  readonly remove: readonly VolumeAttachment[];
  /** What the node is to be told; undefined if it says so. */
  readonly attached: readonly AttachedVolume[] | undefined;
  readonly events: readonly AttachEvent[];
  /** A volume that its node still has mounted is looked at again then. */
  readonly lookAgainMs: number | undefined;
}

/** Upstream's ReconcilerMaxWaitForUnmountDuration: for that long a silent node may keep a volume. */
const unmountMsMax = 360_000;
const lookMs = 5_000;
/** Somebody has seen to it that the node runs nothing any more. */
const OUT_OF_SERVICE_TAINT = 'node.kubernetes.io/out-of-service';

export function uniqueName({ spec }: PersistentVolume): string {
  return `kubernetes.io/csi/${spec?.csi?.driver ?? ''}^${spec?.csi?.volumeHandle ?? ''}`;
}

const volumeNameOf = ({ spec }: VolumeAttachment): string => spec.source.persistentVolumeName ?? '';

/** Attaches what the node's pods need, and detaches what none needs and the kubelet has let go of. */
export function planAttachments(input: AttachInput): AttachPlan {
  const { node, uses, attachments, volume: find, nameOf } = input;
  const nodeName = node.metadata?.name ?? '';
  const needed = new Map<string, { readonly pod: Pod; readonly volume: PersistentVolume }>();
  for (const use of uses) if (!isPodTerminal(use.pod)) needed.set(nameOf(use.volume, nodeName), use);
  const here = new Map<string, VolumeAttachment>();
  for (const attachment of attachments) {
    if (attachment.spec.nodeName !== nodeName) continue;
    const volume = find(volumeNameOf(attachment));
    const name = attachment.metadata?.name ?? '';
    // Others may attach volumes too, under names of their own.
    if (volume !== undefined && nameOf(volume, nodeName) === name) here.set(name, attachment);
  }
  const create: VolumeAttachment[] = [];
  const events: AttachEvent[] = [];
  for (const [name, { pod, volume }] of needed) {
    const present = here.get(name);
    const problem = present === undefined ? elsewhere(input, volume) : present.status?.attachError?.message;
    const label = `"${volume.metadata?.name ?? ''}"`;
    if (problem !== undefined) {
      const words = present === undefined ? 'Multi-Attach error' : 'AttachVolume.Attach failed';
      const message = `${words} for volume ${label}${present === undefined ? '' : ' :'} ${problem}`;
      events.push({ pod, type: 'Warning', reason: 'FailedAttachVolume', message });
    } else if (present === undefined) create.push(newAttachment(name, volume, nodeName));
    else if (present.status?.attached === true && !isTold(node, volume)) {
      const message = `AttachVolume.Attach succeeded for volume ${label} `;
      events.push({ pod, type: 'Normal', reason: 'SuccessfulAttachVolume', message });
    }
  }
  const idle = [...here].filter(([name, { metadata }]) => !needed.has(name) && !metadata?.deletionTimestamp);
  const remove = idle
    .map(([, attachment]) => attachment)
    .filter((attachment) => !isMounted(input, find(volumeNameOf(attachment))));
  const attached = attachedVolumes(here, remove, find);
  const isSame = JSON.stringify(attached) === JSON.stringify(node.status?.volumesAttached ?? []);
  const waits = remove.length < idle.length || events.some(({ type }) => type === 'Warning');
  return { create, remove, attached: isSame ? undefined : attached, events, lookAgainMs: waits ? lookMs : undefined };
}

/** Why a volume for one node at a time cannot come to this one; undefined if it can. */
function elsewhere({ node, attachments, usersOf }: AttachInput, volume: PersistentVolume): string | undefined {
  const isShared = (volume.spec?.accessModes ?? []).some((mode) => mode === 'ReadWriteMany' || mode === 'ReadOnlyMany');
  const others = attachments
    .filter((attachment) => volumeNameOf(attachment) === volume.metadata?.name)
    .map(({ spec }) => spec.nodeName)
    .filter((name) => name !== node.metadata?.name);
  if (isShared || others.length === 0) return undefined;
  const users = usersOf(volume).filter((pod) => others.includes(pod.spec?.nodeName ?? '') && !isPodTerminal(pod));
  return users.length > 0
    ? `Volume is already used by pod(s) ${users.map(({ metadata }) => metadata?.name).join(', ')}`
    : "Volume is already exclusively attached to one node and can't be attached to another";
}

function newAttachment(name: string, { metadata, spec }: PersistentVolume, nodeName: string): VolumeAttachment {
  return {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'VolumeAttachment',
    metadata: { name },
    spec: {
      attacher: spec?.csi?.driver ?? '',
      nodeName,
      source: { persistentVolumeName: metadata?.name ?? '' },
    },
  };
}

function isTold({ status }: Node, volume: PersistentVolume): boolean {
  return status?.volumesAttached?.some(({ name }) => name === uniqueName(volume)) === true;
}

/** The kubelet says so; one that has been silent for long, or is declared dead, is not waited for. */
function isMounted({ node, nowMs }: AttachInput, volume: PersistentVolume | undefined): boolean {
  if (volume === undefined || node.status?.volumesInUse?.includes(uniqueName(volume)) !== true) return false;
  if (node.spec?.taints?.some(({ key }) => key === OUT_OF_SERVICE_TAINT) === true) return false;
  const ready = node.status.conditions?.find(({ type }) => type === 'Ready');
  if (ready === undefined || ready.status === 'True') return true;
  return nowMs - Date.parse(ready.lastTransitionTime ?? '') < unmountMsMax;
}

function attachedVolumes(
  here: ReadonlyMap<string, VolumeAttachment>,
  leaving: readonly VolumeAttachment[],
  find: AttachInput['volume'],
): readonly AttachedVolume[] {
  return [...here]
    .filter(([, attachment]) => attachment.status?.attached === true && !leaving.includes(attachment))
    .flatMap(([, attachment]) => {
      const volume = find(volumeNameOf(attachment));
      return volume === undefined ? [] : [{ name: uniqueName(volume), devicePath: '' }];
    })
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}
