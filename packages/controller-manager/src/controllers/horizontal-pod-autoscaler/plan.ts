// One reconcile of an autoscaler: computes the new replicas, status and events from the target's scale and the metrics.

import {
  type HorizontalPodAutoscaler,
  type HorizontalPodAutoscalerCondition,
  type HorizontalPodAutoscalerStatus,
  isConditionTrue,
  type MetricStatus,
  type Pod,
  quantityToNumber,
  type Scale,
  type Stored,
} from '@wherry/api';
import type { PlannedEvent } from '../../status/events.ts';
import { type History, newHistory, scaled } from './history.ts';
import { type LimitInput, limitByBehavior, limitByDefault, longestPeriodMs } from './limits.ts';
import { failureText, proposeReplicas } from './metric-proposals.ts';
import type { ReadinessSettings } from './pod-groups.ts';
import { MetricFailure, type Reading } from './readings.ts';
import type { Tolerances } from './replicas.ts';

export interface AutoscalerSettings extends ReadinessSettings {
  readonly tolerance: number;
  readonly downscaleStabilizationMs: number;
}

export interface AutoscalerPlan {
  /** The target's new replica count; undefined if unchanged. */
  readonly rescale: { readonly replicas: number; readonly reason: string } | undefined;
  readonly status: HorizontalPodAutoscalerStatus;
  readonly events: readonly PlannedEvent[];
  readonly history: History;
  /** The replicas that each of spec.metrics asks for; undefined for one that failed. */
  readonly proposed?: readonly (number | undefined)[];
  /** Why no replica count could be computed. */
  readonly problem?: string;
  /** Why some metrics failed, although the others were enough to decide. */
  readonly partialProblem?: string | undefined;
}

export interface PlanInput {
  readonly autoscaler: Stored<HorizontalPodAutoscaler>;
  readonly scale: Scale;
  /** One for each of spec.metrics, in order; empty unless `needsReadings`. */
  readonly readings: readonly Reading[];
  /** The pods that the target selects, or the event for a selector that cannot be used. */
  readonly pods: readonly Stored<Pod>[] | { readonly reason: string; readonly message: string };
  /** Undefined on the first reconcile. */
  readonly history: History | undefined;
  readonly settings: AutoscalerSettings;
  readonly nowMs: number;
  readonly now: string;
}

type Conditions = readonly HorizontalPodAutoscalerCondition[];

export function withCondition(
  conditions: Conditions,
  type: string,
  status: string,
  { reason, message }: { readonly reason: string; readonly message: string },
  now: string,
): Conditions {
  const before = conditions.find((entry) => entry.type === type);
  const lastTransitionTime = before?.status === status ? (before.lastTransitionTime ?? now) : now;
  const next = { type, status, lastTransitionTime, reason, message };
  return before === undefined ? [...conditions, next] : conditions.map((entry) => (entry === before ? next : entry));
}

const gotScale = {
  reason: 'SucceededGetScale',
  message: "the HPA controller was able to get the target's current scale",
};
const noSelector = { reason: 'InvalidSelector', message: "the HPA target's scale is missing a selector" };
const disabled = {
  reason: 'ScalingDisabled',
  message: 'scaling is disabled since the replica count of the target is zero',
};

const toZero = { reason: 'ScaledToZero', message: 'the HPA controller scaled the workload to zero' };
const notToZero = { reason: 'NotScaledToZero', message: 'the HPA controller did not scale the workload to zero' };

function boundsOf({ spec }: HorizontalPodAutoscaler) {
  return { min: spec?.minReplicas ?? 1, max: spec?.maxReplicas ?? 1 };
}

const isScaledToZero = ({ status }: HorizontalPodAutoscaler): boolean =>
  isConditionTrue(status?.conditions, 'ScaledToZero');

/** Only these metrics have a value without pods. */
const hasMetricWithoutPods = ({ spec }: HorizontalPodAutoscaler): boolean =>
  spec.metrics?.some(({ type }) => type === 'Object' || type === 'External') === true;

