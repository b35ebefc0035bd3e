// Upstream: pkg/controller/daemon/daemon_controller.go, manage; update.go, rollingUpdate.

import {
  type ControllerRevision,
  type DaemonSet,
  type DaemonSetStatus,
  isPodAvailable,
  isPodReady,
  isPodTerminal,
  type Node,
  type Pod,
  type Stored,
  scaledValue,
} from '@wherry/api';
import type { WaitName } from '@wherry/daemon';
import { byBytes, counted, parseApiTime } from '@wherry/formats';
import type { Owner } from '../../pods/ownership.ts';
import { nextAvailabilityMs } from '../../pods/readiness.ts';
import {
  type CurrentRevision,
  findCurrentRevision,
  HISTORY_LIMIT_DEFAULT,
  surplusRevisions,
} from '../../revisions/revisions.ts';
import type { PlannedEvent } from '../../status/events.ts';
import { omitZeros, sameStatus } from '../../status/zeros.ts';
import { daemonPod, isPodUpdated, REVISION_LABEL } from './new-pods.ts';
import { type Placement, placementOn, targetNode } from './placement.ts';
import { AVAILABILITY, FAILED_POD_BACK_OFF } from './waits.ts';

const OPTIONAL_COUNTS = ['updatedNumberScheduled', 'numberAvailable', 'numberUnavailable'] as const;

/** Most pods created or deleted in one reconcile. */
const BURST_PODS_MAX = 250;

export interface DaemonSetInput {
  readonly set: DaemonSet;
  readonly owner: Owner;
  readonly nodes: readonly Stored<Node>[];
  /** The pods that the DaemonSet owns. */
  readonly pods: readonly Stored<Pod>[];
  readonly revisions: readonly Stored<ControllerRevision>[];
  /** How long a failed pod on this node must still be kept. */
  readonly backoffLeftMs: (node: string) => number;
  readonly nowMs: number;
}

export interface DaemonDeletion {
  readonly pod: Stored<Pod>;
  /** The node whose back-off this deletion of a failed pod doubles. */
  readonly backoffNode?: string;
  readonly event?: PlannedEvent;
}

export interface DaemonSetPlan {
  readonly revision: CurrentRevision['step'] & { readonly of: ControllerRevision };
  readonly deleteRevisions: readonly Stored<ControllerRevision>[];
  readonly create: readonly Pod[];
  readonly delete: readonly DaemonDeletion[];
  readonly status: DaemonSetStatus | undefined;
  readonly requeue: (WaitName & { readonly ms: number }) | undefined;
  readonly why: string;
}

interface View extends DaemonSetInput {
  readonly hash: string;
  readonly minReadySeconds: number;
  /** Each node, with its desired placement and its pods. */
  readonly nodePods: readonly NodePods[];
  readonly surge: number;
  readonly unavailable: number;
}

interface NodePods extends Placement {
  readonly node: string;
  readonly pods: readonly Stored<Pod>[];
}

export function planDaemonSet(input: DaemonSetInput): DaemonSetPlan {
  const { set, owner, revisions } = input;
  const found = findCurrentRevision({
    owner,
    template: set.spec?.template ?? {},
    hashLabel: REVISION_LABEL,
    annotations: set.metadata?.annotations,
    collisionCount: set.status?.collisionCount,
    existing: revisions,
  });
  const hash = found.revision.metadata?.labels?.[REVISION_LABEL] ?? '';
  const view = buildView(input, hash);
  const managed = owner.deleting ? NOTHING : manage(view);
  const idle = managed.create.length + managed.delete.length === 0;
  const updated = idle && !owner.deleting ? update(view) : NOTHING;
  const create = [...managed.create, ...updated.create].slice(0, BURST_PODS_MAX);
  const status = computeStatus(view);
  return {
    revision: { ...found.step, of: found.revision },
    deleteRevisions: owner.deleting ? [] : revisionsToDelete(input, found.revision),
    create: create.map((node) => daemonPod(set, owner, hash, node)),
    delete: [...managed.delete, ...updated.delete].slice(0, BURST_PODS_MAX),
    status: owner.deleting || sameStatus(status, set.status) ? undefined : omitZeros(status, OPTIONAL_COUNTS),
    requeue: requeue(view, status),
    why: `it has ${counted(input.pods.length, 'pod')} for ${counted(view.nodePods.filter(({ shouldRun }) => shouldRun).length, 'eligible node')}`,
  };
}

