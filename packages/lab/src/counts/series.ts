// A number that changes over time. Each value holds until the next point.

/** The value is null where it is not known. */
export type Point = readonly [atMs: number, value: number | null];
export type Series = readonly Point[];

/** A series as records keep it. */
export interface ValueCurve {
  /** What the values are: a resource, or a metric. */
  readonly of: string;
  /** The name of the step from which the seconds count. */
  readonly from: string;
  readonly points: readonly (readonly [seconds: number, value: number | null])[];
}

export const CURVE_POINTS_MAX = 1_000;

/** Before its first point, a series has that point's value. */
export function valueAt(series: Series, atMs: number): number | null {
  return (series.findLast(([pointMs]) => pointMs <= atMs) ?? series[0])?.[1] ?? null;
}

/** The part between two times, with a point at each of them. */
export function between(series: Series, fromMs: number, toMs: number): Series {
  const inside = series.filter(([atMs]) => atMs > fromMs && atMs < toMs);
  return [[fromMs, valueAt(series, fromMs)], ...inside, [toMs, valueAt(series, toMs)]];
}

/** @returns undefined if it has no value */
export function extremeOf(series: Series, which: 'least' | 'most'): number | undefined {
  const sorted = series.flatMap(([, value]) => value ?? []).sort((a, b) => a - b);
  return sorted.at(which === 'least' ? 0 : -1);
}

export function timeAtOrBelowMs(series: Series, level: number): number {
  let sumMs = 0;
  for (const [index, [atMs, value]] of series.entries()) {
    if (value !== null && value <= level) {
      sumMs += (series[index + 1]?.[0] ?? atMs) - atMs;
    }
  }
  return sumMs;
}

export function curveOf(of: string, from: string, series: Series): ValueCurve {
  const fromMs = series[0]?.[0] ?? 0;
  const changes = series.filter(([, value], index) => index === series.length - 1 || value !== series[index - 1]?.[1]);
  return { of, from, points: thinned(changes).map(([atMs, value]) => [Math.round(atMs - fromMs) / 1000, value]) };
}

/** Keeps the lowest, the highest and the last point of each group of neighbouring points, so that no peak is lost. */
function thinned(series: Series): Series {
  if (series.length <= CURVE_POINTS_MAX) {
    return series;
  }
  const size = Math.ceil(series.length / Math.floor((CURVE_POINTS_MAX - 1) / 3));
  const groups = [...Map.groupBy(series, (_, index) => Math.floor(index / size)).values()];
  return groups.flatMap((group) => {
    const byValue = group.filter(([, value]) => value !== null).sort((a, b) => (a[1] ?? 0) - (b[1] ?? 0));
    const kept = [series[0], byValue[0], byValue.at(-1), group.at(-1)];
    return group.filter((point) => kept.includes(point));
  });
}
