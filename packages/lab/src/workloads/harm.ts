// What a period did to each workload, by the changes of its pods.
import { controllerOf, type Pod } from '@wherry/api';
import { withoutUndefined } from '@wherry/formats';
import { between, extremeOf, type Point, type Series, valueAt } from '../counts/series.ts';
import type { ObjectChange } from '../steps/object-query.ts';
import { type Obstacle, unschedulableReason } from '../steps/obstacles.ts';
import { workloadOf } from '../steps/workload-of.ts';
import { someOf } from './assumptions.ts';
import { countsAsReady } from './pod-templates.ts';
import { type Scene, type Setback, setbacksOf, toleratedSeconds } from './setback.ts';

export interface WorkloadResult {
  /** Such as `Deployment default/web`. */
  readonly workload: string;
  readonly wanted: number;
  /** `before`, `fewest` and `after` count the ready pods at the period's start, at their minimum, and at its end. */
  readonly before: number;
  readonly fewest: number;
  readonly after: number;
  /** The longest stretch without a ready pod. */
  readonly withoutAnyMs: number;
  /** Why the workload lost all its pods, or a pod could not come back. */
  readonly causes: readonly string[];
  /** Why the workload lacks pods at the end, or what it did to a drain. */
  readonly setback?: Setback;
  /**
   * How long the workload's dead node went unnoticed: until the taint that evicted the first of the workload's pods.
   */
  readonly unnoticedMs?: number;
  /** Set if the loss of other nodes would have taken more of its pods. */
  readonly isSpared?: true;
}

export interface Period {
  readonly fromMs: number;
  readonly toMs: number;
}

export interface PodRecord {
  /** The changes of all pods, in order. */
  readonly changes: readonly ObjectChange[];
  readonly outages: readonly (Period & { readonly nodes?: readonly string[] })[];
}

/** A drain that gave up. */
export interface StalledDrain extends Period {
  readonly node: string;
}

/** One version of a pod, for as long as it was the latest. */
interface PodState extends Period {
  readonly pod: Pod;
}

/** A scheduler often needs a second attempt. */
const PENDING_MS_MIN = 10_000;
/** A drain tries again within this time after a pod has become ready. */
const RETRY_MS_MAX = 10_000;

/** @param obstacles those of the steps that gave up, and what the manifests show */
export function harmIn(
  period: Period,
  wanted: ReadonlyMap<string, number>,
  record: PodRecord,
  obstacles: readonly Obstacle[],
  stalled?: StalledDrain,
): readonly WorkloadResult[] {
  const states = statesByWorkload(record.changes);
  const outages = record.outages.filter(({ fromMs, toMs }) => toMs > period.fromMs && fromMs < period.toMs);
  const lost = outages.flatMap(({ nodes = [] }) => nodes);
  // The API may still call a dead pod ready when its node returns in the period's last moment.
  const lasting = record.outages.map((each) => (each.toMs === period.toMs ? { ...each, toMs: each.toMs + 1 } : each));
  const scene = {
    pods: podsAt([...states.values()].flat(), period.toMs),
    lost: new Set(outages.flatMap(({ nodes = [], toMs }) => (toMs >= period.toMs ? nodes : []))),
  };
  return [...wanted].map(([workload, count]) => {
    const own = states.get(workload) ?? [];
    const whole = readySeries(own, lasting);
    const series = between(whole, period.fromMs, period.toMs);
    // A fault takes its pods in the period's first moment.
    const before = valueAt(whole, period.fromMs - 1) ?? 0;
    const figures = {
      workload,
      wanted: count,
      before,
      fewest: Math.min(before, extremeOf(series, 'least') ?? 0),
      after: valueAt(whole, period.toMs) ?? 0,
      withoutAnyMs: Math.round(longestWithoutMs(whole, period)),
    };
    const told = obstacles.filter((each) => each.workload === workload).map(({ why }) => why);
    const waits = told.length > 0 ? told : longWaits(own, period);
    const causes = [...new Set([...causesOfLoss(figures, own, period, lost), ...waits])];
    const lacking = figures.after < count ? setbackAtEnd(workload, podsAt(own, period.toMs), scene) : undefined;
    const setback = (stalled && setbackOfDrain(own, stalled)) ?? lacking;
    return { ...figures, causes, ...withoutUndefined({ setback, unnoticedMs: unnoticedMs(own, period, lost) }) };
  });
}

