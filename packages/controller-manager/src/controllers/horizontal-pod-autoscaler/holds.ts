// Names what has kept an autoscaler from scaling at its previous sync, for the lab's explanation of a time.

import { getCondition } from '@wherry/api';
import type { Wait } from '@wherry/daemon';
import { parseApiTime } from '@wherry/formats';
import type { History } from './history.ts';
import type { PlanInput } from './plan.ts';
import { CPU_INITIALIZATION, POLICY_PERIOD, STABILIZATION } from './waits.ts';

const SECOND_MS = 1_000;

/** A wait that began at `fromMs`. */
type Hold = Wait & { readonly fromMs: number };

/**
 * The last wait to end between the previous sync and this one, which scales to `replicas`.
 * @returns undefined if nothing has ended, and so the metrics have changed
 */
export function endedHold(input: PlanInput, replicas: number): Wait | undefined {
  const { history, scale, nowMs } = input;
  const previousMs = history?.recommendations.at(-1)?.atMs;
  if (history === undefined || previousMs === undefined) {
    return undefined;
  }
  const isUp = replicas > (scale.spec?.replicas ?? 0);
  const holds = [
    ...windows(input, history, replicas, isUp),
    ...policies(input, history, isUp),
    ...(isUp ? startingPods(input) : []),
  ];
  return holds
    .map(({ fromMs, ...hold }) => ({ ...hold, leftMs: fromMs + hold.ms - nowMs }))
    .filter(({ leftMs }) => leftMs > previousMs - nowMs && leftMs <= 0)
    .sort((left, right) => right.leftMs - left.leftMs)[0];
}

/** The stabilization window of each recommendation that stood against `replicas`. */
function windows(
  { autoscaler, settings }: PlanInput,
  history: History,
  replicas: number,
  isUp: boolean,
): readonly Hold[] {
  const { scaleUp, scaleDown } = autoscaler.spec?.behavior ?? {};
  const seconds = isUp ? (scaleUp?.stabilizationWindowSeconds ?? 0) : scaleDown?.stabilizationWindowSeconds;
  const window =
    seconds === undefined
      ? { setting: '--horizontal-pod-autoscaler-downscale-stabilization', ms: settings.downscaleStabilizationMs }
      : { setting: 'stabilizationWindowSeconds', ms: seconds * SECOND_MS };
  return history.recommendations
    .filter((earlier) => (isUp ? earlier.replicas < replicas : earlier.replicas > replicas))
    .map(({ atMs }) => ({ ...STABILIZATION, ...window, fromMs: atMs }));
}

/** The period of each policy after each change in this direction, if a policy has limited the previous sync. */
function policies({ autoscaler }: PlanInput, history: History, isUp: boolean): readonly Hold[] {
  const limited = getCondition(autoscaler.status?.conditions, 'ScalingLimited');
  if (limited?.reason !== (isUp ? 'ScaleUpLimit' : 'ScaleDownLimit')) {
    return [];
  }
  const { scaleUp, scaleDown } = autoscaler.spec?.behavior ?? {};
  const rules = isUp ? scaleUp : scaleDown;
  const changes = isUp ? history.ups : history.downs;
  return (rules?.policies ?? []).flatMap(({ periodSeconds }) =>
    changes.map(({ atMs }) => ({ ...POLICY_PERIOD, ms: periodSeconds * SECOND_MS, fromMs: atMs })),
  );
}

/** For each pod in its CPU initialization period, the time from its start until it has been ready for a whole sample. */
function startingPods({ autoscaler, readings, pods, settings }: PlanInput): readonly Hold[] {
  const specs = autoscaler.spec?.metrics ?? [];
  const cpu = readings[specs.findIndex((spec) => (spec.resource ?? spec.containerResource)?.name === 'cpu')];
  if (cpu?.kind !== 'pods' || 'reason' in pods) {
    return [];
  }
  return pods.flatMap(({ metadata, status }) => {
    const ready = getCondition(status?.conditions, 'Ready');
    const fromMs = parseApiTime(status?.startTime);
    const readyMs = parseApiTime(ready?.lastTransitionTime);
    const sample = cpu.metrics.get(metadata.name);
    if (ready?.status !== 'True' || fromMs === undefined || readyMs === undefined || sample === undefined) {
      return [];
    }
    const countsFromMs = Math.min(readyMs + sample.windowMs, Math.max(readyMs, fromMs + settings.cpuInitializationMs));
    return [{ ...CPU_INITIALIZATION, fromMs, ms: countsFromMs - fromMs }];
  });
}
