// What a period did to each workload, by the changes of its pods.
import type { Pod } from '@wherry/api';
import { between, extremeOf, type Point, type Series, timeAtOrBelowMs, valueAt } from '../counts/series.ts';
import type { ObjectChange } from '../steps/object-query.ts';
import { type Obstacle, unschedulableReason } from '../steps/obstacles.ts';
import { workloadOf } from '../steps/workload-of.ts';
import { someOf } from './assumptions.ts';
import { countsAsReady } from './pod-templates.ts';

export interface WorkloadResult {
  /** Such as `Deployment default/web`. */
  readonly workload: string;
  readonly wanted: number;
  /** Its ready pods: at the start of the period, at their fewest, and at its end. */
  readonly before: number;
  readonly fewest: number;
  readonly after: number;
  readonly withoutAnyMs: number;
  /** Why it lost all its pods, or a pod could not come back. */
  readonly causes: readonly string[];
}

interface Period {
  readonly fromMs: number;
  readonly toMs: number;
}

export interface PodRecord {
  /** Of all pods, in order. */
  readonly changes: readonly ObjectChange[];
  readonly outages: readonly (Period & { readonly nodes?: readonly string[] })[];
}

/** One version of a pod, for as long as it was the latest. */
interface PodState extends Period {
  readonly pod: Pod;
}

/** A scheduler often needs a second attempt. */
const PENDING_MS_MIN = 10_000;

/** @param obstacles those of the steps that gave up, and what the manifests show */
export function harmIn(
  period: Period,
  wanted: ReadonlyMap<string, number>,
  record: PodRecord,
  obstacles: readonly Obstacle[],
): readonly WorkloadResult[] {
  const states = statesByWorkload(record.changes);
  const outages = record.outages.filter(({ fromMs, toMs }) => toMs > period.fromMs && fromMs < period.toMs);
  const lost = outages.flatMap(({ nodes = [] }) => nodes);
  return [...wanted].map(([workload, count]) => {
    const own = states.get(workload) ?? [];
    const whole = readySeries(own, record.outages);
    const series = between(whole, period.fromMs, period.toMs);
    // A fault takes its pods in the period's first moment.
    const before = valueAt(whole, period.fromMs - 1) ?? 0;
    const figures = {
      workload,
      wanted: count,
      before,
      fewest: Math.min(before, extremeOf(series, 'least') ?? 0),
      after: valueAt(whole, period.toMs) ?? 0,
      withoutAnyMs: Math.round(timeAtOrBelowMs(series, 0)),
    };
    const told = obstacles.filter((each) => each.workload === workload).map(({ why }) => why);
    const waits = told.length > 0 ? told : longWaits(own, period);
    return { ...figures, causes: [...new Set([...causesOfLoss(figures, own, period, lost), ...waits])] };
  });
}

/** When the last of these workloads gained its last ready pod. */
export function recoveredMs(workloads: Iterable<string>, { changes, outages }: PodRecord): number | undefined {
  const states = statesByWorkload(changes);
  const rises = [...workloads].flatMap((workload) => {
    const series = readySeries(states.get(workload) ?? [], outages);
    return series.findLast(([, value], index) => (value ?? 0) > (series[index - 1]?.[1] ?? 0))?.[0] ?? [];
  });
  return rises.sort((a, b) => a - b).at(-1);
}

function statesByWorkload(changes: readonly ObjectChange[]): ReadonlyMap<string, readonly PodState[]> {
  const byPod = Map.groupBy(changes, ({ before, after }) => (after ?? before)?.metadata?.uid);
  const states = [...byPod.values()].flatMap((own) =>
    own.flatMap(({ atMs, after }, index) =>
      after === undefined ? [] : { pod: after as Pod, fromMs: atMs, toMs: own[index + 1]?.atMs ?? Infinity },
    ),
  );
  return Map.groupBy(states, ({ pod }) => workloadOf('Pod', pod));
}

/** A pod on a node that a fault has taken serves nobody, although the API calls it ready until the node is missed. */
function readySeries(states: readonly PodState[], outages: PodRecord['outages']): Series {
  const differences = new Map<number, number>([[0, 0]]);
  const add = (atMs: number, difference: number) => differences.set(atMs, (differences.get(atMs) ?? 0) + difference);
  for (const state of states.filter(({ pod }) => countsAsReady(pod))) {
    let parts: readonly Period[] = [state];
    for (const outage of outages.filter(({ nodes }) => nodes?.includes(state.pod.spec?.nodeName ?? ''))) {
      parts = parts.flatMap(({ fromMs, toMs }) => [
        { fromMs, toMs: Math.min(toMs, outage.fromMs) },
        { fromMs: Math.max(fromMs, outage.toMs), toMs },
      ]);
    }
    for (const { fromMs, toMs } of parts.filter((part) => part.toMs > part.fromMs)) {
      add(fromMs, 1);
      add(toMs, -1);
    }
  }
  const points: Point[] = [];
  for (const [atMs, difference] of [...differences].sort(([a], [b]) => a - b)) {
    points.push([atMs, (points.at(-1)?.[1] ?? 0) + difference]);
  }
  return points.filter(([atMs]) => atMs !== Infinity);
}

function causesOfLoss(
  { workload, wanted, before, fewest }: Omit<WorkloadResult, 'causes'>,
  states: readonly PodState[],
  { fromMs }: Period,
  lost: readonly string[],
): readonly string[] {
  const ready = states.filter((each) => each.fromMs < fromMs && each.toMs >= fromMs && countsAsReady(each.pod));
  const nodes = [...new Set(ready.map(({ pod }) => pod.spec?.nodeName ?? ''))].sort();
  const isTogether = nodes.length === 1 || nodes.every((node) => lost.includes(node));
  if (before > 1 && isTogether) {
    return [`all its ${before} pods were on ${someOf(nodes)}`];
  }
  if (before === 0 || fewest > 0) {
    return [];
  }
  if (workload.startsWith('Pod ')) {
    return ['nothing replaces a pod without a controller'];
  }
  if (before === 1) {
    return [wanted === 1 ? 'it has only one replica' : 'only one of its pods was ready'];
  }
  return ['it lost its last ready pod before a replacement was ready'];
}

function longWaits(states: readonly PodState[], period: Period): readonly string[] {
  const overlapMs = ({ fromMs, toMs }: Period) => Math.min(toMs, period.toMs) - Math.max(fromMs, period.fromMs);
  const waits = states.filter((state) => overlapMs(state) >= PENDING_MS_MIN && unschedulableReason(state.pod));
  const [longest] = waits.sort((a, b) => overlapMs(b) - overlapMs(a));
  return longest === undefined ? [] : [`a pod was Pending: ${unschedulableReason(longest.pod)}`];
}
