// Which plots one study gets, or two studies that are laid over each other.
import { describeValues } from '../experiments/parameters.ts';
import type { Absence } from '../run/result.ts';
import { indexOfMeasurement } from '../study/compare-studies.ts';
import { describeSought, hasFact } from '../study/sought.ts';
import { absenceIn, factsIn, groupsOf, keyOf } from '../study/statistics.ts';
import { hasHeld, type Measurement, type Study, type StudyRun } from '../study/study.ts';
import { valueLabel } from './curve-plot.ts';
import { type DotPlot, layOutDotPlot } from './dot-plot.ts';
import { type HeatMap, heatMapOfMeasurement, heatMapOfShare } from './heat-map.ts';

const unitNames: Readonly<Record<Measurement['unit'], string>> = { s: 'seconds', '%': 'percent', '': 'value' };

/** The label of a lane has room for about ten characters. */
const absenceLanes: Readonly<Record<Absence['kind'], string>> = {
  'not-within': 'timed out',
  'not-reached': 'not reached',
  'not-measurable': 'not shown',
};

/** A run, and the index of its study. */
export interface PlottedRun {
  readonly run: StudyRun;
  readonly side: number;
}

export interface Series {
  /** The label is empty if there is only one series. */
  readonly label: string;
  readonly colour: number;
  readonly side: number;
}

export interface Figure {
  readonly title: string;
  readonly plot: DotPlot<PlottedRun>;
  readonly heatMap?: HeatMap;
}

export const SIDES = ['A', 'B'];

/** @param varied the first is on the x axis, and each combination of the others is a series */
export function figuresOf(
  studies: readonly Study[],
  varied: readonly string[],
): { readonly series: readonly Series[]; readonly figures: readonly Figure[] } {
  const [parameter, ...others] = varied;
  const plotted = studies.flatMap(({ runs }, side) => runs.map((run) => ({ run, side })));
  const runs = plotted.map(({ run }) => run);
  const groups = groupsOf(runs, others);
  const groupIndexes = new Map(groups.map(({ key }, index) => [key, index]));
  const series = groups.flatMap(({ values }, index) =>
    studies.map(({ mode }, side) => ({
      label: [studies.length > 1 ? `${SIDES[side]} (${mode})` : '', describeValues(values)].filter(Boolean).join(': '),
      colour: groups.length === 1 ? side : index,
      side,
    })),
  );

  /** @param yOf undefined leaves the run out */
  const plot = (lanes: readonly string[], yOf: (each: PlottedRun) => number | string | undefined, yLabel?: string) => {
    const marks = plotted.flatMap((subject) => {
      const { run, side } = subject;
      const y = run.verdict === 'crashed' ? 'crashed' : yOf(subject);
      const x = parameter === undefined ? run.seed : (run.values[parameter] ?? '');
      const index = (groupIndexes.get(keyOf(run.values, others)) ?? 0) * studies.length + side;
      return y === undefined ? [] : [{ x, y, series: index, subject }];
    });
    const extraLanes = ['not reached', 'crashed'].filter((lane) => marks.some(({ y }) => y === lane));
    return layOutDotPlot({
      xLabel: parameter ?? 'seed',
      hasTrend: parameter !== undefined,
      ...(yLabel !== undefined && { yLabel }),
      lanes: [...lanes, ...extraLanes],
      marks,
    });
  };
  const [first, second] = studies;
  const mapped = second === undefined ? first : undefined;
  const shareFigure = (title: string, lanes: readonly [string, string], answerOf: Answer): Figure => {
    const laneOf = (answer: boolean | undefined) => (answer === undefined ? 'not reached' : lanes[answer ? 0 : 1]);
    const heatMap = mapped && heatMapOfShare(mapped, answerOf, 'runs');
    return { title, plot: plot(lanes, ({ run }) => laneOf(answerOf(run))), ...(heatMap && { heatMap }) };
  };

  const figures: Figure[] = [];
  const sought = mapped?.sought;
  if (sought !== undefined) {
    const title = sought.kind === 'fact' ? sought.name : describeSought(sought);
    figures.push(shareFigure(title, ['seen', 'not seen'], ({ found }) => found));
  }
  for (const measurement of measurementsIn(studies)) {
    const indexes = studies.map((study) => indexOfMeasurement(study, measurement));
    const yOf = ({ run, side }: PlottedRun) => {
      const index = indexes[side] ?? -1;
      const value = run.measured[index];
      if (value !== null) {
        return value;
      }
      const absence = absenceIn(run, index);
      return absence === undefined ? 'never' : absenceLanes[absence.kind];
    };
    const heatMap = mapped && heatMapOfMeasurement(mapped, indexes[0] ?? 0, measurement.unit);
    const drawn = plot(
      ['never', absenceLanes['not-within'], absenceLanes['not-measurable']],
      yOf,
      (measurement.unit === '' && measurement.of && valueLabel(measurement.of)) || unitNames[measurement.unit],
    );
    figures.push({ title: measurement.name, plot: drawn, ...(heatMap && { heatMap }) });
  }
  // A fact that every run showed says nothing about the parameters.
  for (const fact of factsIn(runs)) {
    const isEverywhere = runs.every(({ facts, verdict }) => verdict === 'crashed' || facts.includes(fact));
    if (!isEverywhere && !(sought?.kind === 'fact' && sought.name === fact)) {
      figures.push(shareFigure(fact, ['seen', 'not seen'], (run) => hasFact(fact, run)));
    }
  }
  if (figures.length === 0 || !runs.every(hasHeld)) {
    figures.push(shareFigure('runs that did not pass', ['failed', 'passed'], (run) => !hasHeld(run)));
  }
  return { series, figures };
}

type Answer = (run: StudyRun) => boolean | undefined;

/** Returns the measurements of the first study, and then those that only the second has. */
function measurementsIn(studies: readonly Study[]): readonly Measurement[] {
  return studies.flatMap(({ measurements }, side) =>
    measurements.filter((each) => studies.slice(0, side).every((earlier) => indexOfMeasurement(earlier, each) === -1)),
  );
}
