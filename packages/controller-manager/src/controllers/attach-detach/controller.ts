// Upstream: pkg/controller/volume/attachdetach/attach_detach_controller.go.

import {
  claimNameOf,
  foreignClaimProblem,
  ignoreErrors,
  isAlreadyExists,
  isNotFound,
  type Node,
  objectKey,
  type PersistentVolume,
  type Pod,
  resources,
  type Stored,
  type VolumeAttachment,
} from '@wherry/api';
import { logWait } from '@wherry/daemon';
import { jsonEqual, messageOf } from '@wherry/formats';
import { AttachmentMetrics } from '../../metrics/attachments.ts';
import { claimsOf } from '../../pods/claims.ts';
import { BY_CLAIM, BY_NODE, type Caches, claimRefKeys } from '../../runtime/caches.ts';
import { type ControllerContext, referenceTo } from '../../runtime/context.ts';
import type { Sync } from '../../runtime/sync.ts';
import { type AttachPlan, isInUse, isOutOfService, planAttachments } from './plan.ts';
import { type ActualInput, type NodeVolumes, recordedVolumes } from './volumes.ts';
import { UNMOUNT_WAIT } from './waits.ts';

const MANAGED_ANNOTATION = 'volumes.kubernetes.io/controller-managed-attach-detach';
const forcedDetachMessages = {
  'out-of-service': 'attacherDetacher.DetachVolume started: node has out-of-service taint, force detaching',
  timeout:
    'attacherDetacher.DetachVolume started: this volume is not safe to detach, but maxWaitForUnmountDuration expired, force detaching',
};

/** Creates and deletes the VolumeAttachments that CSI attachers act on. Keys are node names. */
export function startAttachDetach(context: ControllerContext): void {
  const { caches, clock, controller } = context;
  const { pods } = caches;
  const nodes = caches.of(resources.nodes);
  const claims = caches.of(resources.persistentvolumeclaims);
  const volumes = caches.of(resources.persistentvolumes);
  const attachments = caches.of(resources.volumeattachments);
  const drivers = caches.of(resources.csidrivers);
  const recorder = context.recorder('attachdetach-controller');

  const nodesOfClaim = (key: string) => pods.byIndex(BY_CLAIM, key).map((pod) => pod.spec?.nodeName || undefined);
  controller.watch(pods, ({ object, previous = object }) =>
    [previous, object].filter((pod) => claimsOf(pod).length > 0).map((pod) => pod.spec?.nodeName || undefined),
  );
  controller.watch(claims, ({ key, object }) => (object.spec?.volumeName ? nodesOfClaim(key) : []));
  controller.watch(volumes, ({ object }) => claimRefKeys(object).flatMap(nodesOfClaim));
  controller.watch(drivers, () => nodes.list().map(objectKey));
  controller.watch(attachments, ({ object }) => [object.spec.nodeName]);
  /** Last state of deleted nodes, which are not ready: their mounted volumes may stay in use for a while. */
  const deletedNodes = new Map<string, Stored<Node>>();
  controller.watch(nodes, ({ kind, key, object, previous }) => {
    if (kind === 'deleted') {
      deletedNodes.set(key, { ...object, status: { ...object.status, conditions: [] } });
    } else {
      deletedNodes.delete(key);
    }
    if (kind === 'deleted' || previous === undefined) {
      return [key];
    }
    return jsonEqual(attachFields(previous), attachFields(object)) ? [] : [key];
  });

  const actualOf = (name: string): ActualInput => ({
    node: nodes.get(name) ?? deletedNodes.get(name) ?? { metadata: { name } },
    attachments: attachments.byIndex(BY_NODE, name),
    volume: (volumeName) => volumes.get(volumeName),
  });
  const recover = (): Map<string, NodeVolumes> => {
    const names = new Set([...nodes.list().map(objectKey), ...attachments.list().map(({ spec }) => spec.nodeName)]);
    const found = [...names].map((name) => [name, recordedVolumes(actualOf(name))] as const);
    return new Map(found.filter(([, ofNode]) => ofNode.size > 0));
  };
  /** The recovered volumes by node. A node without volumes has no entry. */
  let recovered: Map<string, NodeVolumes> | undefined;
  const metrics = new AttachmentMetrics(context, () => [...(recovered?.values() ?? [])]);
  controller.run([pods, nodes, claims, volumes, attachments, drivers], async (key, sync) => {
    recovered ??= recover();
    const known = recovered;
    const actual = actualOf(key);
    const isDeleted = nodes.get(key) === undefined;
    const isManaged = actual.node.metadata?.annotations?.[MANAGED_ANNOTATION] !== undefined;
    if (!isDeleted && !isManaged && !known.has(key)) {
      return undefined;
    }
    const plan = planAttachments({
      ...actual,
      isDeleted,
      pods: pods.byIndex(BY_NODE, key),
      volumesOf: (pod) => boundVolumes(caches, pod),
      // A driver without a CSIDriver object requires attachment.
      isAttachable: ({ spec }) =>
        spec?.csi !== undefined && drivers.get(spec.csi.driver)?.spec.attachRequired !== false,
      known: known.get(key) ?? new Map(),
      elsewhere: (name) => [...known].filter(([node]) => node !== key).flatMap(([, ofNode]) => ofNode.get(name) ?? []),
      nowMs: clock.now(),
      isTimeoutDisabled: !context.options.forcesDetachOnTimeout,
    });
    metrics.follow(key, known.get(key) ?? new Map(), plan.known);
    // Before any write, so that the plan for another node cannot attach the same exclusive volume.
    for (const node of remember(known, key, plan.known)) {
      controller.enqueue(node, undefined);
    }
    if (plan.known.size === 0) {
      deletedNodes.delete(key);
    }
    for (const { pod, type, reason, message, holders } of plan.events) {
      if (holders !== undefined) {
        controller.logger.info({ pod: objectKey(pod), pods: holders }, multiAttachLine(holders));
      }
      recorder.event(referenceTo(resources.pods, pod), type, reason, message);
      if (type === 'Warning') {
        controller.logFailure(key, new Error(message));
      }
    }
    const startMs = clock.monotonicMs();
    await execute(plan, sync, (volume, message) => {
      metrics.refused(volumes.get(volume)?.spec?.csi?.driver ?? '', clock.monotonicMs() - startMs);
      const uses = (pod: Pod): boolean => boundVolumes(caches, pod).some(({ metadata }) => metadata.name === volume);
      for (const pod of pods.byIndex(BY_NODE, key).filter(uses)) {
        recorder.event(referenceTo(resources.pods, pod), 'Warning', 'FailedAttachVolume', message);
      }
    });
    for (const { uniqueName } of plan.remove.filter(({ isForced }) => isForced)) {
      const reason = isOutOfService(actual.node) ? 'out-of-service' : 'timeout';
      metrics.forced(reason);
      if (reason === 'timeout') {
        logWait(controller.logger, { ...UNMOUNT_WAIT, controller: controller.name, key });
      }
      controller.logger.info({ node: key, volumeName: uniqueName }, forcedDetachMessages[reason]);
    }
    sync.logPlan([actual.node], 'attachments must match the volumes of the pods on the node');
    return { requeueAfterMs: plan.requeueAfterMs };
  });
}