/** Old revisions that pods still use are kept, but count against revisionHistoryLimit. */
function revisionsToDelete(
  { set, pods, revisions }: DaemonSetInput,
  current: ControllerRevision,
): readonly Stored<ControllerRevision>[] {
  const inUse = new Set(pods.map(hashOf));
  const isLive = (revision: ControllerRevision) => inUse.has(revision.metadata?.labels?.[REVISION_LABEL] ?? '');
  const old = revisions.filter(({ metadata }) => metadata.name !== current.metadata?.name);
  const limit = set.spec?.revisionHistoryLimit ?? HISTORY_LIMIT_DEFAULT;
  return surplusRevisions(old, isLive, Math.max(0, limit - old.filter(isLive).length));
}

/** The first of the next check of available pods, and the ends of the failed pods' back-offs. */
function requeue(view: View, status: DaemonSetStatus): DaemonSetPlan['requeue'] {
  const backoffs = view.nodePods
    .filter(({ pods }) => pods.some((pod) => pod.status?.phase === 'Failed'))
    .map(({ node }) => ({ ...FAILED_POD_BACK_OFF, ms: view.backoffLeftMs(node) }));
  const availability = { ...AVAILABILITY, ms: availabilityCheckMs(view, status) };
  return [availability, ...backoffs].filter(({ ms }) => ms > 0).sort((left, right) => left.ms - right.ms)[0];
}

/**
 * Upstream does not compute when the next pod becomes available. It checks again after the whole of minReadySeconds, and
 * a second later for a pod that the status does not count, as the new one of a surge.
 * @returns 0 if no pod waits
 */
function availabilityCheckMs(view: View, { numberReady, numberAvailable }: DaemonSetStatus): number {
  if (nextAvailabilityMs(view.pods, view.minReadySeconds, view.nowMs) === undefined) {
    return 0;
  }
  return (view.minReadySeconds + (numberReady === numberAvailable ? 1 : 0)) * 1000;
}

interface Changes {
  readonly create: readonly string[];
  readonly delete: readonly DaemonDeletion[];
}

const NOTHING: Changes = { create: [], delete: [] };

function buildView(input: DaemonSetInput, hash: string): View {
  const { set, nodes } = input;
  const template = set.spec?.template ?? {};
  // A deleted, terminated pod may linger for its finalizers; it no longer counts as the node's daemon.
  const present = input.pods.filter((pod) => pod.metadata.deletionTimestamp === undefined || !isPodTerminal(pod));
  const byNode = Map.groupBy(present, (pod) => targetNode(pod) ?? '');
  const nodePods = nodes.map((node): NodePods => {
    const name = node.metadata.name;
    return { ...placementOn(template, node), node: name, pods: byNode.get(name) ?? [] };
  });
  const desired = nodePods.filter(({ shouldRun }) => shouldRun).length;
  const { maxSurge = 0, maxUnavailable = 1 } = set.spec?.updateStrategy?.rollingUpdate ?? {};
  const surge = scaledValue(maxSurge, desired, 'up') ?? 0;
  const unavailable = scaledValue(maxUnavailable, desired, 'up') ?? 1;
  // With both maxSurge and maxUnavailable at 0, no pod could be replaced.
  const stuck = surge === 0 && unavailable === 0;
  const minReadySeconds = set.spec?.minReadySeconds ?? 0;
  return { ...input, hash, minReadySeconds, nodePods, surge, unavailable: stuck ? 1 : unavailable };
}