/** The autoscaler is off while another client has scaled its target to zero. */
function scalesFromZero(autoscaler: HorizontalPodAutoscaler): boolean {
  return isScaledToZero(autoscaler) && (boundsOf(autoscaler).min !== 0 || hasMetricWithoutPods(autoscaler));
}

/** Metrics are irrelevant if the replicas are outside min and max, or if 0 replicas disable scaling. */
export function needsReadings(autoscaler: HorizontalPodAutoscaler, scale: Scale): boolean {
  const current = scale.spec?.replicas ?? 0;
  const { min, max } = boundsOf(autoscaler);
  return current === 0 ? scalesFromZero(autoscaler) : current <= max && current >= min;
}

export function planAutoscaler(input: PlanInput): AutoscalerPlan {
  const { autoscaler, scale, nowMs, now } = input;
  const current = scale.spec?.replicas ?? 0;
  const { min, max } = boundsOf(autoscaler);
  const history = input.history ?? newHistory(current, nowMs);
  const before = autoscaler.status?.conditions ?? [];
  const conditions = withCondition(before, 'AbleToScale', 'True', gotScale, now);
  const unchanged = { rescale: undefined, events: [], history };
  if (current === 0 && !scalesFromZero(autoscaler)) {
    const off = withCondition(conditions, 'ScalingActive', 'False', disabled, now);
    return { ...unchanged, status: buildStatus(input, off, current, current, []) };
  }
  const outside =
    current > max
      ? { replicas: max, reason: 'Current number of replicas above Spec.MaxReplicas' }
      : current < min && current > 0
        ? { replicas: min, reason: 'Current number of replicas below Spec.MinReplicas' }
        : undefined;
  if (outside !== undefined) {
    return { ...unchanged, rescale: outside, status: buildStatus(input, conditions, current, outside.replicas, []) };
  }
  if (!('reason' in input.pods)) {
    return planByMetrics(input, input.pods, history, conditions);
  }
  const { reason, message } = input.pods;
  const inactive = withCondition(
    conditions,
    'ScalingActive',
    'False',
    reason === 'SelectorRequired' ? noSelector : input.pods,
    now,
  );
  return {
    ...unchanged,
    problem: message,
    events: [reason, 'FailedComputeMetricsReplicas'].map((reason) => ({ type: 'Warning', reason, message })),
    status: buildStatus(input, inactive, current, autoscaler.status?.desiredReplicas ?? 0, []),
  };
}

function buildStatus(
  { autoscaler }: PlanInput,
  conditions: Conditions,
  currentReplicas: number,
  desiredReplicas: number,
  currentMetrics: readonly MetricStatus[],
): HorizontalPodAutoscalerStatus {
  const { lastScaleTime } = autoscaler.status ?? {};
  return {
    observedGeneration: autoscaler.metadata.generation ?? 0,
    currentReplicas,
    desiredReplicas,
    ...(lastScaleTime !== undefined && { lastScaleTime }),
    ...(currentMetrics.length > 0 && { currentMetrics }),
    conditions,
  };
}

function tolerancesOf({ spec }: HorizontalPodAutoscaler, fallback: number): Tolerances {
  const { scaleUp, scaleDown } = spec?.behavior ?? {};
  const read = (text: string | undefined) => (text === undefined ? fallback : quantityToNumber(text));
  return { up: read(scaleUp?.tolerance), down: read(scaleDown?.tolerance) };
}

