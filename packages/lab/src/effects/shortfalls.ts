// When a workload had fewer ready pods than it wanted.
import { type ApiObject, type DaemonSet, type Deployment, isPodTerminal, type Pod } from '@wherry/api';
import type { Series } from '../counts/series.ts';
import type { Outage } from '../run/result.ts';
import { type Period, roughly } from '../story/statement.ts';
import { readySeries } from '../workloads/harm.ts';
import { type Finding, joinedWithin, keyOf, lasting, overlapMs, spanOf, totalMs, withoutDefault } from './finding.ts';
import type { Workload } from './own-objects.ts';
import { whyNotReady } from './pods.ts';

/** A workload that gets its new pods sooner has had an ordinary start. */
const START_MS_MAX = 10_000;
const TOLD_MS_MIN = 1_000;

/** A time in which both numbers stayed the same. */
interface Level extends Period {
  readonly ready: number;
  readonly wanted: number;
  /** This level began because the workload wanted more pods. */
  readonly isStart: boolean;
}

/** @param brokenMs when the first fault began; a start that was over by then is no effect of anything */
export function shortfallOf(
  workload: Workload,
  outages: readonly Outage[],
  main: Period,
  brokenMs: number,
): Finding | undefined {
  const states = workload.pods.flat().map(({ object, ...period }) => ({ ...period, pod: object }));
  const shortLevels = (known: readonly Outage[]) =>
    levelsOf(readySeries(states, known), wantedSeries(workload)).filter(({ ready, wanted }) => ready < wanted);
  const short = shortLevels(outages);
  const periods = joinedWithin(short, main).filter(
    ({ isStart, fromMs, toMs }) => !isStart || (toMs - fromMs >= START_MS_MAX && toMs > brokenMs),
  );
  const [first] = periods;
  if (first === undefined) {
    return undefined;
  }
  const levels = short.filter((level) => periods.some((period) => overlapMs(level, period) > 0));
  const withoutAny = joinedWithin(
    levels.filter(({ ready }) => ready === 0),
    main,
  );
  const why = whyNotReady(workload, periods);
  const byStatus = shortLevels([]);
  const shownMs = totalMs(periods.flatMap((period) => joinedWithin(byStatus, period)));
  const isHidden = totalMs(periods) - shownMs >= TOLD_MS_MIN;
  const what = describe(workload, isHidden ? 'reachable' : 'ready', levels, periods, withoutAny, main);
  const text = `${withoutDefault(workload.label)} ${what}${why && `: ${why}`}.${isHidden ? ` ${statusNote(shownMs)}` : ''}`;
  const lost = workload.pods.flat().find(({ fromMs }) => fromMs === first.fromMs);
  return {
    kind: withoutAny.length > 0 ? 'no-pod' : 'fewer-pods',
    text,
    ...spanOf(periods),
    object: first.isStart || lost === undefined ? workload.key : keyOf('pods', lost.object),
  };
}

/** @param shownMs for how long the pods' own conditions showed the shortfall */
function statusNote(shownMs: number): string {
  const shown = shownMs === 0 ? 'never showed that' : `showed that for only ${roughly(shownMs)}`;
  return `Its status ${shown}, because a pod counts as ready until its node is NotReady.`;
}

/** @param state `reachable` if ready pods on a lost node were left out */
function describe(
  { kind }: Workload,
  state: 'ready' | 'reachable',
  levels: readonly Level[],
  periods: readonly Period[],
  withoutAny: readonly Period[],
  main: Period,
): string {
  if (kind === 'Pod') {
    return `was not ${state} ${lasting(periods, main)}`;
  }
  const [worst] = levels.toSorted((a, b) => a.ready - b.ready || b.wanted - a.wanted);
  const restMs = totalMs(periods) - totalMs(withoutAny);
  if (withoutAny.length === 0) {
    return `was short of ${state} pods ${lasting(periods, main)}, with at worst ${worst?.ready} of ${worst?.wanted}`;
  }
  const rest = restMs < TOLD_MS_MIN ? '' : `, and too few for another ${roughly(restMs)}`;
  return `had no ${state} pod ${lasting(withoutAny, main)}${rest}`;
}

function wantedSeries({ kind, versions }: Workload): Series {
  const points = versions.flatMap(({ object, fromMs, toMs }) => [
    [fromMs, wantedBy(kind, object)] as const,
    [toMs, 0] as const,
  ]);
  return points.filter(([atMs]) => atMs !== Infinity);
}

function wantedBy(kind: string, object: ApiObject): number {
  if (kind === 'Job' || object.metadata?.deletionTimestamp !== undefined) {
    return 0;
  }
  if (kind === 'Pod') {
    return isPodTerminal(object as Pod) ? 0 : 1;
  }
  return kind === 'DaemonSet'
    ? ((object as DaemonSet).status?.desiredNumberScheduled ?? 0)
    : ((object as Deployment).spec?.replicas ?? 1);
}

function levelsOf(readySeries: Series, wantedSeries: Series): readonly Level[] {
  const readyAt = new Map(readySeries);
  const wantedAt = new Map(wantedSeries);
  const timesMs = [...new Set([...readyAt.keys(), ...wantedAt.keys()])].sort((a, b) => a - b);
  const levels: Level[] = [];
  for (const [index, fromMs] of timesMs.entries()) {
    const { ready: readyBefore = 0, wanted: wantedBefore = 0 } = levels.at(-1) ?? {};
    const ready = readyAt.get(fromMs) ?? readyBefore;
    const wanted = wantedAt.get(fromMs) ?? wantedBefore;
    levels.push({ fromMs, toMs: timesMs[index + 1] ?? Infinity, ready, wanted, isStart: wanted > wantedBefore });
  }
  return levels;
}