function multiAttachLine(holders: readonly string[]): string {
  return holders.length === 0
    ? 'Waiting for detach: volume is already exclusively attached, waiting on detach before it can be attached to another node'
    : 'Waiting for detach: volume is in use by pods';
}

/** @returns the other nodes that may be waiting for a volume whose state has changed */
function remember(known: Map<string, NodeVolumes>, node: string, next: NodeVolumes): readonly string[] {
  const changed = [...(known.get(node) ?? [])].filter(([name, { state }]) => next.get(name)?.state !== state);
  if (next.size === 0) {
    known.delete(node);
  } else {
    known.set(node, next);
  }
  const concerned = changed.flatMap(([name]) => [...known].filter(([, ofNode]) => ofNode.has(name)));
  return concerned.map(([other]) => other).filter((other) => other !== node);
}

/**
 * The kubelet reports a volume in use, and then reads whether it is attached. This does the reverse, so at least one of
 * the two sees the other's write, and no volume is mounted while it is detached.
 */
async function execute(
  { attached, create, remove }: AttachPlan,
  sync: Sync,
  onRefused: (volume: string, message: string) => void,
): Promise<void> {
  const { context, key, signal } = sync;
  const { logger } = sync.controller;
  if (attached !== undefined) {
    const status = { volumesAttached: attached };
    const written = await context.client.patch(resources.nodes, key, { status }, { subresource: 'status', signal });
    sync.controller.ownWrites.wrote(key, context.caches.of(resources.nodes), written.metadata.resourceVersion);
  }
  const live = remove.length === 0 ? undefined : await sync.get(resources.nodes, key).catch(ignoreErrors(isNotFound));
  const safe = remove.filter(
    ({ uniqueName, isForced }) => isForced || live === undefined || !isInUse(live, uniqueName),
  );
  for (const { uniqueName } of safe.filter(({ isForced }) => !isForced)) {
    logger.info({ node: key, volumeName: uniqueName }, 'attacherDetacher.DetachVolume started');
  }
  const attach = async (attachment: VolumeAttachment): Promise<void> => {
    try {
      const volumeName = attachment.spec.source.persistentVolumeName;
      logger.info({ volumeName, nodeName: key }, 'attacherDetacher.AttachVolume started');
      await sync.create(resources.volumeattachments, attachment);
    } catch (cause) {
      if (isAlreadyExists(cause) || signal.aborted) {
        return;
      }
      const volume = attachment.spec.source.persistentVolumeName ?? '';
      const message = `AttachVolume.Attach failed for volume "${volume}" : kubernetes.io/csi: attacher.Attach failed: ${messageOf(cause)}`;
      onRefused(volume, message);
      throw new Error(message, { cause });
    }
  };
  // A write that is refused does not hold back the node's other volumes.
  const outcomes = await Promise.allSettled([
    ...safe.map(({ attachment }) =>
      sync.delete(resources.volumeattachments, attachment).catch(ignoreErrors(isNotFound)),
    ),
    ...create.map(attach),
  ]);
  const failed = outcomes.find((outcome) => outcome.status === 'rejected');
  if (failed !== undefined) {
    throw failed.reason;
  }
}

function boundVolumes(caches: Caches, pod: Pod): readonly Stored<PersistentVolume>[] {
  return (pod.spec?.volumes ?? []).flatMap((podVolume) => {
    const key = `${pod.metadata?.namespace ?? ''}/${claimNameOf(pod, podVolume) ?? ''}`;
    const claim = caches.of(resources.persistentvolumeclaims).get(key);
    if (claim?.status?.phase !== 'Bound') {
      return [];
    }
    if (podVolume.ephemeral !== undefined && foreignClaimProblem(pod, claim) !== undefined) {
      return [];
    }
    const volume = caches.of(resources.persistentvolumes).get(claim.spec?.volumeName ?? '');
    return volume !== undefined && volume.spec?.claimRef?.uid === claim.metadata.uid ? [volume] : [];
  });
}

function attachFields({ metadata, spec, status }: Stored<Node>): readonly unknown[] {
  return [metadata.annotations?.[MANAGED_ANNOTATION], spec?.taints, status?.volumesInUse, status?.volumesAttached];
}
