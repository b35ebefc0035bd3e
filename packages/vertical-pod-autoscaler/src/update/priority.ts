import { isPodTerminal, milliValue, type Pod } from '@wherry/api';
import { OBSERVED } from '../admission/pod-patches.ts';
import type { EvictionRequirement, VerticalPodAutoscaler } from '../api/types.ts';
import { type Fitted, fit } from '../recommendation/capping.ts';
import type { Ranges } from '../recommendation/limits.ts';
import { policyOf } from '../recommendation/policy.ts';

export interface PrioritySettings {
  /** Pods that differ less, as a share of what they ask for, are left alone. */
  readonly updateThreshold: number;
  /** So old, a pod is also updated if its requests are within the recommended bounds. */
  readonly lifetimeMs: number;
  /** Who was killed for want of memory so soon after its start is updated, whatever the bounds say. */
  readonly oomMs: number;
}

/** How urgent a pod's update is. */
export interface Priority {
  readonly pod: Pod;
  /** Some container wants more than it asks for. */
  readonly grows: boolean;
  /** Sum of the relative changes of all resources. */
  readonly difference: number;
}

interface Asked {
  readonly requests: Readonly<Record<string, string>>;
  readonly fitted: Fitted;
}

/** Most urgent first: pods that want to grow, then those that change most. Others need no update. */
export function prioritize(
  autoscaler: VerticalPodAutoscaler,
  pods: readonly Pod[],
  ranges: Ranges,
  settings: PrioritySettings,
  nowMs: number,
): readonly Priority[] {
  return pods
    .filter((pod) => !isPodTerminal(pod))
    .map((pod) => priorityOf(autoscaler, pod, ranges, settings, nowMs))
    .filter((priority) => priority !== undefined)
    .sort((a, b) => Number(b.grows) - Number(a.grows) || b.difference - a.difference);
}

function priorityOf(
  autoscaler: VerticalPodAutoscaler,
  pod: Pod,
  ranges: Ranges,
  settings: PrioritySettings,
  nowMs: number,
): Priority | undefined {
  const observed = pod.metadata?.annotations?.[OBSERVED]?.split(', ');
  const containers = (pod.spec?.containers ?? []).filter(({ name }) => observed?.includes(name) ?? true);
  const fittedByName = fit(autoscaler, pod, ranges);
  const asked = containers.flatMap(({ name, resources }): Asked[] => {
    const fitted = fittedByName.get(name);
    return fitted === undefined ? [] : [{ requests: resources?.requests ?? {}, fitted }];
  });
  const difference = differenceOf(asked);
  const names = containers.map(({ name }) => name).filter((name) => policyOf(autoscaler, name)?.mode !== 'Off');
  const isUrgent = asked.some(isOutside) || (difference > 0 && hadQuickOom(pod, names, settings.oomMs));
  const startMs = Date.parse(pod.status?.startTime ?? '');
  const isDue = nowMs - startMs >= settings.lifetimeMs && difference >= settings.updateThreshold;
  if (!isUrgent && !isDue) return undefined;
  if (!admits(autoscaler.spec?.updatePolicy?.evictionRequirements ?? [], asked)) return undefined;
  return { pod, difference, grows: asked.some(wantsMore) };
}

/** A container that asks for nothing is always outside. */
function isOutside({ requests, fitted: { target, lowerBound, upperBound } }: Asked): boolean {
  return Object.keys(target).some((resource) => {
    const request = requests[resource];
    if (request === undefined) return true;
    const [lower, upper] = [lowerBound[resource], upperBound[resource]];
    return (
      (lower !== undefined && milliValue(request) < milliValue(lower)) ||
      (upper !== undefined && milliValue(request) > milliValue(upper))
    );
  });
}

function wantsMore({ requests, fitted }: Asked): boolean {
  return Object.entries(fitted.target).some(
    ([resource, amount]) => milliValue(amount) > milliValue(requests[resource] ?? 0),
  );
}

function differenceOf(asked: readonly Asked[]): number {
  const resources = new Set(asked.flatMap(({ fitted }) => Object.keys(fitted.target)));
  return [...resources].reduce((sum, resource) => {
    const total = (amountOf: (one: Asked) => string | number | undefined) =>
      asked.reduce((all, one) => all + milliValue(amountOf(one) ?? 0), 0);
    const now = Math.max(
      total(({ requests, fitted }) => (resource in fitted.target ? requests[resource] : 0)),
      1,
    );
    return sum + Math.abs(now - total(({ fitted }) => fitted.target[resource])) / now;
  }, 0);
}

function hadQuickOom({ status }: Pod, names: readonly string[], withinMs: number): boolean {
  return (status?.containerStatuses ?? []).some(({ name, lastState }) => {
    const { reason, startedAt = '', finishedAt = '' } = lastState?.terminated ?? {};
    return names.includes(name) && reason === 'OOMKilled' && Date.parse(finishedAt) - Date.parse(startedAt) < withinMs;
  });
}

/** Whether some container meets all requirements; one that asks for nothing does. */
function admits(requirements: readonly EvictionRequirement[], asked: readonly Asked[]): boolean {
  return asked.some(({ requests, fitted }) => {
    if (requests['cpu'] === undefined || requests['memory'] === undefined) return true;
    return requirements.every(({ resources, changeRequirement }) =>
      resources.some((resource) => {
        const change = milliValue(fitted.target[resource] ?? 0) - milliValue(requests[resource] ?? 0);
        return changeRequirement === 'TargetHigherThanRequests' ? change > 0 : change < 0;
      }),
    );
  });
}
