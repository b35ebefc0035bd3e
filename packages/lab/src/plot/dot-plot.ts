// The layout of a plot in which each run is a dot. Coordinates are pixels from the top left corner.
import type { ParameterValue } from '../experiments/parameters.ts';
import { medianOf } from '../study/statistics.ts';
import { type ParameterScale, parameterScale, type Tick, type ValueScale, valueScale } from './scales.ts';

export const PLOT_WIDTH = 600;
export const LEFT = 72;
const RIGHT = PLOT_WIDTH - 8;
/** The distance between the frame and the first and last values. */
const INSET = 40;
const TOP = 8;
export const VALUES_HEIGHT = 220;
export const AXIS_HEIGHT = 46;
const GAP = 10;
const DOT_PITCH = 10;
/** More dots of one value in a lane stand side by side. */
const LANE_DOTS_MAX = 5;
/** The runs of one value are spread over at most this width, and this share of the distance to the next value. */
const SPREAD_MAX = 44;
const SPREAD_SHARE_MAX = 0.6;
const CHARACTER_WIDTH = 7;
const LABEL_CHARACTERS_MAX = 16;

/** One run in a plot. */
export interface Mark<T> {
  readonly x: ParameterValue;
  /** A measured value, or the name of a lane such as `never`. */
  readonly y: number | string;
  /** The medians of one series are connected. */
  readonly series: number;
  readonly subject: T;
}

export interface PlotRequest<T> {
  readonly xLabel: string;
  /** False if the x axis has seeds, between which a line would show a trend that is not there. */
  readonly hasTrend?: boolean;
  /** Absent if the plot has only lanes. */
  readonly yLabel?: string;
  /**
   * The lanes, from top to bottom. In a plot with values they lie above those, and are shown only if they have a mark.
   */
  readonly lanes: readonly string[];
  readonly marks: readonly Mark<T>[];
}

export interface Position {
  readonly x: number;
  readonly y: number;
}

interface Band {
  readonly label: string;
  readonly top: number;
  readonly height: number;
}

export interface DotPlot<T> {
  readonly height: number;
  readonly frame: { readonly left: number; readonly right: number; readonly bottom: number };
  readonly xLabel: string;
  /** A label is empty where it would touch the one before. */
  readonly xTicks: readonly Tick[];
  readonly yAxis?: Band & { readonly ticks: readonly Tick[] };
  readonly lanes: readonly Band[];
  readonly dots: readonly (Position & Pick<Mark<T>, 'series' | 'subject'>)[];
  /** The lines go through the medians. A line breaks where its series has no value. */
  readonly lines: readonly { readonly series: number; readonly points: readonly Position[] }[];
}

export function layOutDotPlot<T>({
  xLabel,
  hasTrend = true,
  yLabel,
  lanes: laneNames,
  marks,
}: PlotRequest<T>): DotPlot<T> {
  // Lanes have no curve that even distances would distort.
  const scale = parameterScale(
    marks.map(({ x }) => x),
    yLabel === undefined,
  );
  const xOf = (at: number) => LEFT + INSET + at * (RIGHT - LEFT - 2 * INSET);
  const xTicks = scale.ticks.map(({ at, label }) => ({ at: xOf(at), label }));
  const gaps = xTicks.slice(1).map(({ at }, index) => at - (xTicks[index]?.at ?? 0));
  const spread = Math.min(SPREAD_MAX, SPREAD_SHARE_MAX * Math.min(...gaps));
  const columns = [...Map.groupBy(marks, ({ x }) => xOf(scale.positionOf(x)))].sort(([a], [b]) => a - b);

  const shownLanes = laneNames.filter((name) => yLabel === undefined || marks.some(({ y }) => y === name));
  const lanes = stackLanes(shownLanes, columns);
  const lanesEnd = lanes.reduce((end, { height }) => end + height + GAP, TOP);
  const dots = lanes.flatMap((lane) => columns.flatMap(([x, own]) => dotsInLane(lane, x, own, spread)));
  const common = { xLabel: axisLabel(xLabel, scale), xTicks: withoutCollisions(xTicks), lanes };

  const values = marks.flatMap(({ y }) => (typeof y === 'number' ? y : []));
  if (yLabel === undefined || values.length === 0) {
    const bottom = lanesEnd - GAP;
    return { ...common, height: bottom + AXIS_HEIGHT, frame: { left: LEFT, right: RIGHT, bottom }, dots, lines: [] };
  }
  const yScale = valueScale(values);
  const top = lanesEnd + (lanes.length === 0 ? 0 : GAP / 2);
  const bottom = top + VALUES_HEIGHT;
  const yOf: ValueScale['positionOf'] = (value) => bottom - VALUES_HEIGHT * yScale.positionOf(value);
  const ticks = yScale.ticks.map(({ at, label }) => ({ at: bottom - VALUES_HEIGHT * at, label }));
  return {
    ...common,
    height: bottom + AXIS_HEIGHT,
    frame: { left: LEFT, right: RIGHT, bottom },
    yAxis: { label: yLabel, top, height: VALUES_HEIGHT, ticks },
    dots: [...dots, ...columns.flatMap(([x, own]) => dotsOfValues(x, own, spread, yOf))],
    lines: hasTrend && scale.isOrdered ? medianLines(columns, yOf) : [],
  };
}