/** Ensures one pod on each eligible node and none on the others. */
function manage(view: View): Changes {
  const create: string[] = [];
  const remove: DaemonDeletion[] = [];
  for (const { node, shouldRun, shouldContinueRunning, pods } of view.nodePods) {
    const alive = pods.filter((pod) => pod.metadata.deletionTimestamp === undefined);
    const running = alive.filter((pod) => !isPodTerminal(pod));
    // With maxSurge two pods may share a node, so the new one does not wait until its predecessor is gone.
    const blocking = view.surge > 0 ? running : pods;
    if (shouldRun && blocking.length === 0) {
      create.push(node);
    }
    if (!shouldContinueRunning) {
      remove.push(...alive.map((pod) => ({ pod })));
      continue;
    }
    for (const pod of alive.filter(isPodTerminal)) {
      const event = terminatedEvent(pod, node);
      if (pod.status?.phase === 'Succeeded') {
        remove.push({ pod, event });
      } else if (view.backoffLeftMs(node) === 0) {
        remove.push({ pod, event, backoffNode: node });
      }
    }
    remove.push(...surplus(view, running));
  }
  const known = new Set(view.nodePods.map(({ node }) => node));
  for (const pod of view.pods) {
    // A pod pinned to a deleted node would stay pending forever. Bound pods are left to the pod garbage collector.
    const isNodeGone = (pod.spec?.nodeName ?? '') === '' && !known.has(targetNode(pod) ?? '');
    if (isNodeGone && pod.metadata.deletionTimestamp === undefined) {
      remove.push({ pod });
    }
  }
  return { create, delete: remove };
}

function terminatedEvent(pod: Stored<Pod>, node: string): PlannedEvent {
  const { namespace, name } = pod.metadata;
  return pod.status?.phase === 'Failed'
    ? {
        type: 'Warning',
        reason: 'FailedDaemonPod',
        message: `Found failed daemon pod ${namespace}/${name} on node ${node}, will try to kill it`,
      }
    : {
        type: 'Normal',
        reason: 'SucceededDaemonPod',
        message: `Found succeeded daemon pod ${namespace}/${name} on node ${node}, will try to delete it`,
      };
}

/** Duplicate pods on one node. The oldest is kept; with maxSurge, one old and one new pod are. */
function surplus(view: View, alive: readonly Stored<Pod>[]): readonly DaemonDeletion[] {
  if (alive.length <= 1) {
    return [];
  }
  const sorted = [...alive].sort(byAge);
  const keep = new Set<Stored<Pod>>();
  if (view.surge > 0) {
    const updatedPod = sorted.find((pod) => isUpdated(view, pod));
    const old = sorted.find((pod) => !isUpdated(view, pod));
    if (updatedPod !== undefined) {
      keep.add(updatedPod);
    }
    // A ready old pod is kept until its replacement is available.
    if (old !== undefined && (updatedPod === undefined || (isPodReady(old) && !isAvailable(view, updatedPod)))) {
      keep.add(old);
    }
  } else {
    const [oldest] = sorted;
    if (oldest !== undefined) {
      keep.add(oldest);
    }
  }
  return sorted.filter((pod) => !keep.has(pod)).map((pod) => ({ pod }));
}

/** Bound pods come first, then the oldest. */
function byAge(left: Stored<Pod>, right: Stored<Pod>): number {
  const isUnbound = (pod: Stored<Pod>) => Number(!pod.spec?.nodeName);
  const createdMs = (pod: Stored<Pod>) => parseApiTime(pod.metadata.creationTimestamp) ?? 0;
  return (
    isUnbound(left) - isUnbound(right) ||
    createdMs(left) - createdMs(right) ||
    byBytes(left.metadata.name, right.metadata.name)
  );
}

function update(view: View): Changes {
  if ((view.set.spec?.updateStrategy?.type ?? 'RollingUpdate') !== 'RollingUpdate') {
    return NOTHING;
  }
  return view.surge > 0 ? updateWithSurge(view) : updateWithoutSurge(view);
}

/** Deletes old pods within maxUnavailable. Old pods that are already unavailable are always deleted. */
function updateWithoutSurge(view: View): Changes {
  let unavailable = 0;
  const unhealthy: Stored<Pod>[] = [];
  const healthy: Stored<Pod>[] = [];
  for (const { shouldRun, pods } of view.nodePods) {
    if (!shouldRun && pods.length === 0) {
      continue;
    }
    const { updatedPod, old, hasDuplicates } = versions(view, pods);
    const hasOneVersion = (updatedPod === undefined) !== (old === undefined);
    if (hasDuplicates || !hasOneVersion) {
      unavailable++;
    } else if (updatedPod !== undefined) {
      unavailable += Number(!isAvailable(view, updatedPod));
    } else if (old !== undefined) {
      if (isAvailable(view, old)) {
        healthy.push(old);
      } else {
        unavailable++;
        unhealthy.push(old);
      }
    }
  }
  const count = Math.max(0, view.unavailable - unavailable);
  const pods = [...unhealthy, ...healthy.slice(0, count)];
  return { create: [], delete: pods.map((pod) => ({ pod })) };
}

