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
import { parseApiTime } from '@wherry/formats';
import type { Owner } from '../../pods/ownership.ts';
import { nextAvailabilityMs } from '../../pods/readiness.ts';
import { type CurrentRevision, findCurrentRevision, surplusRevisions } from '../../revisions/revisions.ts';
import type { PlannedEvent } from '../../status/events.ts';
import { omitZeros, sameStatus } from '../../status/zeros.ts';
import { daemonPod, isPodUpdated, REVISION_LABEL } from './new-pods.ts';
import { type Placement, placementOn, targetNode } from './placement.ts';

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
  readonly nowMs: number;
}

export interface DaemonDeletion {
  readonly pod: Stored<Pod>;
  /** The pod failed or succeeded, so it is replaced with a per-node back-off. */
  readonly terminated: boolean;
  readonly event: PlannedEvent | undefined;
}

export interface DaemonSetPlan {
  readonly revision: CurrentRevision['step'] & { readonly of: ControllerRevision };
  readonly deleteRevisions: readonly Stored<ControllerRevision>[];
  readonly create: readonly Pod[];
  readonly delete: readonly DaemonDeletion[];
  readonly status: DaemonSetStatus | undefined;
  readonly requeueAfterMs: number | undefined;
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
  const inUse = new Set(input.pods.map(hashOf));
  const isLive = (revision: ControllerRevision) => inUse.has(revision.metadata?.labels?.[REVISION_LABEL] ?? '');
  return {
    revision: { ...found.step, of: found.revision },
    deleteRevisions: surplusRevisions(
      revisions.filter(({ metadata }) => metadata?.name !== found.revision.metadata?.name),
      isLive,
      set.spec?.revisionHistoryLimit,
    ),
    create: create.map((node) => daemonPod(set, owner, hash, node)),
    delete: [...managed.delete, ...updated.delete].slice(0, BURST_PODS_MAX),
    status: owner.deleting || sameStatus(status, set.status) ? undefined : omitZeros(status, OPTIONAL_COUNTS),
    requeueAfterMs: nextAvailabilityMs(input.pods, view.minReadySeconds, input.nowMs),
    why: `${view.nodePods.filter(({ shouldRun }) => shouldRun).length} nodes are eligible, ${input.pods.length} pods exist`,
  };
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
    if (shouldRun && pods.length === 0) create.push(node);
    if (!shouldContinueRunning) {
      remove.push(...alive.map((pod) => ({ pod, terminated: false, event: undefined })));
      continue;
    }
    const terminated = alive.filter(isPodTerminal);
    remove.push(...terminated.map((pod) => ({ pod, terminated: true, event: terminatedEvent(pod, node) })));
    remove.push(
      ...surplus(
        view,
        alive.filter((pod) => !terminated.includes(pod)),
      ),
    );
  }
  const known = new Set(view.nodePods.map(({ node }) => node));
  for (const pod of view.pods) {
    // A pod pinned to a deleted node would stay pending forever. Bound pods are left to the pod garbage collector.
    const isNodeGone = (pod.spec?.nodeName ?? '') === '' && !known.has(targetNode(pod) ?? '');
    if (isNodeGone && pod.metadata.deletionTimestamp === undefined)
      remove.push({ pod, terminated: false, event: undefined });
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
  if (alive.length <= 1) return [];
  const sorted = [...alive].sort((left, right) => sortKey(left) - sortKey(right));
  const keep = new Set<Stored<Pod>>();
  if (view.surge > 0) {
    const updatedPod = sorted.find((pod) => isUpdated(view, pod));
    const old = sorted.find((pod) => !isUpdated(view, pod));
    if (updatedPod !== undefined) keep.add(updatedPod);
    // A ready old pod is kept until its replacement is available.
    if (old !== undefined && (updatedPod === undefined || (isPodReady(old) && !isAvailable(view, updatedPod))))
      keep.add(old);
  } else {
    const [oldest] = sorted;
    if (oldest !== undefined) keep.add(oldest);
  }
  return sorted.filter((pod) => !keep.has(pod)).map((pod) => ({ pod, terminated: false, event: undefined }));
}

function sortKey(pod: Stored<Pod>): number {
  // Bound pods sort before unbound ones.
  const bound = (pod.spec?.nodeName ?? '') === '' ? 1e15 : 0;
  return bound + (parseApiTime(pod.metadata.creationTimestamp) ?? 0);
}

function update(view: View): Changes {
  if ((view.set.spec?.updateStrategy?.type ?? 'RollingUpdate') !== 'RollingUpdate') return NOTHING;
  return view.surge > 0 ? updateWithSurge(view) : updateWithoutSurge(view);
}

/** Deletes old pods within maxUnavailable. Old pods that are already unavailable are always deleted. */
function updateWithoutSurge(view: View): Changes {
  let unavailable = 0;
  const unhealthy: Stored<Pod>[] = [];
  const healthy: Stored<Pod>[] = [];
  for (const { shouldRun, pods } of view.nodePods) {
    if (!shouldRun && pods.length === 0) continue;
    const { updatedPod, old } = versions(view, pods);
    if ((updatedPod === undefined) === (old === undefined)) unavailable++;
    else if (updatedPod !== undefined) unavailable += Number(!isAvailable(view, updatedPod));
    else if (old !== undefined) {
      if (isAvailable(view, old)) healthy.push(old);
      else {
        unavailable++;
        unhealthy.push(old);
      }
    }
  }
  const count = Math.max(0, view.unavailable - unavailable);
  const pods = [...unhealthy, ...healthy.slice(0, count)];
  return { create: [], delete: pods.map((pod) => ({ pod, terminated: false, event: undefined })) };
}

/** Creates new pods beside old ones within maxSurge, and deletes an old pod once its replacement is available. */
function updateWithSurge(view: View): Changes {
  let surging = 0;
  const urgent: string[] = [];
  const candidates: string[] = [];
  const remove: DaemonDeletion[] = [];
  for (const { node, shouldRun, pods } of view.nodePods) {
    const { updatedPod, old } = versions(view, pods);
    if (old === undefined) continue;
    if (updatedPod === undefined && !shouldRun) remove.push({ pod: old, terminated: false, event: undefined });
    else if (updatedPod === undefined) (isAvailable(view, old) ? candidates : urgent).push(node);
    else if (isAvailable(view, updatedPod)) remove.push({ pod: old, terminated: false, event: undefined });
    else surging++;
  }
  const count = Math.max(0, view.surge - surging);
  return { create: [...urgent, ...candidates.slice(0, count)], delete: remove };
}

function versions(
  view: View,
  pods: readonly Stored<Pod>[],
): { readonly updatedPod: Stored<Pod> | undefined; readonly old: Stored<Pod> | undefined } {
  const alive = pods.filter((pod) => pod.metadata.deletionTimestamp === undefined);
  return {
    updatedPod: alive.find((pod) => isUpdated(view, pod)),
    old: alive.find((pod) => !isUpdated(view, pod)),
  };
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
    const [oldest] = [...pods].sort((left, right) => sortKey(left) - sortKey(right));
    if (!shouldRun) {
      counts.misscheduled += Number(oldest !== undefined);
      continue;
    }
    counts.desired++;
    if (oldest === undefined) continue;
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