/** The marks of each value of the parameter, with its x, from left to right. */
type Columns<T> = readonly (readonly [number, readonly Mark<T>[]])[];

function axisLabel(name: string, { kind, isOrdered, ticks }: ParameterScale): string {
  if (kind === 'logarithmic') {
    return `${name} (logarithmic)`;
  }
  return kind === 'even' && isOrdered && ticks.length > 2 ? `${name} (not to scale)` : name;
}

function withoutCollisions(ticks: readonly Tick[]): readonly Tick[] {
  let freeFrom = 0;
  return ticks.map(({ at, label }) => {
    const short = label.length <= LABEL_CHARACTERS_MAX ? label : `…${label.slice(1 - LABEL_CHARACTERS_MAX)}`;
    const halfWidth = ((short.length + 1) * CHARACTER_WIDTH) / 2;
    if (at - halfWidth < freeFrom) {
      return { at, label: '' };
    }
    freeFrom = at + halfWidth;
    return { at, label: short };
  });
}

function stackLanes<T>(names: readonly string[], columns: Columns<T>): readonly Band[] {
  let top = TOP;
  return names.map((label) => {
    const counts = columns.map(([, marks]) => marks.filter(({ y }) => y === label).length);
    const height = DOT_PITCH * (1.6 + Math.min(LANE_DOTS_MAX, Math.max(1, ...counts)));
    const lane = { label, top, height };
    top += height + GAP;
    return lane;
  });
}

/** The offset of one of several things that stand side by side around zero. */
function offsetOf(index: number, count: number, width: number): number {
  return count === 1 ? 0 : (index - (count - 1) / 2) * Math.min(DOT_PITCH, width / (count - 1));
}

function dotsInLane<T>(lane: Band, x: number, marks: readonly Mark<T>[], spread: number): DotPlot<T>['dots'] {
  const own = marks.filter(({ y }) => y === lane.label).sort((a, b) => a.series - b.series);
  const rows = Math.min(own.length, LANE_DOTS_MAX);
  return own.map(({ series, subject }, index) => ({
    x: x + offsetOf(Math.floor(index / rows), Math.ceil(own.length / rows), spread),
    y: lane.top + lane.height / 2 + offsetOf(index % rows, rows, lane.height),
    series,
    subject,
  }));
}

/** Dots that would touch each other stand side by side. */
function dotsOfValues<T>(
  x: number,
  marks: readonly Mark<T>[],
  spread: number,
  yOf: ValueScale['positionOf'],
): DotPlot<T>['dots'] {
  const measured = marks.flatMap(({ y, ...rest }, order) =>
    typeof y === 'number' ? { ...rest, order, y: yOf(y) } : [],
  );
  const clusters: (typeof measured)[] = [];
  for (const dot of measured.sort((a, b) => a.y - b.y)) {
    const last = clusters.at(-1);
    if (last !== undefined && dot.y - (last.at(-1)?.y ?? 0) < DOT_PITCH) {
      last.push(dot);
    } else {
      clusters.push([dot]);
    }
  }
  // Dots that were ordered by their height would look like a trend.
  return clusters.flatMap((cluster) =>
    cluster
      .sort((a, b) => a.series - b.series || a.order - b.order)
      .map(({ y, series, subject }, index) => ({ x: x + offsetOf(index, cluster.length, spread), y, series, subject })),
  );
}

function medianLines<T>(columns: Columns<T>, yOf: ValueScale['positionOf']): DotPlot<T>['lines'] {
  const lines: { series: number; points: Position[] }[] = [];
  const open = new Map<number, Position[]>();
  for (const [x, marks] of columns) {
    for (const [series, own] of Map.groupBy(marks, (mark) => mark.series)) {
      const median = medianOf(own.flatMap(({ y }) => (typeof y === 'number' ? y : [])));
      if (median === undefined) {
        open.delete(series);
        continue;
      }
      const points = open.get(series) ?? [];
      if (points.length === 0) {
        open.set(series, points);
        lines.push({ series, points });
      }
      points.push({ x, y: yOf(median) });
    }
  }
  return lines.filter(({ points }) => points.length > 1);
}
