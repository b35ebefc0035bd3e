import {
  type Condition,
  isBeingDeleted,
  isPodActive,
  isPodReady,
  labelSelectorMatches,
  type Pod,
  type PodCondition,
  type PodDisruptionBudget,
  type PodDisruptionBudgetStatus,
  type Stored,
  scaledValue,
} from '@wherry/api';
import { parseApiTime } from '@wherry/formats';
import { canonicalJson } from '../../pods/template-hash.ts';
import { DELETION_TIMEOUT, STALE_TARGET } from './waits.ts';

export interface DisruptionInput {
  readonly budget: PodDisruptionBudget;
  /** The pods that the budget selects. */
  readonly pods: readonly Stored<Pod>[];
  /** The desired replicas of a pod's controller; undefined if it has no scalable controller. */
  readonly scaleOf: (pod: Stored<Pod>) => { readonly owner: string; readonly replicas: number } | undefined;
  readonly nowMs: number;
  readonly now: string;
}

export interface DisruptionPlan {
  readonly status: PodDisruptionBudgetStatus | undefined;
  /** Pods without a scalable controller, which cannot be counted into expectedPods. */
  readonly unmanaged: readonly Stored<Pod>[];
  /** Pods whose eviction was granted too long ago for their deletion to follow. */
  readonly notDeleted: readonly Stored<Pod>[];
  /** Time until the first granted eviction expires. */
  readonly requeueAfterMs: number | undefined;
}

/** The pods that the budget selects. An empty selector matches all, a missing one none. */
export function protectedPods(budget: PodDisruptionBudget, pods: readonly Stored<Pod>[]): readonly Stored<Pod>[] {
  const selector = budget.spec?.selector;
  if (selector === undefined) {
    return [];
  }
  return pods.filter((pod) => labelSelectorMatches(selector, pod.metadata.labels));
}

export function planDisruption(input: DisruptionInput): DisruptionPlan {
  const { budget, pods } = input;
  const { disruptedPods, requeueAfterMs } = pendingEvictions(input);
  const granted = budget.status?.disruptedPods ?? {};
  const notDeleted = pods.filter(
    (pod) =>
      !isBeingDeleted(pod) &&
      Object.hasOwn(granted, pod.metadata.name) &&
      !Object.hasOwn(disruptedPods, pod.metadata.name),
  );
  const healthy = pods.filter(
    (pod) =>
      isPodReady(pod) &&
      pod.metadata.deletionTimestamp === undefined &&
      !Object.hasOwn(disruptedPods, pod.metadata.name),
  ).length;
  const { expected, desired, unmanaged } = expectations(input);
  const disruptionsAllowed = expected === 0 ? 0 : Math.max(0, healthy - desired);
  const status: PodDisruptionBudgetStatus = {
    observedGeneration: budget.metadata?.generation ?? 0,
    currentHealthy: healthy,
    desiredHealthy: desired,
    expectedPods: expected,
    disruptionsAllowed,
    ...(Object.keys(disruptedPods).length > 0 && { disruptedPods }),
    conditions: withAllowed(budget.status?.conditions ?? [], disruptionsAllowed > 0, input),
  };
  const same = canonicalJson(status) === canonicalJson(budget.status ?? {});
  return { status: same ? undefined : status, unmanaged, notDeleted, requeueAfterMs };
}

/** The status when expectedPods cannot be computed: no disruptions are allowed. */
export function failSafe(budget: PodDisruptionBudget, message: string, now: string): PodDisruptionBudgetStatus {
  const { conditions = [], ...status } = budget.status ?? {
    currentHealthy: 0,
    desiredHealthy: 0,
    disruptionsAllowed: 0,
    expectedPods: 0,
  };
  const current = conditions.find(({ type }) => type === 'DisruptionAllowed');
  const condition: Condition = {
    type: 'DisruptionAllowed',
    status: 'False',
    reason: 'SyncFailed',
    message,
    lastTransitionTime: current?.status === 'False' ? current.lastTransitionTime : now,
    ...(budget.status?.observedGeneration !== undefined && { observedGeneration: budget.status.observedGeneration }),
  };
  const others = conditions.filter(({ type }) => type !== 'DisruptionAllowed');
  return { ...status, disruptionsAllowed: 0, conditions: [...others, condition] };
}

