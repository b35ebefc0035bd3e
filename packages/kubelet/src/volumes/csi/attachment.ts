// The checks that come before an attachable volume is mounted.
// Upstream: pkg/volume/util/operationexecutor/operation_generator.go, VerifyControllerAttachedVolume, and
// pkg/volume/csi/csi_attacher.go, WaitForAttach.

import { sha256 } from '@wherry/formats';
import type { StorageObjects } from '../objects/storage-objects.ts';
import { type CsiVolume, uniqueName } from '../plan/csi-state.ts';
import { VolumeError, VolumeInProgress, VolumePending } from '../plan/volume-payload.ts';
import type { TextMap } from './messages.ts';

/** The gRPC status, as an attacher copies it into a VolumeAttachment. */
const RESOURCE_EXHAUSTED = 8;

export interface AttachmentOptions {
  readonly nodeName: string;
  readonly objects: StorageObjects;
  /** Resolves when a node status that was computed after the call has been sent, or has failed. */
  readonly reportStatus: () => Promise<void>;
}

/**
 * The controller takes a volume out of `volumesAttached`, and then detaches it only if `volumesInUse` lacks it. So a
 * volume that one version of the Node has in both lists stays attached.
 * @throws VolumeInProgress until then. The controller records the events of an attachment.
 */
export async function verifyNodeStatus(volume: CsiVolume, { objects, reportStatus }: AttachmentOptions): Promise<void> {
  if (!volume.isReported) {
    await reportStatus();
  }
  const { volumesInUse = [], volumesAttached = [] } = (await objects.currentNode()).status ?? {};
  volume.isReported = volumesInUse.includes(uniqueName(volume));
  if (!volume.isReported) {
    throw new VolumeInProgress(`volume ${volume.handle} is not in the node's volumesInUse yet`);
  }
  if (volumesAttached.some(({ name }) => name === uniqueName(volume))) {
    return;
  }
  throw new VolumeInProgress(`volume ${volume.handle} is not attached to the node yet`);
}

/** @throws VolumeError unless the VolumeAttachment is attached and is not being deleted */
export async function readPublishContext(
  volume: CsiVolume,
  { objects, nodeName }: AttachmentOptions,
): Promise<TextMap> {
  const name = attachmentName(volume, nodeName);
  const { metadata, status } = (await objects.attachment(name)) ?? {};
  if (metadata?.deletionTimestamp !== undefined) {
    throw new VolumeError('volume attachment is being deleted');
  }
  if (status?.attached === true) {
    return status.attachmentMetadata ?? {};
  }
  if (status?.attachError !== undefined) {
    throw new VolumeError(status.attachError.message);
  }
  throw new VolumePending(`volume ${volume.handle} is not attached for volume attachment ${name}`);
}

export async function exceedsAttachLimit(
  volume: CsiVolume,
  { objects, nodeName }: AttachmentOptions,
): Promise<boolean> {
  const { status } = (await objects.attachment(attachmentName(volume, nodeName))) ?? {};
  return status?.attached !== true && status?.attachError?.errorCode === RESOURCE_EXHAUSTED;
}

export function attachmentName({ driver, handle }: CsiVolume, nodeName: string): string {
  return `csi-${sha256(`${handle}${driver}${nodeName}`).toString('hex')}`;
}
