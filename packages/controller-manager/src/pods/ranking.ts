// Upstream: pkg/controller/controller_utils.go, ActivePodsWithRanks and ActivePods.

import { type ContainerStatus, isPodReady, type Pod, type Stored } from '@wherry/api';
import { parseApiTime } from '@wherry/formats';
import { readySinceMs } from './readiness.ts';

/** Pods with a lower cost are deleted first on scale-down. */
const DELETION_COST = 'controller.kubernetes.io/pod-deletion-cost';

/** A pod, with the number of related active pods on its node. */
interface RankedPod {
  readonly pod: Stored<Pod>;
  readonly rank: number;
}

const PHASE_ORDER: Readonly<Record<string, number>> = { Pending: 0, Unknown: 1, Running: 2 };

/**
 * Chooses the pods to delete on scale-down, in upstream's order. Ages are compared on a logarithmic scale, so that
 * among pods of similar age the choice is spread and not always the newest.
 */
export function podsToDelete(
  active: readonly Stored<Pod>[],
  related: readonly Stored<Pod>[],
  count: number,
  nowMs: number,
): Stored<Pod>[] {
  if (count >= active.length) {
    return [...active];
  }
  const onNode = new Map<string, number>();
  for (const pod of related) {
    const node = pod.spec?.nodeName;
    if (node !== undefined && node !== '') {
      onNode.set(node, (onNode.get(node) ?? 0) + 1);
    }
  }
  const ranked = active.map((pod) => ({ pod, rank: onNode.get(pod.spec?.nodeName ?? '') ?? 0 }));
  ranked.sort((left, right) => compareForDeletion(left, right, nowMs));
  return ranked.slice(0, count).map((entry) => entry.pod);
}

/** Negative if `left` should be deleted before `right`. */
function compareForDeletion(left: RankedPod, right: RankedPod, nowMs: number): number {
  const steps: readonly (() => number)[] = [
    () => Number(isAssigned(left.pod)) - Number(isAssigned(right.pod)),
    () => phaseOrder(left.pod) - phaseOrder(right.pod),
    () => Number(isPodReady(left.pod)) - Number(isPodReady(right.pod)),
    () => deletionCost(left.pod) - deletionCost(right.pod),
    () => right.rank - left.rank,
    () => compareReadyTime(left.pod, right.pod, nowMs),
    () => restarts(right.pod, false) - restarts(left.pod, false),
    () => restarts(right.pod, true) - restarts(left.pod, true),
    () => compareAge(createdMs(left.pod), createdMs(right.pod), left.pod, right.pod, nowMs),
  ];
  for (const step of steps) {
    const order = step();
    if (order !== 0) {
      return order;
    }
  }
  return 0;
}

/** The order in which a Job removes pods: without costs and ranks, and by exact ages. */
export function compareActivePods(left: Stored<Pod>, right: Stored<Pod>): number {
  const newerFirst = (timeOf: (pod: Stored<Pod>) => number | undefined): number =>
    (timeOf(right) ?? Number.MAX_SAFE_INTEGER) - (timeOf(left) ?? Number.MAX_SAFE_INTEGER);
  return (
    Number(isAssigned(left)) - Number(isAssigned(right)) ||
    phaseOrder(left) - phaseOrder(right) ||
    Number(isPodReady(left)) - Number(isPodReady(right)) ||
    (isPodReady(left) ? newerFirst(readySinceMs) : 0) ||
    restarts(right, false) - restarts(left, false) ||
    restarts(right, true) - restarts(left, true) ||
    newerFirst(createdMs)
  );
}

function compareReadyTime(left: Stored<Pod>, right: Stored<Pod>, nowMs: number): number {
  if (!isPodReady(left) || !isPodReady(right)) {
    return 0;
  }
  return compareAge(readySinceMs(left), readySinceMs(right), left, right, nowMs);
}

/** Younger first, by the base-2 logarithm of the age. Ties are broken by uid, which is effectively random. */
function compareAge(
  left: number | undefined,
  right: number | undefined,
  leftPod: Stored<Pod>,
  rightPod: Stored<Pod>,
  nowMs: number,
): number {
  if (left === right) {
    return 0;
  }
  const order = agePower(left, nowMs) - agePower(right, nowMs);
  if (order !== 0) {
    return order;
  }
  return leftPod.metadata.uid < rightPod.metadata.uid ? -1 : 1;
}

function agePower(sinceMs: number | undefined, nowMs: number): number {
  // Upstream measures in nanoseconds. A missing or future time sorts as the youngest.
  if (sinceMs === undefined || sinceMs >= nowMs) {
    return -1;
  }
  return Math.floor(Math.log2((nowMs - sinceMs) * 1e6));
}

function isAssigned(pod: Stored<Pod>): boolean {
  return (pod.spec?.nodeName ?? '') !== '';
}

function phaseOrder(pod: Stored<Pod>): number {
  return PHASE_ORDER[pod.status?.phase ?? 'Pending'] ?? 0;
}

/** An invalid cost counts as 0. */
function deletionCost(pod: Stored<Pod>): number {
  const text = pod.metadata.annotations?.[DELETION_COST];
  if (text === undefined || !/^-?(0|[1-9]\d*)$/.test(text)) {
    return 0;
  }
  return Number(text);
}

/** The most restarts of any container, or of any restartable init container (`sidecars`). */
function restarts(pod: Stored<Pod>, sidecars: boolean): number {
  const statuses: readonly ContainerStatus[] = sidecars
    ? (pod.status?.initContainerStatuses ?? []).filter((status) =>
        pod.spec?.initContainers?.some((init) => init.name === status.name && init.restartPolicy === 'Always'),
      )
    : (pod.status?.containerStatuses ?? []);
  return statuses.reduce((most, status) => Math.max(most, status.restartCount), 0);
}

function createdMs(pod: Stored<Pod>): number | undefined {
  return parseApiTime(pod.metadata.creationTimestamp);
}