function planByMetrics(
  input: PlanInput,
  pods: readonly Stored<Pod>[],
  history: History,
  before: Conditions,
): AutoscalerPlan {
  const { autoscaler, scale, settings, nowMs, now } = input;
  const current = scale.spec?.replicas ?? 0;
  const specs = autoscaler.spec?.metrics ?? [];
  const tolerances = tolerancesOf(autoscaler, settings.tolerance);
  const state = { currentReplicas: current, pods, tolerances, readiness: settings, nowMs };
  const failures: { readonly reason: string; readonly message: string; readonly detail: string }[] = [];
  const results = specs.map((spec, index) => {
    try {
      const reading = input.readings[index] ?? { kind: 'failed', message: 'the metric was not read' };
      return proposeReplicas(spec, reading, state, scale.status?.replicas ?? 0);
    } catch (error) {
      if (!(error instanceof MetricFailure)) {
        throw error;
      }
      const { reason, prefix } = failureText(spec);
      failures.push({ reason, message: error.message, detail: `${prefix}: ${error.message}` });
      return undefined;
    }
  });
  const proposals = results.filter((result) => result !== undefined);
  const events = failures.map(({ reason, message }): PlannedEvent => ({ type: 'Warning', reason, message }));
  const highest = proposals.reduce(
    (best, entry) => (entry.replicas > (best?.replicas ?? -1) ? entry : best),
    proposals[0],
  );
  const proposed = results.map((result) => result?.replicas);
  const [failure] = failures;
  // kubectl pairs currentMetrics with spec.metrics by index, so a failed metric keeps an empty entry.
  const statuses = results.map((result) => result?.status ?? { type: '' });
  const count = `${failures.length} invalid out of ${specs.length}`;
  const summary = `invalid metrics (${count}), first error is: ${failure?.detail ?? failure?.message ?? 'no metrics'}`;
  // A failed metric might have proposed more replicas, so never scale down without it.
  if (highest === undefined || (failure !== undefined && highest.replicas < current)) {
    const { reason = 'InvalidMetricSourceType', message = 'no metrics' } = failure ?? {};
    const unable = { reason, message: `the HPA was unable to compute the replica count: ${message}` };
    const conditions = withCondition(before, 'ScalingActive', 'False', unable, now);
    return {
      rescale: undefined,
      proposed,
      problem: summary,
      history,
      events: [...events, { type: 'Warning', reason: 'FailedComputeMetricsReplicas', message: summary }],
      status: buildStatus(input, conditions, current, autoscaler.status?.desiredReplicas ?? 0, statuses),
    };
  }
  const found = `the HPA was able to successfully calculate a replica count from ${highest.name}`;
  const active = withCondition(before, 'ScalingActive', 'True', { reason: 'ValidMetricFound', message: found }, now);
  const limits: LimitInput = {
    current,
    wanted: highest.replicas,
    bounds: boundsOf(autoscaler),
    history,
    downscaleStabilizationMs: settings.downscaleStabilizationMs,
    nowMs,
  };
  const behavior = autoscaler.spec?.behavior;
  const limited = behavior === undefined ? limitByDefault(limits) : limitByBehavior(limits, behavior);
  const able = withCondition(active, 'AbleToScale', 'True', limited.able, now);
  const conditions = withCondition(able, 'ScalingLimited', limited.limited.status, limited.limited, now);
  const reason = highest.replicas > current ? `${highest.name} above target` : 'All metrics below target';
  const replicas = current === 0 ? Math.max(limited.replicas, limits.bounds.min) : limited.replicas;
  return {
    rescale: replicas === current ? undefined : { replicas, reason },
    proposed,
    partialProblem: failure && summary,
    history: limited.history,
    events,
    status: buildStatus(input, conditions, current, replicas, statuses),
  };
}

/** The plan's status and history after the target has been scaled. */
export function afterRescale(input: PlanInput, plan: AutoscalerPlan, replicas: number): AutoscalerPlan {
  const { autoscaler, scale, nowMs, now } = input;
  const current = scale.spec?.replicas ?? 0;
  const behavior = autoscaler.spec?.behavior;
  const rules = replicas > current ? behavior?.scaleUp : behavior?.scaleDown;
  const done = {
    reason: 'SucceededRescale',
    message: `the HPA controller was able to update the target scale to ${replicas}`,
  };
  const able = withCondition(plan.status.conditions ?? [], 'AbleToScale', 'True', done, now);
  const isZero = replicas === 0 && boundsOf(autoscaler).min === 0 && hasMetricWithoutPods(autoscaler);
  const conditions = withCondition(able, 'ScaledToZero', isZero ? 'True' : 'False', isZero ? toZero : notToZero, now);
  return {
    ...plan,
    status: { ...plan.status, conditions, lastScaleTime: now },
    // Only the policies of spec.behavior use scale events.
    history:
      behavior === undefined ? plan.history : scaled(plan.history, current, replicas, longestPeriodMs(rules), nowMs),
  };
}
