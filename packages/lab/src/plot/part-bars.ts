// The layout of bars that show how the parts of a time change along a study's values.
import { describeValues } from '../experiments/parameters.ts';
import { partsByWords } from '../explain/part-lines.ts';
import type { TimePart } from '../run/result.ts';
import { groupsOf } from '../study/statistics.ts';
import type { Study } from '../study/study.ts';

/** This many reasons have colours of their own. The others are added up. */
const REASONS_MAX = 7;
const BARS_MAX = 40;

export interface PartBars {
  /** The reasons are in chronological order. */
  readonly reasons: readonly Omit<TimePart, 'ms'>[];
  /** Each bar has the mean of every reason over its runs, and the sum of these means. */
  readonly bars: readonly { readonly label: string; readonly partsMs: readonly number[]; readonly totalMs: number }[];
}

/** @returns undefined if no run has parts of this measurement, or there are too many combinations to draw */
export function partBarsOf({ runs, varied }: Study, index: number): PartBars | undefined {
  const groups = groupsOf(runs, varied).flatMap(({ values, runs: own }) => {
    const timed = own.map(({ parts }) => parts?.[index] ?? null).filter((parts) => parts !== null);
    const means = partsByWords(timed.flat()).map((part) => ({ ...part, ms: part.ms / timed.length }));
    return timed.length === 0 ? [] : { label: describeValues(values), means };
  });
  const all = partsByWords(groups.flatMap(({ means }) => means));
  if (all.length === 0 || groups.length > BARS_MAX) {
    return undefined;
  }

  const largest = all.toSorted((a, b) => b.ms - a.ms).slice(0, REASONS_MAX);
  const shown = all.filter((part) => largest.includes(part)).map(({ ms: _, ...name }) => name);
  const reasons = all.length > shown.length ? [...shown, { reason: 'other waits' }] : shown;
  const bars = groups.map(({ label, means }) => {
    const partsMs = reasons.map(() => 0);
    for (const { reason, setting, ms } of means) {
      const found = shown.findIndex((name) => name.reason === reason && name.setting === setting);
      const position = found === -1 ? shown.length : found;
      partsMs[position] = (partsMs[position] ?? 0) + ms;
    }
    return { label, partsMs, totalMs: partsMs.reduce((sum, ms) => sum + ms, 0) };
  });
  return { reasons, bars };
}
