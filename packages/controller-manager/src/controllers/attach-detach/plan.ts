// Upstream: pkg/controller/volume/attachdetach/reconciler/reconciler.go.

import {
  type AttachedVolume,
  isConditionTrue,
  type Node,
  objectKey,
  type Pod,
  type Stored,
  type VolumeAttachment,
} from '@wherry/api';
import { exponentialBackoffMs, jsonEqual, parseApiTime } from '@wherry/formats';
import type { PlannedEvent } from '../../status/events.ts';
import {
  type ActualInput,
  attachmentName,
  type DesiredInput,
  type Need,
  type NodeVolume,
  type NodeVolumes,
  neededVolumes,
  recordedVolumes,
} from './volumes.ts';
import { ATTACHER_TIMEOUT, UNMOUNT_WAIT } from './waits.ts';

export interface AttachInput extends ActualInput, DesiredInput {
  /** Nothing is attached to a deleted node. */
  readonly isDeleted: boolean;
  /** The volume on all other nodes, from their last plans. */
  readonly elsewhere: (uniqueName: string) => readonly NodeVolume[];
  readonly nowMs: number;
  /** The flag --disable-force-detach-on-timeout. */
  readonly isTimeoutDisabled?: boolean;
}

interface AttachEvent extends PlannedEvent {
  readonly pod: Pod;
  /** If the volume is attached elsewhere, these are the pods of any namespace that use it there. */
  readonly holders?: readonly string[];
}

interface Detachment {
  readonly uniqueName: string;
  readonly attachment: Stored<VolumeAttachment>;
  /** Whether the volume is detached even if the kubelet reports the volume in use. */
  readonly isForced: boolean;
}

export interface AttachPlan {
  readonly create: readonly VolumeAttachment[];
  readonly remove: readonly Detachment[];
  /** New value of status.volumesAttached; undefined if unchanged. */
  readonly attached: readonly AttachedVolume[] | undefined;
  readonly events: readonly AttachEvent[];
  readonly known: NodeVolumes;
  /** Set while a volume waits for something that can time out. */
  readonly requeueAfterMs: number | undefined;
}

interface VolumePlan extends NodeVolume {
  readonly create?: VolumeAttachment;
  readonly remove?: Detachment;
  readonly events?: readonly AttachEvent[];
}

const RECHECK_MS = 5_000;
/** An attempt first looks at its VolumeAttachment after this time. Upstream: pkg/volume/csi/csi_attacher.go. */
const FIRST_LOOK_MS = 500;
/** Between attempts, which here only report the failure again. Upstream: pkg/util/goroutinemap/exponentialbackoff. */
const BACKOFF_MS_FIRST = 500;
const BACKOFF_MS_MAX = 122_000;
/** Set by an administrator to confirm that the node is shut down. */
const OUT_OF_SERVICE_TAINT = 'node.kubernetes.io/out-of-service';

/** Attaches the volumes that the node's pods need, and detaches those that are unneeded and unmounted. */
export function planAttachments(input: AttachInput): AttachPlan {
  const { node } = input;
  const needs = neededVolumes(input);
  const attachments = new Map(input.attachments.map((attachment) => [attachment.metadata.name, attachment]));
  const names = new Set([...needs.keys(), ...input.known.keys(), ...recordedVolumes(input).keys()]);
  const known = new Map<string, VolumePlan>();
  for (const name of [...names].sort()) {
    const need = needs.get(name);
    const attachment = attachments.get(attachmentName(name, node));
    if (need !== undefined) {
      known.set(name, { ...planNeeded(input, name, need, attachment), need });
    } else if (attachment !== undefined) {
      known.set(name, planUnneeded(input, name, attachment));
    }
  }
  const plans = [...known.values()];
  const attached = [...known]
    .filter(([, { state }]) => state === 'attached')
    .map(([name]) => ({ name, devicePath: '' }));
  const isSettled = plans.every(({ state, need }) => state === 'attached' && need !== undefined);
  return {
    create: plans.flatMap(({ create }) => create ?? []),
    remove: plans.flatMap(({ remove }) => remove ?? []),
    attached: input.isDeleted || jsonEqual(attached, node.status?.volumesAttached ?? []) ? undefined : attached,
    events: plans.flatMap(({ events }) => events ?? []),
    known,
    requeueAfterMs: isSettled ? undefined : recheckMs(plans, input.nowMs),
  };
}

