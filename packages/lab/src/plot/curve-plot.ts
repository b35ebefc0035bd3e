// The layout of plots of values against time. Coordinates are pixels from the top left corner.
import { jsonEqual } from '@wherry/formats';
import { CURVE_POINTS_MAX, type ValueCurve, valueAt } from '../counts/series.ts';
import { describeValues } from '../experiments/parameters.ts';
import type { ExpectationResult } from '../run/result.ts';
import { formatAmount, roundDurationStep } from '../study/amount.ts';
import { indexOfMeasurement } from '../study/compare-studies.ts';
import { groupsOf, medianOf } from '../study/statistics.ts';
import type { Study } from '../study/study.ts';
import { AXIS_HEIGHT, type DotPlot, LEFT, PLOT_WIDTH, type Position, VALUES_HEIGHT } from './dot-plot.ts';
import { valueScale } from './scales.ts';

const TOP = 12;
const RIGHT = PLOT_WIDTH - 24;
const TIME_STEPS_MIN = 3;
const LABEL_CHARACTERS_MAX = 30;
/** There is one colour for each curve. A study with more combinations shows a selection, from its first to its last. */
const CURVES_MAX = 8;

type Points = ValueCurve['points'];

interface CurveStyle {
  /** The label is empty if there is only one style of curve. */
  readonly label: string;
  readonly colour: number;
  /** The index of its study. */
  readonly side: number;
}

export interface CurveFigure {
  readonly title: string;
  readonly series: readonly CurveStyle[];
  readonly plot: Omit<DotPlot<never>, 'dots'>;
}

interface Request {
  readonly name: string;
  readonly of: string;
  readonly from: string | undefined;
  readonly curves: readonly (CurveStyle & { readonly points: Points })[];
}

/** The name of a resource or a metric, for an axis. */
export function valueLabel(of: string): string {
  const [name = ''] = of.split('{');
  return name.length <= LABEL_CHARACTERS_MAX ? name : `…${name.slice(1 - LABEL_CHARACTERS_MAX)}`;
}

export function runCurveFigures(expectations: readonly ExpectationResult[]): readonly CurveFigure[] {
  return figuresOf(
    expectations.flatMap(({ name, curve }) => {
      if (curve === undefined) {
        return [];
      }
      const curves = [{ label: '', colour: 0, side: 0, points: curve.points }];
      return { name, of: curve.of, from: curve.from, curves };
    }),
  );
}

/** Each combination of values has one curve, which is the median of its runs. */
export function studyCurveFigures(studies: readonly Study[], varied: readonly string[]): readonly CurveFigure[] {
  const all = groupsOf(
    studies.flatMap(({ runs }) => runs),
    varied,
  );
  const groups = evenlyChosen(all, CURVES_MAX);
  const requests = (studies[0]?.measurements ?? []).map((measurement) => {
    const curves = groups.flatMap(({ values, runs }, index) =>
      studies.map((study, side) => {
        const at = indexOfMeasurement(study, measurement);
        const own = runs.filter((run) => study.runs.includes(run)).flatMap((run) => run.curves?.[at] ?? []);
        const label = [studies.length > 1 ? study.mode : '', describeValues(values)].filter(Boolean).join(': ');
        return { label, colour: groups.length === 1 ? side : index, side, points: medianPoints(own) };
      }),
    );
    const { name, of = '', from } = measurement;
    return { name, of, from, curves: curves.filter(({ points }) => points.length > 0) };
  });
  return figuresOf(requests.filter(({ curves }) => curves.length > 0));
}

function evenlyChosen<T>(items: readonly T[], most: number): readonly T[] {
  const indexes = new Set(Array.from({ length: most }, (_, at) => Math.round((at * (items.length - 1)) / (most - 1))));
  return items.filter((_, index) => indexes.has(index));
}

/** A curve that has ended keeps its last value, until the longest has ended. */
function medianPoints(curves: readonly ValueCurve[]): Points {
  const times = [...new Set(curves.flatMap(({ points }) => points.map(([seconds]) => seconds)))].sort((a, b) => a - b);
  return evenlyChosen(times, CURVE_POINTS_MAX).map((seconds) => [
    seconds,
    medianOf(curves.flatMap(({ points }) => valueAt(points, seconds) ?? [])) ?? null,
  ]);
}

/** Measurements of the same curves, such as their least and their most, share a figure. */
function figuresOf(requests: readonly Request[]): readonly CurveFigure[] {
  return requests.flatMap((request) => {
    const same = requests.filter(({ of, curves }) => of === request.of && jsonEqual(curves, request.curves));
    const title = same.map(({ name }) => name).join(' · ');
    return same[0] === request ? { title, series: request.curves, plot: layOut(request) } : [];
  });
}

function layOut({ of, from, curves }: Request): CurveFigure['plot'] {
  const all = curves.flatMap(({ points }) => points);
  const lastSeconds = all.reduce((most, [seconds]) => Math.max(most, seconds), 0) || 1;
  const xOf = (seconds: number) => LEFT + (seconds / lastSeconds) * (RIGHT - LEFT);
  const step = roundDurationStep(lastSeconds / TIME_STEPS_MIN);
  const xTicks = Array.from({ length: Math.floor(lastSeconds / step) + 1 }, (_, index) => ({
    at: xOf(index * step),
    label: formatAmount({ value: index * step, unit: 's' }),
  }));
  const scale = valueScale(all.flatMap(([, value]) => value ?? []));
  const bottom = TOP + VALUES_HEIGHT;
  const ticks = scale.ticks.map(({ at, label }) => ({ at: bottom - VALUES_HEIGHT * at, label }));
  const yOf = (value: number) => bottom - VALUES_HEIGHT * scale.positionOf(value);
  return {
    height: bottom + AXIS_HEIGHT,
    frame: { left: LEFT, right: RIGHT, bottom },
    xLabel: `time since the step "${from}"`,
    xTicks,
    yAxis: { label: valueLabel(of), top: TOP, height: VALUES_HEIGHT, ticks },
    lanes: [],
    lines: curves.flatMap(({ points }, series) => stairs(points, xOf, yOf).map((each) => ({ series, points: each }))),
  };
}

/** One line for each stretch in which the value is known. */
function stairs(points: Points, xOf: (seconds: number) => number, yOf: (value: number) => number): Position[][] {
  const lines: Position[][] = [[]];
  for (const [index, [seconds, value]] of points.entries()) {
    if (value === null) {
      lines.push([]);
      continue;
    }
    const y = yOf(value);
    lines.at(-1)?.push({ x: xOf(seconds), y }, { x: xOf(points[index + 1]?.[0] ?? seconds), y });
  }
  return lines.filter((line) => line.length > 0);
}
