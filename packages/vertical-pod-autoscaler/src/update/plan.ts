// Upstream: vertical-pod-autoscaler/pkg/updater/restriction/pods_restriction_factory.go.
import type { Stored } from '@wherry/api';
import { controllerOf, getCondition, type Pod } from '@wherry/api';
import type { VerticalPodAutoscaler } from '../api/types.ts';
import type { Ranges } from '../recommendation/limits.ts';
import { updateModeOf } from '../recommendation/policy.ts';
import { type PrioritySettings, prioritize } from './priority.ts';

export interface UpdateSettings extends PrioritySettings {
  /** Workloads with fewer live pods are not updated, unless updatePolicy.minReplicas overrides this. */
  readonly minReplicas: number;
  /** The fraction of a workload's pods that may be disrupted. One pod always may, if all are running. */
  readonly evictionTolerance: number;
}

export interface UpdateInput {
  readonly autoscaler: Stored<VerticalPodAutoscaler>;
  /** The live pods that the autoscaler controls. */
  readonly pods: readonly Stored<Pod>[];
  /** A controller's desired replicas, by uid; undefined for Jobs, whose live pods are counted instead. */
  readonly replicasOf: (uid: string) => number | undefined;
  readonly ranges: Ranges;
  readonly settings: UpdateSettings;
  readonly nowMs: number;
}

export interface Update {
  readonly verb: 'evict' | 'resize';
  readonly pod: Stored<Pod>;
  readonly why: string;
}

/** How long a resize may stay deferred, or in progress, before the pod is evicted instead. */
const DEFERRED_MS_MAX = 5 * 60_000;
const IN_PROGRESS_MS_MAX = 60 * 60_000;

/** The pods to resize or evict now, most urgent first, within each workload's eviction tolerance. */
export function planUpdates(input: UpdateInput): readonly Update[] {
  const { autoscaler, pods, ranges, settings, nowMs } = input;
  const mode = updateModeOf(autoscaler);
  if (mode === 'Off' || mode === 'Initial' || autoscaler.status?.recommendation === undefined) {
    return [];
  }
  const workloads = workloadsOf(input);
  const updates: Update[] = [];
  for (const { pod, difference } of prioritize(autoscaler, pods, ranges, settings, nowMs)) {
    const workload = workloads.get(controllerOf(pod.metadata)?.uid ?? '');
    if (workload === undefined) {
      continue;
    }
    const why = `its requests differ by ${Math.round(difference * 100)} % from the recommendation`;
    if (pod.status?.phase === 'Pending') {
      // A pending pod serves no traffic, so evicting it is not a disruption.
      if (mode !== 'InPlaceOrRecreate') {
        updates.push({ verb: 'evict', pod, why });
      }
      continue;
    }
    const resize = resizeState(pod, nowMs);
    if (resize === 'in-progress' || !mayDisrupt(workload)) {
      continue;
    }
    workload.disrupted++;
    const verb = mode === 'InPlaceOrRecreate' && resize === 'none' ? 'resize' : 'evict';
    updates.push({ verb, pod, why: resize === 'failed' ? 'the in-place resize failed' : why });
  }
  return updates;
}

/** The pods of one controller, a ReplicaSet for example. */
interface Workload {
  readonly wanted: number;
  readonly running: number;
  readonly tolerated: number;
  disrupted: number;
}

function workloadsOf({ autoscaler, pods, replicasOf, settings }: UpdateInput): ReadonlyMap<string, Workload> {
  const required = autoscaler.spec?.updatePolicy?.minReplicas ?? settings.minReplicas;
  const byController = Map.groupBy(pods, ({ metadata }) => controllerOf(metadata)?.uid ?? '');
  const workloads = new Map<string, Workload>();
  for (const [uid, live] of byController) {
    const wanted = replicasOf(uid) ?? live.length;
    if (uid === '' || live.length < required || wanted === 0) {
      continue;
    }
    const running = live.filter(({ status }) => status?.phase !== 'Pending').length;
    workloads.set(uid, { wanted, running, tolerated: Math.floor(wanted * settings.evictionTolerance), disrupted: 0 });
  }
  return workloads;
}

function mayDisrupt({ wanted, running, tolerated, disrupted }: Workload): boolean {
  return running - disrupted > wanted - tolerated || (tolerated === 0 && running === wanted && disrupted === 0);
}

function resizeState({ status }: Stored<Pod>, nowMs: number): 'none' | 'in-progress' | 'failed' {
  const pending = getCondition(status?.conditions, 'PodResizePending');
  const working = getCondition(status?.conditions, 'PodResizeInProgress');
  const condition = pending ?? working;
  if (condition?.status !== 'True') {
    return 'none';
  }
  const lastedMs = nowMs - Date.parse(condition.lastTransitionTime ?? '');
  if (pending !== undefined) {
    return pending.reason !== 'Deferred' || lastedMs > DEFERRED_MS_MAX ? 'failed' : 'in-progress';
  }
  return condition.reason === 'Error' || lastedMs > IN_PROGRESS_MS_MAX ? 'failed' : 'in-progress';
}