/** Creates new pods beside old ones within maxSurge, and deletes an old pod once its replacement is available. */
function updateWithSurge(view: View): Changes {
  let surging = 0;
  let available = 0;
  const urgent: string[] = [];
  const candidates: string[] = [];
  const remove: Stored<Pod>[] = [];
  // Available old pods on nodes that take no new one.
  const stranded: Stored<Pod>[] = [];
  for (const { node, shouldRun, pods } of view.nodePods) {
    const { updatedPod, old, hasDuplicates } = versions(view, pods);
    if (hasDuplicates) {
      surging++;
      continue;
    }
    const serving = old ?? updatedPod;
    if (serving !== undefined && isAvailable(view, serving)) {
      available++;
    }
    if (old === undefined) {
      continue;
    }
    if (updatedPod !== undefined) {
      if (isAvailable(view, updatedPod)) {
        remove.push(old);
      } else {
        surging++;
      }
    } else if (shouldRun) {
      if (isAvailable(view, old)) {
        candidates.push(node);
      } else {
        urgent.push(node);
      }
    } else if (isAvailable(view, old)) {
      stranded.push(old);
    } else {
      remove.push(old);
    }
  }
  const spare = available - view.nodePods.filter(({ shouldRun }) => shouldRun).length;
  remove.push(...stranded.slice(0, Math.max(0, spare)));
  const count = Math.max(0, view.surge - surging);
  return { create: [...urgent, ...candidates.slice(0, count)], delete: remove.map((pod) => ({ pod })) };
}

interface Versions {
  readonly updatedPod: Stored<Pod> | undefined;
  readonly old: Stored<Pod> | undefined;
  /** The node has several new or several old pods, so the update leaves it alone. */
  readonly hasDuplicates: boolean;
}

function versions(view: View, pods: readonly Stored<Pod>[]): Versions {
  const alive = pods.filter((pod) => pod.metadata.deletionTimestamp === undefined);
  const updated = alive.filter((pod) => isUpdated(view, pod));
  const old = alive.filter((pod) => !isUpdated(view, pod));
  return { updatedPod: updated[0], old: old[0], hasDuplicates: updated.length > 1 || old.length > 1 };
}

function isAvailable(view: View, pod: Stored<Pod>): boolean {
  return isPodAvailable(pod, view.minReadySeconds, view.nowMs);
}

function isUpdated({ set, hash }: View, pod: Stored<Pod>): boolean {
  return isPodUpdated(set, hash, pod);
}

function hashOf(pod: Stored<Pod>): string {
  return pod.metadata.labels?.[REVISION_LABEL] ?? '';
}

function computeStatus(view: View): DaemonSetStatus {
  const counts = { desired: 0, current: 0, misscheduled: 0, ready: 0, available: 0, updated: 0 };
  for (const { shouldRun, pods } of view.nodePods) {
    const [oldest] = [...pods].sort(byAge);
    if (!shouldRun) {
      counts.misscheduled += Number(oldest !== undefined);
      continue;
    }
    counts.desired++;
    if (oldest === undefined) {
      continue;
    }
    counts.current++;
    counts.ready += Number(isPodReady(oldest));
    counts.available += Number(isAvailable(view, oldest));
    counts.updated += Number(isUpdated(view, oldest));
  }
  const { collisionCount, conditions } = view.set.status ?? {};
  return {
    observedGeneration: view.set.metadata?.generation ?? 0,
    desiredNumberScheduled: counts.desired,
    currentNumberScheduled: counts.current,
    numberMisscheduled: counts.misscheduled,
    numberReady: counts.ready,
    numberAvailable: counts.available,
    numberUnavailable: counts.desired - counts.available,
    updatedNumberScheduled: counts.updated,
    ...(collisionCount !== undefined && { collisionCount }),
    ...(conditions !== undefined && { conditions }),
  };
}