/** When the last of these workloads gained its last ready pod. The end of a fault that still lasts is only planned. */
export function recoveredMs(workloads: Iterable<string>, record: PodRecord, nowMs: number): number | undefined {
  const states = statesByWorkload(record.changes);
  const rises = [...workloads].flatMap((workload) => {
    const series = readySeries(states.get(workload) ?? [], record.outages).filter(([atMs]) => atMs <= nowMs);
    return series.findLast(([, value], index) => (value ?? 0) > (series[index - 1]?.[1] ?? 0))?.[0] ?? [];
  });
  return rises.sort((a, b) => a - b).at(-1);
}

function podsAt(states: readonly PodState[], atMs: number): readonly Pod[] {
  return states.filter(({ fromMs, toMs }) => fromMs <= atMs && toMs > atMs).map(({ pod }) => pod);
}

function longestWithoutMs(series: Series, { fromMs, toMs }: Period): number {
  let longestMs = 0;
  let sinceMs: number | undefined;
  for (const [index, [atMs, value]] of series.entries()) {
    sinceMs = value === 0 ? (sinceMs ?? Math.max(atMs, fromMs)) : undefined;
    if (sinceMs !== undefined) {
      longestMs = Math.max(longestMs, Math.min(series[index + 1]?.[0] ?? toMs, toMs) - sinceMs);
    }
  }
  return longestMs;
}

function setbackAtEnd(workload: string, own: readonly Pod[], scene: Scene): Setback | undefined {
  const [first] = setbacksOf(own, scene);
  // A DaemonSet needs no pod on a dead node.
  if (first !== undefined || (workload.startsWith('DaemonSet ') && own.length > 0)) {
    return first;
  }
  return { kind: workload.startsWith('Pod ') ? 'no-controller' : 'not-created' };
}

function setbackOfDrain(states: readonly PodState[], drain: StalledDrain): Setback | undefined {
  const { node, toMs: atMs } = drain;
  // A pod that tolerates the cordon may come to the node later, and the drain leaves it alone.
  const found = podsAt(states, drain.fromMs).filter(({ spec }) => spec?.nodeName === node);
  const left = podsAt(states, atMs).filter((pod) => found.some(({ metadata }) => metadata?.uid === pod.metadata?.uid));
  if (left.every(({ metadata }) => controllerOf(metadata)?.kind === 'DaemonSet')) {
    return undefined;
  }
  const isMoving = states.some(
    ({ pod, fromMs, toMs }) =>
      fromMs <= atMs && toMs > atMs - RETRY_MS_MAX && pod.spec?.nodeName && !countsAsReady(pod),
  );
  return { kind: isMoving ? 'slows-drain' : 'blocks-drain' };
}

function unnoticedMs(states: readonly PodState[], period: Period, lost: readonly string[]): number | undefined {
  const latest = new Map(states.map((state) => [state.pod.metadata?.uid, state]));
  const evictions = states.flatMap((state) => {
    const { pod, fromMs, toMs } = state;
    // A pod without a grace period is removed at once.
    const removedMs = latest.get(pod.metadata?.uid) === state ? toMs : Infinity;
    const atMs = pod.metadata?.deletionTimestamp === undefined ? removedMs : fromMs;
    const isEvicted = lost.includes(pod.spec?.nodeName ?? '') && atMs > period.fromMs && atMs <= period.toMs;
    return isEvicted ? atMs - 1_000 * (toleratedSeconds(pod) ?? 0) - period.fromMs : [];
  });
  return evictions.length === 0 ? undefined : Math.round(Math.min(...evictions));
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
export function readySeries(states: readonly PodState[], outages: PodRecord['outages']): Series {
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
