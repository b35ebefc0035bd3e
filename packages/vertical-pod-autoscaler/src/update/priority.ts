// Upstream: vertical-pod-autoscaler/pkg/updater/priority/update_priority_calculator.go.
import type { Stored } from '@wherry/api';
import { isPodTerminal, milliValue, type Pod } from '@wherry/api';
import { OBSERVED } from '../admission/pod-patches.ts';
import type { EvictionRequirement, VerticalPodAutoscaler } from '../api/types.ts';
import { type CappedRecommendation, capRecommendations } from '../recommendation/capping.ts';
import type { Ranges } from '../recommendation/limits.ts';
import { policyOf } from '../recommendation/policy.ts';

export interface PrioritySettings {
  /** Pods whose requests differ from the target by a smaller fraction are not updated. */
  readonly updateThreshold: number;
  /** Pods older than this are updated even if their requests are within the recommended bounds. */
  readonly lifetimeMs: number;
  /** A pod that was OOM-killed within this time of its start is updated regardless of the bounds. */
  readonly oomMs: number;
}

/** How urgent a pod's update is. */
export interface Priority {
  readonly pod: Stored<Pod>;
  /** The target of some container exceeds its request. */
  readonly grows: boolean;
  /** Sum of the relative changes of all resources. */
  readonly difference: number;
}

interface ContainerRequests {
  readonly requests: Readonly<Record<string, string>>;
  readonly capped: CappedRecommendation;
}

/** The pods that need an update: first those that scale up, then by the size of the change. */
export function prioritize(
  autoscaler: Stored<VerticalPodAutoscaler>,
  pods: readonly Stored<Pod>[],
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
  autoscaler: Stored<VerticalPodAutoscaler>,
  pod: Stored<Pod>,
  ranges: Ranges,
  settings: PrioritySettings,
  nowMs: number,
): Priority | undefined {
  const observed = pod.metadata.annotations?.[OBSERVED]?.split(', ');
  const containers = (pod.spec?.containers ?? []).filter(({ name }) => observed?.includes(name) ?? true);
  const cappedByName = capRecommendations(autoscaler, pod, ranges);
  const requested = containers.flatMap(({ name, resources }): ContainerRequests[] => {
    const capped = cappedByName.get(name);
    return capped === undefined ? [] : [{ requests: resources?.requests ?? {}, capped }];
  });
  const difference = differenceOf(requested);
  const names = containers.map(({ name }) => name).filter((name) => policyOf(autoscaler, name)?.mode !== 'Off');
  const isUrgent = requested.some(isOutside) || (difference > 0 && hadQuickOom(pod, names, settings.oomMs));
  const startMs = Date.parse(pod.status?.startTime ?? '');
  const isDue = nowMs - startMs >= settings.lifetimeMs && difference >= settings.updateThreshold;
  if (!isUrgent && !isDue) {
    return undefined;
  }
  if (!meetsRequirements(autoscaler.spec?.updatePolicy?.evictionRequirements ?? [], requested)) {
    return undefined;
  }
  return { pod, difference, grows: requested.some(scalesUp) };
}

/** Whether a request is outside the recommended bounds. A missing request always is. */
function isOutside({ requests, capped: { target, lowerBound, upperBound } }: ContainerRequests): boolean {
  return Object.keys(target).some((resource) => {
    const request = requests[resource];
    if (request === undefined) {
      return true;
    }
    const lower = lowerBound[resource];
    const upper = upperBound[resource];
    return (
      (lower !== undefined && milliValue(request) < milliValue(lower)) ||
      (upper !== undefined && milliValue(request) > milliValue(upper))
    );
  });
}

function scalesUp({ requests, capped }: ContainerRequests): boolean {
  return Object.entries(capped.target).some(
    ([resource, amount]) => milliValue(amount) > milliValue(requests[resource] ?? 0),
  );
}

function differenceOf(requested: readonly ContainerRequests[]): number {
  const resources = new Set(requested.flatMap(({ capped }) => Object.keys(capped.target)));
  return [...resources].reduce((sum, resource) => {
    const total = (amountOf: (entry: ContainerRequests) => string | number | undefined) =>
      requested.reduce((all, entry) => all + milliValue(amountOf(entry) ?? 0), 0);
    const now = Math.max(
      total(({ requests, capped }) => (resource in capped.target ? requests[resource] : 0)),
      1,
    );
    return sum + Math.abs(now - total(({ capped }) => capped.target[resource])) / now;
  }, 0);
}

function hadQuickOom({ status }: Stored<Pod>, names: readonly string[], withinMs: number): boolean {
  return (status?.containerStatuses ?? []).some(({ name, lastState }) => {
    const { reason, startedAt = '', finishedAt = '' } = lastState?.terminated ?? {};
    return names.includes(name) && reason === 'OOMKilled' && Date.parse(finishedAt) - Date.parse(startedAt) < withinMs;
  });
}

/** Whether some container meets all eviction requirements. One without a CPU or memory request always does. */
function meetsRequirements(
  requirements: readonly EvictionRequirement[],
  requested: readonly ContainerRequests[],
): boolean {
  return requested.some(({ requests, capped }) => {
    if (requests['cpu'] === undefined || requests['memory'] === undefined) {
      return true;
    }
    return requirements.every(({ resources, changeRequirement }) =>
      resources.some((resource) => {
        const change = milliValue(capped.target[resource] ?? 0) - milliValue(requests[resource] ?? 0);
        return changeRequirement === 'TargetHigherThanRequests' ? change > 0 : change < 0;
      }),
    );
  });
}
