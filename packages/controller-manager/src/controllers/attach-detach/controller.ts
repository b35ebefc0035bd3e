// Upstream: pkg/controller/volume/attachdetach/attach_detach_controller.go.

import {
  ignoreErrors,
  isAlreadyExists,
  isNotFound,
  type Node,
  objectKey,
  type PersistentVolume,
  type Pod,
  resources,
  type Stored,
} from '@wherry/api';
import { jsonEqual, sha256 } from '@wherry/formats';
import { claimsOf } from '../../pods/claims.ts';
import { BY_CLAIM, BY_NODE, claimRefKeys } from '../../runtime/caches.ts';
import { type ControllerContext, referenceTo } from '../../runtime/context.ts';
import { Controller } from '../../runtime/controller.ts';
import { planAttachments } from './plan.ts';

/** Retry delay for a node that the API server has but the cache does not yet. */
const CACHE_LAG_MS = 1_000;
const MANAGED_ANNOTATION = 'volumes.kubernetes.io/controller-managed-attach-detach';

function attachmentName({ spec }: Stored<PersistentVolume>, node: string): string {
  const text = `${spec?.csi?.volumeHandle ?? ''}${spec?.csi?.driver ?? ''}${node}`;
  return `csi-${sha256(text).toString('hex')}`;
}

/** Creates and deletes the VolumeAttachments that CSI attachers act on. Keys are node names. */
export function startAttachDetach(context: ControllerContext): void {
  const { caches, client, clock } = context;
  const { pods } = caches;
  const nodes = caches.of(resources.nodes);
  const claims = caches.of(resources.persistentvolumeclaims);
  const volumes = caches.of(resources.persistentvolumes);
  const attachments = caches.of(resources.volumeattachments);
  const drivers = caches.of(resources.csidrivers);
  const controller = new Controller(context, 'persistentvolume-attach-detach-controller');
  const recorder = context.recorder('attachdetach-controller');

  const nodesOfClaim = (key: string) => pods.byIndex(BY_CLAIM, key).map((pod) => pod.spec?.nodeName || undefined);
  const nodesOf = (volume: PersistentVolume = {}) => claimRefKeys(volume).flatMap(nodesOfClaim);
  const usesOf = (pod: Stored<Pod>) =>
    claimsOf(pod).flatMap((name) => {
      const claim = claims.get(`${pod.metadata.namespace ?? ''}/${name}`);
      const volume = volumes.get(claim?.spec?.volumeName ?? '');
      const driver = volume?.spec?.csi?.driver;
      const isBound = volume !== undefined && volume.spec?.claimRef?.uid === claim?.metadata.uid;
      // A driver without a CSIDriver object requires attachment.
      if (!isBound || driver === undefined || drivers.get(driver)?.spec.attachRequired === false) return [];
      return [{ pod, volume }];
    });
  controller.watch(pods, ({ object }) => (claimsOf(object).length > 0 ? [object.spec?.nodeName || undefined] : []));
  controller.watch(claims, ({ key, object }) => (object.spec?.volumeName ? nodesOfClaim(key) : []));
  controller.watch(volumes, ({ object }) => nodesOf(object));
  controller.watch(drivers, () => nodes.list().map(objectKey));
  // When an exclusive volume detaches from one node, pods on another node may be waiting for it.
  controller.watch(attachments, ({ kind, object }) => {
    const volume = volumes.get(object.spec.source.persistentVolumeName ?? '');
    return [object.spec.nodeName, ...(kind === 'deleted' ? nodesOf(volume) : [])];
  });
  /** Last state of deleted nodes, which are not ready: their mounted volumes may stay in use for a while. */
  const deletedNodes = new Map<string, Stored<Node>>();
  controller.watch(nodes, ({ kind, key, object, previous }) => {
    if (kind === 'deleted') deletedNodes.set(key, { ...object, status: { ...object.status, conditions: [] } });
    else deletedNodes.delete(key);
    if (kind === 'deleted' || previous === undefined) return [key];
    return jsonEqual(attachFields(previous), attachFields(object)) ? [] : [key];
  });

  /** By node. As upstream, a new leader begins the wait for a forced detachment again. */
  const unneededSinceMs = new Map<string, ReadonlyMap<string, number>>();
  const all = [pods, nodes, claims, volumes, attachments, drivers];
  controller.run(2, all, async (key, sync) => {
    const { signal } = sync;
    const cached = nodes.get(key);
    if (cached !== undefined && cached.metadata.annotations?.[MANAGED_ANNOTATION] !== 'true') return undefined;
    if (cached === undefined && !attachments.list().some(({ spec }) => spec.nodeName === key)) {
      deletedNodes.delete(key);
      unneededSinceMs.delete(key);
      return undefined;
    }
    const node = cached ?? deletedNodes.get(key) ?? { metadata: { name: key } };
    const fullPlan = planAttachments({
      node,
      uses: pods.byIndex(BY_NODE, key).flatMap(usesOf),
      attachments: attachments.list(),
      volume: (name) => volumes.get(name),
      usersOf: ({ spec }) => pods.byIndex(BY_CLAIM, `${spec?.claimRef?.namespace}/${spec?.claimRef?.name}`),
      nameOf: attachmentName,
      unneededSinceMs: unneededSinceMs.get(key) ?? new Map(),
      nowMs: clock.now(),
    });
    unneededSinceMs.set(key, fullPlan.unneededSinceMs);
    // A deleted node only has volumes detached, and only after the API server confirms the deletion.
    const plan = cached === undefined ? { ...fullPlan, attached: undefined, create: [], events: [] } : fullPlan;
    if (cached === undefined && plan.remove.length > 0) {
      const live = await sync.get(resources.nodes, key).catch(ignoreErrors(isNotFound));
      if (live !== undefined) return { requeueAfterMs: CACHE_LAG_MS };
    }
    // Update status.volumesAttached first, so that the kubelet does not mount a volume that is being detached.
    if (plan.attached !== undefined) {
      const status = { volumesAttached: plan.attached };
      const written = await client.patch(resources.nodes, key, { status }, { subresource: 'status', signal });
      controller.ownWrites.wrote(key, nodes, written.metadata.resourceVersion);
    }
    for (const attachment of plan.create) {
      await sync.create(resources.volumeattachments, attachment).catch(ignoreErrors(isAlreadyExists));
    }
    for (const attachment of plan.remove) {
      await sync.delete(resources.volumeattachments, attachment).catch(ignoreErrors(isNotFound));
    }
    for (const { pod, type, reason, message } of plan.events) {
      recorder.event(referenceTo(resources.pods, pod), type, reason, message);
    }
    sync.logPlan([node], 'attachments must match the volumes of the pods on the node');
    return { requeueAfterMs: plan.requeueAfterMs };
  });
}

function attachFields({ metadata, status }: Stored<Node>): readonly unknown[] {
  return [metadata.annotations?.[MANAGED_ANNOTATION], status?.volumesInUse, status?.volumesAttached];
}
