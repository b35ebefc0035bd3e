// The layout of a heat map: the first varied parameter goes across, and the combinations of the others go down.
import { describeValue } from '../experiments/parameters.ts';
import { formatFigure } from '../run/figure.ts';
import { formatAbsences, formatShare, groupsOf, shareOf, spreadOf } from '../study/statistics.ts';
import type { Measurement, Study, StudyRun } from '../study/study.ts';
import { parameterScale } from './scales.ts';

/** Searches try other values in each row, so most of their cells can be empty. Then there is no map. */
const FILLED_SHARE_MIN = 0.5;

export interface HeatCell {
  readonly text: string;
  /** What the text leaves out, such as values that never came. */
  readonly note: string;
  /** The heat is between 0 and 1. It is absent if the cell has no value. */
  readonly heat?: number;
  readonly firstRun: StudyRun;
}

export interface HeatMap {
  readonly columnLabel: string;
  readonly rowLabel: string;
  readonly columns: readonly string[];
  /** A cell is undefined if its combination was not run. */
  readonly rows: readonly { readonly label: string; readonly cells: readonly (HeatCell | undefined)[] }[];
  /** What the cells show, and what the heats 0 and 1 stand for. */
  readonly legend: { readonly what: string; readonly least: string; readonly most: string };
}

/** @returns undefined unless the study varies two parameters or more */
export function heatMapOfMeasurement(study: Study, index: number, unit: Measurement['unit']): HeatMap | undefined {
  const medians = groupsOf(study.runs, study.varied).flatMap(({ runs }) => spreadOf(runs, index).range?.median ?? []);
  if (medians.length === 0) {
    return undefined;
  }
  // As on the axis of a plot, zero is included, so that chance does not look like a pattern.
  const least = Math.min(0, ...medians);
  const most = Math.max(0, ...medians);
  const legend = { what: 'median', least: formatFigure(least, unit), most: formatFigure(most, unit) };
  return layOut(study, legend, (runs) => {
    const spread = spreadOf(runs, index);
    const { range, absences } = spread;
    const note = formatAbsences(spread);
    if (range === undefined) {
      const [only, second] = absences;
      if (only === undefined) {
        return { text: 'crashed', note };
      }
      return second === undefined ? { text: only.text, note: formatShare(only) } : { text: 'no value', note };
    }
    return { text: formatFigure(range.median, unit), note, heat: (range.median - least) / (most - least || 1) };
  });
}

export function heatMapOfShare(
  study: Study,
  answerOf: (run: StudyRun) => boolean | undefined,
  what: string,
): HeatMap | undefined {
  return layOut(study, { what, least: 'none', most: 'all' }, (runs) => {
    const share = shareOf(runs, answerOf);
    return { text: formatShare(share), note: '', ...(share.of > 0 && { heat: share.count / share.of }) };
  });
}

function layOut(
  { runs, varied }: Study,
  legend: HeatMap['legend'],
  cellOf: (runs: readonly StudyRun[]) => Omit<HeatCell, 'firstRun'>,
): HeatMap | undefined {
  const [across, ...down] = varied;
  if (across === undefined || down.length === 0) {
    return undefined;
  }
  const columnOf = ({ values }: StudyRun) => values[across] ?? '';
  const { ticks, positionOf } = parameterScale(runs.map(columnOf), true);
  const groups = groupsOf(runs, down);
  if (groupsOf(runs, varied).length < FILLED_SHARE_MIN * ticks.length * groups.length) {
    return undefined;
  }

  const rows = groups.map((group) => {
    const byColumn = Map.groupBy(group.runs, (run) => positionOf(columnOf(run)));
    const cells = ticks.map(({ at }) => {
      const own = byColumn.get(at) ?? [];
      const [firstRun] = own;
      return firstRun && { ...cellOf(own), firstRun };
    });
    return { label: Object.values(group.values).map(describeValue).join(', '), cells };
  });
  return { columnLabel: across, rowLabel: down.join(', '), columns: ticks.map(({ label }) => label), rows, legend };
}