function recheckMs(plans: readonly VolumePlan[], nowMs: number): number {
  const untilForcedMs = plans.map(({ unneededSinceMs = nowMs }) => unneededSinceMs + UNMOUNT_WAIT.ms + 1 - nowMs);
  const untilFailedMs = plans.flatMap(({ failures }) => (failures === undefined ? [] : failures.nextMs - nowMs));
  return Math.min(RECHECK_MS, ...untilFailedMs, ...untilForcedMs.filter((ms) => ms > 0));
}

function planNeeded(
  input: AttachInput,
  name: string,
  need: Need,
  attachment: Stored<VolumeAttachment> | undefined,
): VolumePlan {
  const before = input.known.get(name)?.state;
  if (before === 'attached' && attachment?.status?.attached === true) {
    return { state: 'attached' };
  }
  const { accessModes = [] } = need.volume.spec ?? {};
  const isShared = accessModes.some((mode) => mode === 'ReadWriteMany' || mode === 'ReadOnlyMany');
  const others = isShared ? [] : input.elsewhere(name);
  const holders = others.filter(({ state }) => state === 'attached');
  if (holders.length > 0) {
    return { state: 'refused', events: before === 'refused' ? [] : multiAttachEvents(need, holders) };
  }
  if (attachment !== undefined) {
    return followAttacher(need, attachment, input.known.get(name), input.nowMs);
  }
  // As upstream, an uncertain attachment does not hold the volume back. The driver refuses if it is still attached.
  const isBusy = others.some(({ state }) => state === 'attaching' || state === 'detaching');
  if (isBusy || input.isDeleted) {
    return { state: 'waiting' };
  }
  return { state: 'attaching', create: newAttachment(name, need, input.node) };
}

function followAttacher(
  { volume, pods }: Need,
  attachment: Stored<VolumeAttachment>,
  before: NodeVolume | undefined,
  nowMs: number,
): VolumePlan {
  const { metadata, spec, status } = attachment;
  const failed = (problem: string, attemptMs = FIRST_LOOK_MS): VolumePlan => {
    const { count, nextMs } = before?.failures ?? { count: 0, nextMs: nowMs };
    if (nowMs < nextMs) {
      return { state: 'uncertain', failures: { count, nextMs } };
    }
    const backoffMs = exponentialBackoffMs(BACKOFF_MS_FIRST, BACKOFF_MS_MAX, count);
    const failures = { count: count + 1, nextMs: nowMs + backoffMs + attemptMs };
    const message = `AttachVolume.Attach failed for volume "${volume.metadata.name}" : ${problem}`;
    return { state: 'uncertain', failures, events: pods.map((pod) => failure(pod, message)) };
  };
  if (metadata.deletionTimestamp !== undefined) {
    return hasDetachFailed(attachment, nowMs) ? failed('volume attachment is being deleted') : { state: 'detaching' };
  }
  if (status?.attached === true) {
    const message = `AttachVolume.Attach succeeded for volume "${volume.metadata.name}" `;
    return {
      state: 'attached',
      events: pods.map((pod) => ({ pod, type: 'Normal', reason: 'SuccessfulAttachVolume', message })),
    };
  }
  if (status?.attachError !== undefined) {
    return failed(status.attachError.message ?? '');
  }
  if (!hasTimedOut(metadata.creationTimestamp, nowMs)) {
    return { state: 'attaching' };
  }
  const handle = volume.spec?.csi?.volumeHandle ?? '';
  return failed(
    `timed out waiting for external-attacher of ${spec.attacher} CSI driver to attach volume ${handle}`,
    ATTACHER_TIMEOUT.ms,
  );
}

