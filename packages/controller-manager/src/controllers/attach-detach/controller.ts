import { createHash } from 'node:crypto';
import {
  isAlreadyExists,
  isNotFound,
  type Node,
  objectKey,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type Pod,
  resources,
} from '@wherry/api';
import { rfc3339 } from '@wherry/formats';
import { claimsOf } from '../../pods/claims.ts';
import { BY_CLAIM, BY_NODE } from '../../runtime/caches.ts';
import { type ControllerContext, referenceTo } from '../../runtime/context.ts';
import { anyCache, Keyed } from '../../runtime/controller.ts';
import { planAttachments } from './plan.ts';

/** A node that the server has and the cache has not is looked at again then. */
const CACHE_LAG_MS = 1_000;
const managed = 'volumes.kubernetes.io/controller-managed-attach-detach';

function attachmentName({ spec }: PersistentVolume, node: string): string {
  const text = `${spec?.csi?.volumeHandle ?? ''}${spec?.csi?.driver ?? ''}${node}`;
  return `csi-${createHash('sha256').update(text).digest('hex')}`;
}

/** Asks CSI attachers to bring volumes to nodes and to take them away, by VolumeAttachments. Keys are nodes. */
export function startAttachDetach(context: ControllerContext): void {
  const { caches, client, clock } = context;
  const { pods } = caches;
  const nodes = caches.of(resources.nodes);
  const claims = caches.of(resources.persistentvolumeclaims);
  const volumes = caches.of(resources.persistentvolumes);
  const attachments = caches.of(resources.volumeattachments);
  const drivers = caches.of(resources.csidrivers);
  const keyed = new Keyed(context, 'persistentvolume-attach-detach-controller');
  const recorder = context.recorder('attachdetach-controller');

  const nodesOf = (claim: PersistentVolumeClaim) =>
    pods.byIndex(BY_CLAIM, objectKey(claim)).map((pod) => pod.spec?.nodeName || undefined);
  const usesOf = (pod: Pod) =>
    claimsOf(pod).flatMap((name) => {
      const claim = claims.get(`${pod.metadata?.namespace ?? ''}/${name}`);
      const volume = volumes.get(claim?.spec?.volumeName ?? '');
      const driver = volume?.spec?.csi?.driver;
      const isOurs = volume !== undefined && volume.spec?.claimRef?.uid === claim?.metadata?.uid;
      // Drivers that say nothing want it.
      if (!isOurs || driver === undefined || drivers.get(driver)?.spec.attachRequired === false) return [];
      return [{ pod, volume }];
    });
  keyed.follow(pods, ({ object }) => (claimsOf(object).length > 0 ? [object.spec?.nodeName || undefined] : []));
  keyed.follow(claims, ({ object }) => (object.spec?.volumeName ? nodesOf(object) : []));
  // A volume for one node at a time that leaves one may be waited for on another.
  keyed.follow(attachments, ({ kind, object }) => {
    const { namespace = '', name = '' } =
      volumes.get(object.spec.source.persistentVolumeName ?? '')?.spec?.claimRef ?? {};
    const claim = kind === 'deleted' ? claims.get(`${namespace}/${name}`) : undefined;
    return [object.spec.nodeName, ...(claim === undefined ? [] : nodesOf(claim))];
  });
  /** Deleted nodes as they were: what was mounted there may still be in use for a while. */
  const gone = new Map<string, Node>();
  keyed.follow(nodes, ({ kind, key, object, previous }) => {
    if (kind === 'deleted') gone.set(key, silent(object, rfc3339(clock.now())));
    else gone.delete(key);
    return kind === 'deleted' || previous === undefined || mounted(previous) !== mounted(object) ? [key] : [];
  });
  const isGone = async (name: string, signal: AbortSignal): Promise<boolean> => {
    try {
      await client.get(resources.nodes, name, { signal });
      return false;
    } catch (error) {
      if (!isNotFound(error)) throw error;
      return true;
    }
  };

  const all = [pods, nodes, claims, volumes, attachments, drivers].map((cache) => anyCache(cache as typeof pods));
  keyed.run(2, all, async (key, signal) => {
    const present = nodes.get(key);
    if (present !== undefined && present.metadata?.annotations?.[managed] !== 'true') return undefined;
    if (present === undefined && !attachments.list().some(({ spec }) => spec.nodeName === key)) {
      gone.delete(key);
      return undefined;
    }
    const node = present ?? gone.get(key) ?? { metadata: { name: key } };
    const whole = planAttachments({
      node,
      uses: pods.byIndex(BY_NODE, key).flatMap(usesOf),
      attachments: attachments.list(),
      volume: (name) => volumes.get(name),
      usersOf: ({ spec }) => pods.byIndex(BY_CLAIM, `${spec?.claimRef?.namespace}/${spec?.claimRef?.name}`),
      nameOf: attachmentName,
      nowMs: clock.now(),
    });
    // From a node that is no more volumes are only taken away, and only the server can say that it is none.
    const plan = present === undefined ? { ...whole, attached: undefined, create: [], events: [] } : whole;
    if (present === undefined && plan.remove.length > 0 && !(await isGone(key, signal))) {
      return { requeueAfterMs: CACHE_LAG_MS };
    }
    const done: { verb: string; key: string }[] = [];
    // The node is told first that a volume goes: it must not begin to use it.
    if (plan.attached !== undefined) {
      const status = { volumesAttached: plan.attached };
      const written = await client.patch(resources.nodes, key, { status }, { subresource: 'status', signal });
      keyed.own.wrote(key, nodes, written.metadata?.resourceVersion);
    }
    for (const attachment of plan.create) {
      try {
        const created = await client.create(resources.volumeattachments, attachment, { signal });
        keyed.own.wrote(key, attachments, created.metadata?.resourceVersion);
        done.push({ verb: 'create', key: `volumeattachments/${attachment.metadata?.name ?? ''}` });
      } catch (error) {
        if (!isAlreadyExists(error)) throw error;
      }
    }
    for (const { metadata } of plan.remove) {
      const { name = '', uid = '' } = metadata ?? {};
      try {
        await client.delete(resources.volumeattachments, name, { preconditions: { uid }, signal });
        keyed.own.deleted(key, attachments, name, uid);
        done.push({ verb: 'delete', key: `volumeattachments/${name}` });
      } catch (error) {
        if (!isNotFound(error)) throw error;
      }
    }
    for (const { pod, type, reason, message } of plan.events) {
      recorder.event(referenceTo('v1', 'Pod', pod), type, reason, message);
    }
    keyed.acted(key, [node], 'pods and volumes of the node', done);
    return plan.lookAgainMs === undefined ? undefined : { requeueAfterMs: plan.lookAgainMs };
  });
}

const mounted = ({ status }: Node): string => JSON.stringify(status?.volumesInUse ?? []);

/** The node as if its kubelet had last been heard of now. */
function silent(node: Node, now: string): Node {
  const conditions = [{ type: 'Ready', status: 'Unknown', lastTransitionTime: now }];
  return { ...node, status: { ...node.status, conditions } };
}
