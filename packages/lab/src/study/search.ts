// Which values `--find` tries next, and what it may conclude from the runs so far.
import { amountsOf, formatAmount, roundDurationStep, roundStep } from './amount.ts';
import type { Range } from './settings.ts';
import { foundShare, groupsOf, type Share } from './statistics.ts';
import type { StudyRun } from './study.ts';

/** A search begins with this many values across its range. Its ends alone would hide answers that are not in order. */
const FIRST_VALUES = 5;
export const SEARCH_VALUES_MAX = 25;
/** The estimate of a search's time assumes that the search tries this many values. */
export const SEARCH_VALUES_USUAL = 12;
/** Two values are close enough when they differ by this share of the larger one, or by the next share of the range. */
const CLOSE_SHARE = 0.05;
const CLOSE_SHARE_OF_RANGE = 0.001;
const DURATION_STEP_SECONDS_MIN = 0.001;
/** One run can go either way by chance. */
export const SEARCH_SEEDS_MIN = 2;

/** How often the runs with one value showed what is sought. */
export interface Point extends Share {
  readonly text: string;
  readonly value: number;
}

/** Returns the points in ascending order. The parameter's values must be amounts. */
export function pointsOf(runs: readonly StudyRun[], parameter: string, isCpu = false): readonly Point[] {
  const groups = groupsOf(runs, [parameter]);
  const amounts = amountsOf(
    groups.map(({ values }) => values[parameter] ?? ''),
    isCpu,
  );
  const points = groups.map((group, index) => ({
    text: String(group.values[parameter]),
    value: amounts?.[index]?.value ?? Number.NaN,
    ...foundShare(group.runs),
  }));
  return points.sort((a, b) => a.value - b.value);
}

export type Frequency = 'never' | 'sometimes' | 'always';

export function frequencyOf({ count, of }: Share): Frequency {
  if (count === 0) {
    return 'never';
  }
  return count === of ? 'always' : 'sometimes';
}

const ranks: Readonly<Record<Frequency, number>> = { never: 0, sometimes: 1, always: 2 };
const rankOf = (point: Point): number => ranks[frequencyOf(point)];

/** The points that can tell, in three parts. If all have the same answer, they are all in `low`. */
export interface Finding {
  /** The points from the lowest value on, as long as the answer is `never`, or else `always`. There may be none. */
  readonly low: readonly Point[];
  readonly between: readonly Point[];
  /** The points up to the highest value that have the opposite answer. There may be none. */
  readonly high: readonly Point[];
  /** Whether higher values make it rarer. */
  readonly isFalling: boolean;
  /** The first two neighbours that go against that direction. */
  readonly disorder?: readonly [Point, Point];
  /** The points with too few results to tell. */
  readonly unknown: readonly Point[];
}

export function findingOf(all: readonly Point[]): Finding {
  const points = all.filter(({ of }) => of >= SEARCH_SEEDS_MIN);
  const unknown = all.filter((point) => !points.includes(point));
  const [first] = points;
  const last = points.at(-1);
  if (first === undefined || last === undefined) {
    return { low: [], between: [], high: [], isFalling: false, unknown };
  }

  const isFalling = frequencyOf(first) === 'always' || rankOf(first) > rankOf(last);
  const lowAnswer: Frequency = isFalling ? 'always' : 'never';
  const highAnswer: Frequency = isFalling ? 'never' : 'always';
  const firstOther = points.findIndex((point) => frequencyOf(point) !== lowAnswer);
  const lowEnd = firstOther === -1 ? points.length : firstOther;
  const highStart = points.findLastIndex((point) => frequencyOf(point) !== highAnswer) + 1;
  const direction = isFalling ? -1 : 1;
  const disorder = neighboursOf(points).find(([lower, higher]) => direction * (rankOf(higher) - rankOf(lower)) < 0);
  return {
    low: points.slice(0, lowEnd),
    between: points.slice(lowEnd, highStart),
    high: points.slice(highStart),
    isFalling,
    ...(disorder && { disorder }),
    unknown,
  };
}

function neighboursOf(points: readonly Point[]): readonly (readonly [Point, Point])[] {
  return points.flatMap((point, index) => {
    const next = points[index + 1];
    return next === undefined ? [] : [[point, next] as const];
  });
}

/** The values of the next round, in ascending order. There are none when the search is over. */
export function nextValues(range: Range, points: readonly Point[]): readonly string[] {
  const wanted = points.length === 0 ? firstValues(range) : valuesAtEdges(range, findingOf(points));
  const texts = wanted.map((value) => formatAmount({ value, unit: range.from.unit }));
  const untried = [...new Set(texts)].filter((text) => !points.some((point) => point.text === text));
  return untried.slice(0, SEARCH_VALUES_MAX - points.length);
}

function firstValues(range: Range): readonly number[] {
  const { from, to } = range;
  const gap = (to.value - from.value) / (FIRST_VALUES - 1);
  const inner = Array.from({ length: FIRST_VALUES - 2 }, (_, index) => from.value + (index + 1) * gap);
  const rounded = inner.map((value) => roundNear(value, gap / 2, range));
  return [from.value, ...rounded.filter((value) => value > from.value && value < to.value), to.value];
}

/** Halves the gap after the low part, and the gap before the high part. */
function valuesAtEdges(range: Range, { low, between, high }: Finding): readonly number[] {
  const gaps = [
    [low.at(-1), between[0] ?? high[0]],
    [between.at(-1) ?? low.at(-1), high[0]],
  ];
  return gaps.flatMap(([lower, higher]) => (lower && higher ? middleOf(lower.value, higher.value, range) : []));
}

function middleOf(lower: number, higher: number, range: Range): readonly number[] {
  const gap = higher - lower;
  const closeGap = Math.max(
    CLOSE_SHARE * Math.max(Math.abs(lower), Math.abs(higher)),
    CLOSE_SHARE_OF_RANGE * (range.to.value - range.from.value),
  );
  const middle = roundNear(lower + gap / 2, gap / 2, range);
  return gap > closeGap && middle > lower && middle < higher ? [middle] : [];
}

/** A round value that differs from this one by at most half of `stepMax`, if the range's kind of values has one. */
function roundNear(value: number, stepMax: number, { from, isWhole }: Range): number {
  const step =
    from.unit === 's'
      ? Math.max(DURATION_STEP_SECONDS_MIN, roundDurationStep(stepMax))
      : Math.max(isWhole ? 1 : 0, roundStep(stepMax));
  return Number((Math.round(value / step) * step).toPrecision(12));
}