function planUnneeded(
  { node, known, nowMs, isTimeoutDisabled }: AttachInput,
  name: string,
  attachment: Stored<VolumeAttachment>,
): VolumePlan {
  const { state: before, unneededSinceMs = nowMs } = known.get(name) ?? {};
  const isForced = mayForceDetach(node, isTimeoutDisabled ? 0 : nowMs - unneededSinceMs);
  const isKept = isInUse(node, name) && !isForced;
  const isAttached = attachment.status?.attached === true;
  if (isKept && isAttached && before === 'attached') {
    return { state: 'attached', unneededSinceMs };
  }
  if (attachment.metadata.deletionTimestamp !== undefined) {
    return { state: hasDetachFailed(attachment, nowMs) ? 'uncertain' : 'detaching', unneededSinceMs };
  }
  if (!isKept) {
    return { state: 'detaching', unneededSinceMs, remove: { uniqueName: name, attachment, isForced } };
  }
  const hasAttachFailed =
    attachment.status?.attachError !== undefined || hasTimedOut(attachment.metadata.creationTimestamp, nowMs);
  return { state: !isAttached && hasAttachFailed ? 'uncertain' : 'detaching', unneededSinceMs };
}

export function isInUse(node: Node, uniqueName: string): boolean {
  return node.status?.volumesInUse?.includes(uniqueName) === true;
}

export function isOutOfService(node: Node): boolean {
  return node.spec?.taints?.some(({ key }) => key === OUT_OF_SERVICE_TAINT) === true;
}

function mayForceDetach(node: Node, waitedMs: number): boolean {
  if (isOutOfService(node)) {
    return true;
  }
  return !isConditionTrue(node.status?.conditions, 'Ready') && waitedMs > UNMOUNT_WAIT.ms;
}

function hasDetachFailed({ metadata, status }: Stored<VolumeAttachment>, nowMs: number): boolean {
  return status?.detachError !== undefined || hasTimedOut(metadata.deletionTimestamp, nowMs);
}

function hasTimedOut(since: string | undefined, nowMs: number): boolean {
  return nowMs - (parseApiTime(since ?? '') ?? nowMs) > ATTACHER_TIMEOUT.ms;
}

function failure(pod: Pod, message: string): AttachEvent {
  return { pod, type: 'Warning', reason: 'FailedAttachVolume', message };
}

function multiAttachEvents({ volume, pods }: Need, holders: readonly NodeVolume[]): readonly AttachEvent[] {
  const users = holders.flatMap(({ need }) => need?.pods ?? []);
  return pods.map((pod) => ({
    ...failure(pod, `Waiting for detach for volume "${volume.metadata.name}" ${describeUsers(users, pod)}`),
    holders: users.map(objectKey),
  }));
}

/** Pods of other namespaces are only counted, since the reader of the event may not see them. */
function describeUsers(users: readonly Pod[], reader: Pod): string {
  if (users.length === 0) {
    return 'Volume is already exclusively attached to one node, waiting on detach before it can be attached to another node';
  }
  const visible = users.filter(({ metadata }) => metadata?.namespace === reader.metadata?.namespace);
  const parts: string[] = [];
  if (visible.length > 0) {
    parts.push(`pod(s) ${visible.map(({ metadata }) => metadata?.name).join(', ')}`);
  }
  if (visible.length < users.length) {
    parts.push(`${users.length - visible.length} pod(s) in different namespaces`);
  }
  return `Volume is already used by ${parts.join(' and ')}`;
}

function newAttachment(name: string, { volume }: Need, node: Node): VolumeAttachment {
  return {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'VolumeAttachment',
    metadata: { name: attachmentName(name, node) },
    spec: {
      attacher: volume.spec?.csi?.driver ?? '',
      nodeName: node.metadata?.name ?? '',
      source: { persistentVolumeName: volume.metadata.name },
    },
  };
}
