// Applies stabilization, rate limits and min/max replicas to a proposed replica count.
// Upstream: pkg/controller/podautoscaler/horizontal.go, normalizeDesiredReplicas and
// normalizeDesiredReplicasWithBehaviors.
import type { HorizontalPodAutoscalerBehavior, HPAScalingRules } from '@wherry/api';
import { changeWithin, type History, recommend } from './history.ts';

export interface Explanation {
  readonly reason: string;
  readonly message: string;
}

export interface Bounds {
  readonly min: number;
  readonly max: number;
}

export interface Limited {
  readonly replicas: number;
  /** The explanation for the AbleToScale condition, which says whether stabilization overrode the proposal. */
  readonly able: Explanation;
  readonly limited: Explanation & { readonly status: 'True' | 'False' };
  readonly history: History;
}

export interface LimitInput {
  readonly current: number;
  /** The replicas that the metrics propose. */
  readonly wanted: number;
  readonly bounds: Bounds;
  readonly history: History;
  /** --horizontal-pod-autoscaler-downscale-stabilization. */
  readonly downscaleStabilizationMs: number;
  readonly nowMs: number;
}

const readyForNewScale: Explanation = { reason: 'ReadyForNewScale', message: 'recommended size matches current size' };
const upStabilized: Explanation = {
  reason: 'ScaleUpStabilized',
  message: 'recent recommendations were lower than current one, applying the lowest recent recommendation',
};
const downStabilized: Explanation = {
  reason: 'ScaleDownStabilized',
  message: 'recent recommendations were higher than current one, applying the highest recent recommendation',
};
const withinRange: Explanation = {
  reason: 'DesiredWithinRange',
  message: 'the desired count is within the acceptable range',
};
const tooMany: Explanation = {
  reason: 'TooManyReplicas',
  message: 'the desired replica count is more than the maximum replica count',
};
const tooFew: Explanation = {
  reason: 'TooFewReplicas',
  message: 'the desired replica count is less than the minimum replica count',
};
const upLimit: Explanation = {
  reason: 'ScaleUpLimit',
  message: 'the desired replica count is increasing faster than the maximum scale rate',
};
const downLimit: Explanation = {
  reason: 'ScaleDownLimit',
  message: 'the desired replica count is decreasing faster than the maximum scale rate',
};

interface Bounded {
  readonly replicas: number;
  readonly explanation: Explanation;
}

function result(
  input: LimitInput,
  stable: number,
  stabilized: Explanation,
  bounded: Bounded,
  history: History,
): Limited {
  return {
    replicas: bounded.replicas,
    able: stable === input.wanted ? readyForNewScale : stabilized,
    limited: { status: bounded.replicas === stable ? 'False' : 'True', ...bounded.explanation },
    history,
  };
}

/**
 * Without spec.behavior: scale up to at most twice the replicas (or 4), and down to the highest recent recommendation.
 */
export function limitByDefault(input: LimitInput): Limited {
  const { current, wanted, bounds, downscaleStabilizationMs, nowMs } = input;
  const history = recommend(input.history, wanted, downscaleStabilizationMs, nowMs);
  const stable = Math.max(...history.recommendations.map(({ replicas }) => replicas));
  const rateLimit = Math.max(2 * current, 4);
  const [upper, explanation] = bounds.max > rateLimit ? [rateLimit, upLimit] : [bounds.max, tooMany];
  const bounded: Bounded =
    stable < bounds.min
      ? { replicas: bounds.min, explanation: tooFew }
      : stable > upper
        ? { replicas: upper, explanation }
        : { replicas: stable, explanation: withinRange };
  return result(input, stable, downStabilized, bounded, history);
}

const SECOND_MS = 1_000;

export function limitByBehavior(input: LimitInput, behavior: HorizontalPodAutoscalerBehavior): Limited {
  const { current, wanted, downscaleStabilizationMs, nowMs } = input;
  const { scaleUp = {}, scaleDown = {} } = behavior;
  const upMs = (scaleUp.stabilizationWindowSeconds ?? 0) * SECOND_MS;
  const downSeconds = scaleDown.stabilizationWindowSeconds;
  const downMs = downSeconds === undefined ? downscaleStabilizationMs : downSeconds * SECOND_MS;
  const since = (windowMs: number) =>
    input.history.recommendations.filter(({ atMs }) => atMs > nowMs - windowMs).map(({ replicas }) => replicas);
  const lowest = Math.min(wanted, ...since(upMs));
  const highest = Math.max(wanted, ...since(downMs));
  const stable = Math.min(Math.max(current, lowest), highest);
  const history = recommend(input.history, wanted, Math.max(upMs, downMs), nowMs);
  const stabilized = wanted >= current ? upStabilized : downStabilized;
  return result(input, stable, stabilized, bound(input, stable, scaleUp, scaleDown), history);
}

function bound(
  { current, bounds, history, nowMs }: LimitInput,
  stable: number,
  up: HPAScalingRules,
  down: HPAScalingRules,
): Bounded {
  if (stable > current) {
    const rateLimit = Math.max(current, scaleUpLimit(current, history, up, nowMs));
    const [upper, explanation] = bounds.max > rateLimit ? [rateLimit, upLimit] : [bounds.max, tooMany];
    if (stable > upper) {
      return { replicas: upper, explanation };
    }
  } else if (stable < current) {
    const rateLimit = Math.min(current, scaleDownLimit(current, history, down, nowMs));
    const [lower, explanation] = bounds.min < rateLimit ? [rateLimit, downLimit] : [bounds.min, tooFew];
    if (stable < lower) {
      return { replicas: lower, explanation };
    }
  }
  return { replicas: stable, explanation: withinRange };
}

/** The replicas at the start of a policy's period. */
function replicasAtPeriodStart(periodSeconds: number, current: number, { ups, downs }: History, nowMs: number): number {
  const periodMs = periodSeconds * SECOND_MS;
  return current - changeWithin(ups, periodMs, nowMs) + changeWithin(downs, periodMs, nowMs);
}

function scaleUpLimit(current: number, history: History, rules: HPAScalingRules, nowMs: number): number {
  if (rules.selectPolicy === 'Disabled') {
    return current;
  }
  const proposed = (rules.policies ?? []).map(({ type, value, periodSeconds }) => {
    const before = replicasAtPeriodStart(periodSeconds, current, history, nowMs);
    // Round up, or a small workload could never grow.
    return type === 'Pods' ? before + value : Math.ceil(before * (1 + value / 100));
  });
  return rules.selectPolicy === 'Min' ? Math.min(...proposed) : Math.max(...proposed);
}

function scaleDownLimit(current: number, history: History, rules: HPAScalingRules, nowMs: number): number {
  if (rules.selectPolicy === 'Disabled') {
    return current;
  }
  const proposed = (rules.policies ?? []).map(({ type, value, periodSeconds }) => {
    const before = replicasAtPeriodStart(periodSeconds, current, history, nowMs);
    return type === 'Pods' ? before - value : Math.trunc(before * (1 - value / 100));
  });
  return rules.selectPolicy === 'Min' ? Math.max(...proposed) : Math.min(...proposed);
}

/** The longest periodSeconds of the policies, in milliseconds. */
export function longestPeriodMs(rules: HPAScalingRules | undefined): number {
  return Math.max(0, ...(rules?.policies ?? []).map(({ periodSeconds }) => periodSeconds)) * SECOND_MS;
}
