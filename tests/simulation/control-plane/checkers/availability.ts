import {
  controllerOf,
  type Deployment,
  getCondition,
  isPodReady,
  objectKey,
  type Pod,
  type ReplicaSet,
  scaledValue,
} from '@wherry/api';
import { GUARDED } from '../load/workloads.ts';
import type { Check, CheckContext } from './invariants.ts';

/**
 * A rollout keeps as many pods available as its strategy requires. Checked from the time all replicas are available
 * until the Deployment is scaled or loses a pod for another reason.
 */
export function checkAvailability({ stored, deletesPods }: CheckContext): Check {
  /** The Deployments to which the check currently applies. */
  const held = new Set<string>();

  const sawPod = (now: Pod | undefined, before: Pod | undefined): void => {
    const deployment = deploymentOf(stored, now ?? before);
    const { uid = '', name } = deployment?.metadata ?? {};
    if (deployment === undefined || name === GUARDED) {
      return;
    }
    const { app } = deployment.spec?.selector.matchLabels ?? {};
    const available = stored
      .list<Pod>('Pod')
      .filter(
        ({ metadata }) => metadata?.namespace === deployment.metadata?.namespace && metadata?.labels?.['app'] === app,
      )
      .filter((pod) => isPodReady(pod) && pod.metadata?.deletionTimestamp === undefined).length;
    // The status can be older than a scaling that was undone at once, and whose deletions are still under way.
    const isCurrent = available >= (deployment.spec?.replicas ?? 1) && areSetsSynced(stored, uid);
    if (isComplete(deployment) && isCurrent) {
      held.add(uid);
    }
    if (isTaken(now, before)) {
      held.delete(uid);
    }
    if (!held.has(uid)) {
      return;
    }
    const promised = leastPods(deployment);
    if (available < promised) {
      throw new Error(`Deployment ${objectKey(deployment)} has ${available} pods available, ${promised} promised`);
    }
  };

  return ({ kind, now, before }) => {
    if (deletesPods) {
      return;
    }
    if (kind === 'Pod') {
      sawPod(now as Pod | undefined, before as Pod | undefined);
    }
    const replicas = (object: unknown) => (object as Deployment | undefined)?.spec?.replicas;
    if (kind === 'Deployment' && replicas(now) !== replicas(before)) {
      held.delete((now ?? before)?.metadata?.uid ?? '');
    }
  };
}

function deploymentOf(stored: CheckContext['stored'], pod: Pod | undefined): Deployment | undefined {
  const { namespace } = pod?.metadata ?? {};
  const set = controllerOf(pod?.metadata);
  const owner = controllerOf(stored.get('ReplicaSet', `${namespace}/${set?.name}`)?.metadata);
  const deployment = stored.get<Deployment>('Deployment', `${namespace}/${owner?.name}`);
  const place = stored.get('Namespace', namespace ?? '');
  const isLive =
    deployment?.metadata?.uid === owner?.uid &&
    deployment?.metadata?.deletionTimestamp === undefined &&
    place?.metadata?.deletionTimestamp === undefined;
  return isLive ? deployment : undefined;
}

function areSetsSynced(stored: CheckContext['stored'], deploymentUid: string): boolean {
  return stored
    .list<ReplicaSet>('ReplicaSet')
    .filter(({ metadata }) => controllerOf(metadata)?.uid === deploymentUid)
    .every(({ metadata, status }) => status?.observedGeneration === metadata?.generation);
}

function isComplete({ metadata, spec, status }: Deployment): boolean {
  const replicas = spec?.replicas ?? 1;
  return (
    status?.observedGeneration === metadata?.generation &&
    status?.updatedReplicas === replicas &&
    status?.availableReplicas === replicas
  );
}

/** Whether the pod crashed, lost its node or was evicted. */
function isTaken(now: Pod | undefined, before: Pod | undefined): boolean {
  if (getCondition(now?.status?.conditions, 'DisruptionTarget') !== undefined) {
    return true;
  }
  const isEnding = now === undefined || now.metadata?.deletionTimestamp !== undefined;
  return before !== undefined && isPodReady(before) && !isEnding && !isPodReady(now);
}

function leastPods({ spec }: Deployment): number {
  const replicas = spec?.replicas ?? 1;
  const { maxSurge = 0, maxUnavailable = 0 } = spec?.strategy?.rollingUpdate ?? {};
  const surge = scaledValue(maxSurge, replicas, 'up') ?? 0;
  const unavailable = scaledValue(maxUnavailable, replicas, 'down') ?? 0;
  // Upstream's rule: with both at zero, a rollout could never start.
  return replicas - (surge === 0 && unavailable === 0 ? 1 : unavailable);
}