/** Evictions that the API server granted and whose pods are not being deleted yet. */
function pendingEvictions({ budget, pods, nowMs }: DisruptionInput): {
  readonly disruptedPods: Readonly<Record<string, string>>;
  readonly requeueAfterMs: number | undefined;
} {
  const waiting = new Set(pods.filter((pod) => !isBeingDeleted(pod)).map(({ metadata }) => metadata.name));
  const left: Record<string, string> = {};
  let requeueAfterMs: number | undefined;
  for (const [name, grantedAt] of Object.entries(budget.status?.disruptedPods ?? {})) {
    const leftMs = (parseApiTime(grantedAt) ?? 0) + DELETION_TIMEOUT.ms - nowMs;
    if (!waiting.has(name) || leftMs <= 0) {
      continue;
    }
    left[name] = grantedAt;
    requeueAfterMs = Math.min(requeueAfterMs ?? leftMs, leftMs);
  }
  return { disruptedPods: left, requeueAfterMs };
}

/** Whether the budget depends on the desired replicas of the pods' controllers. */
export function needsScales({ spec }: PodDisruptionBudget): boolean {
  return spec?.maxUnavailable !== undefined || typeof spec?.minAvailable === 'string';
}

function expectations(input: DisruptionInput): {
  readonly expected: number;
  readonly desired: number;
  readonly unmanaged: readonly Stored<Pod>[];
} {
  const { minAvailable, maxUnavailable } = input.budget.spec ?? {};
  if (maxUnavailable !== undefined) {
    const { expected, unmanaged } = expectedScale(input);
    const unavailable = scaledValue(maxUnavailable, expected, 'up') ?? 0;
    return { expected, desired: Math.max(0, expected - unavailable), unmanaged };
  }
  if (typeof minAvailable === 'string') {
    const { expected, unmanaged } = expectedScale(input);
    return { expected, desired: scaledValue(minAvailable, expected, 'up') ?? expected, unmanaged };
  }
  return { expected: minAvailable === undefined ? 0 : input.pods.length, desired: minAvailable ?? 0, unmanaged: [] };
}

/** The sum of the desired replicas of the pods' controllers. */
function expectedScale({ pods, scaleOf }: DisruptionInput): {
  readonly expected: number;
  readonly unmanaged: readonly Stored<Pod>[];
} {
  const owners = new Map<string, number>();
  const unmanaged: Stored<Pod>[] = [];
  for (const pod of pods) {
    const scale = scaleOf(pod);
    if (scale === undefined) {
      unmanaged.push(pod);
    } else {
      owners.set(scale.owner, scale.replicas);
    }
  }
  return { expected: [...owners.values()].reduce((sum, replicas) => sum + replicas, 0), unmanaged };
}

function withAllowed(
  conditions: readonly Condition[],
  allowed: boolean,
  { budget, now }: DisruptionInput,
): readonly Condition[] {
  const status = allowed ? 'True' : 'False';
  const current = conditions.find(({ type }) => type === 'DisruptionAllowed');
  const next: Condition = {
    type: 'DisruptionAllowed',
    status,
    reason: allowed ? 'SufficientPods' : 'InsufficientPods',
    message: '',
    lastTransitionTime: current?.status === status ? current.lastTransitionTime : now,
    observedGeneration: budget.metadata?.generation ?? 0,
  };
  return [...conditions.filter(({ type }) => type !== 'DisruptionAllowed'), next];
}

/**
 * Time until the pod's DisruptionTarget condition is stale, because the client that set it has not deleted the pod. Undefined
 * if it has none that can become stale: a kubelet may take any time to stop a pod.
 */
export function staleTargetInMs(pod: Stored<Pod>, nowMs: number): number | undefined {
  const target = pod.status?.conditions?.find(({ type }) => type === 'DisruptionTarget');
  if (target?.status !== 'True' || target.reason === 'TerminationByKubelet' || !isPodActive(pod)) {
    return undefined;
  }
  return Math.max(0, (parseApiTime(target.lastTransitionTime) ?? 0) + STALE_TARGET.ms - nowMs);
}

/** The pod's conditions with DisruptionTarget withdrawn. */
export function withoutTarget({ metadata, status }: Stored<Pod>, now: string): readonly PodCondition[] {
  const withdrawn = {
    type: 'DisruptionTarget',
    status: 'False',
    lastTransitionTime: now,
    ...(metadata.generation !== undefined && { observedGeneration: metadata.generation }),
  };
  return (status?.conditions ?? []).map((condition) => (condition.type === withdrawn.type ? withdrawn : condition));
}
