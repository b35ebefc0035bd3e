// A study's result in sentences, made from its runs alone.
import { describeValues, quoted } from '../experiments/parameters.ts';
import { formatFigure, inOrderOfTime } from '../run/figure.ts';
import type { FigurePeriod } from '../run/result.ts';
import { counted, enumerated } from '../story/statement.ts';
import { amountsOf } from './amount.ts';
import { answersOf } from './answer.ts';
import { faultSentences, namesOf, openingOf } from './opening.ts';
import { formatAbsences, formatSpread, type Group, groupsOf, isAnswered, type Spread, spreadOf } from './statistics.ts';
import type { Measurement, Study, StudyRun } from './study.ts';

/** Medians differ if the runs do not overlap, and they are more than this share apart, and times also this much. */
const CHANGE_SHARE = 0.1;
const CHANGE_SECONDS = 0.5;

type Trend = 'grows with' | 'falls with' | 'changes with' | 'shows no change with';
type Range = NonNullable<Spread['range']>;

/** Paragraphs: the opening, and then the answer of a search, or one for each measurement in the order of time. */
export function resultsOf(study: Study): readonly string[] {
  if (study.sought !== undefined) {
    return [...faultSentences(study), ...answersOf(study)];
  }
  if (study.runs.every(({ verdict }) => verdict === 'crashed')) {
    return ['No run had a result.'];
  }
  // The times of different runs cannot be compared, so one run that got furthest decides the order.
  const countOf = ({ measured }: StudyRun) => measured.filter((value) => value !== null).length;
  const [furthest] = study.runs.toSorted((a, b) => countOf(b) - countOf(a));
  const inOrder = inOrderOfTime([...study.measurements.entries()], ([index]) => furthest?.figures?.[index]?.period);
  const { answered = [], others = [] } = Object.groupBy(inOrder, ([index]) =>
    isAnswered(study.runs, index) ? 'answered' : 'others',
  );
  const texts = [...answered, ...others].map(
    ([index, each]) => measurementText(study, each, index) + missesOf(study, index),
  );
  return [openingOf(study).join('\n'), ...texts];
}

function missesOf({ runs }: Study, index: number): string {
  const figures = runs.flatMap((run) => run.figures?.[index] ?? []);
  const missed = figures.filter(({ verdict }) => verdict === 'missed');
  const [bound, ...others] = new Set(missed.map((each) => each.bound));
  const which = others.length === 0 ? ` (${bound})` : '';
  return missed.length === 0
    ? ''
    : ` It missed its bound${which} in ${missed.length} of ${counted(figures.length, 'run')}.`;
}

function measurementText({ runs, varied }: Study, measurement: Measurement, index: number): string {
  const subject = subjectOf(
    measurement,
    runs.flatMap((run) => run.figures?.[index]?.period ?? []),
  );
  const { unit } = measurement;
  const groups = groupsOf(runs, varied).map((group) => ({ ...group, spread: spreadOf(group.runs, index) }));
  const ranked = groups
    .flatMap(({ values, spread }) => (spread.range === undefined ? [] : { values, median: spread.range.median }))
    .sort((a, b) => a.median - b.median);
  const least = ranked[0];
  const most = ranked.at(-1);
  const all = spreadOf(runs, index);
  if (least === undefined || most === undefined) {
    return `${subject} has no value: ${formatAbsences(all)}.`;
  }
  if (varied.length === 0) {
    return `${subject} is ${formatSpread(all, unit)} in ${counted(runs.length, 'run')}.`;
  }

  const at = ({ median, values }: typeof least) => `${formatFigure(median, unit)} with ${describeValues(values)}`;
  const trends = varied.map((name) => ({ name, trend: trendOf(runs, varied, name, index, unit) }));
  const known = trends.flatMap(({ name, trend }) => (trend === undefined ? [] : `${trend} ${name}`));
  const lacking = groups.filter(({ spread }) => spread.absences.length > 0);
  const absent =
    lacking.length === 0
      ? ''
      : ` With ${namesOf(lacking)} some values are missing: ${formatAbsences(
          spreadOf(
            lacking.flatMap((group) => group.runs),
            index,
          ),
        )}.`;
  if (known.length === 0) {
    return `${subject} is ${enumerated([...new Set([at(least), at(most)])])}.${absent}`;
  }
  if (trends.every(({ trend }) => trend === undefined || trend === 'shows no change with')) {
    return `${subject} ${enumerated(known)}: it is ${formatSpread({ ...all, absences: [] }, unit)}.${absent}`;
  }
  const trend = trends[0]?.trend;
  const [from, to] = trend === 'falls with' ? [most, least] : [least, most];
  const isMonotonic = varied.length === 1 && (trend === 'grows with' || trend === 'falls with');
  const last = isMonotonic ? lastOf(ranked) : to;
  const beyond = last === undefined || last === to ? '' : ` It goes no further, and is ${at(last)}.`;
  return `${subject} ${enumerated(known)}: from ${at(from)} to ${at(to)}.${beyond}${absent}`;
}

/** The point at which the only parameter is largest. */
function lastOf<Point extends Pick<Group, 'values'>>(points: readonly Point[]): Point | undefined {
  const positions = amountsOf(points.flatMap(({ values }) => Object.values(values)))?.map(({ value }) => value) ?? [];
  return points[positions.indexOf(Math.max(...positions))];
}

/** A step is told by what it does, or by its name if a parameter or chance changes that. */
function subjectOf(measurement: Measurement, periods: readonly FigurePeriod[]): string {
  const [from, to] = (['from', 'to'] as const).map((end) => {
    const [what, ...others] = new Set(periods.map((period) => period[end]));
    return what !== undefined && others.length === 0 ? what : measurement[end];
  });
  if (to === undefined) {
    return quoted(measurement.name);
  }
  const steps = from === undefined ? `at the step “${to}”` : `from the step “${from}” to “${to}”`;
  return `${quoted(measurement.name)}, measured ${steps},`;
}

/** @returns undefined if no two values of the parameter have a value to compare */
function trendOf(
  runs: Study['runs'],
  varied: readonly string[],
  name: string,
  index: number,
  unit: Measurement['unit'],
): Trend | undefined {
  const others = varied.filter((other) => other !== name);
  const curves = groupsOf(runs, others).map((group) => curveOf(group, name, index));
  const steps = curves.flatMap(({ ranges }) =>
    ranges.flatMap((range, at) => ranges.slice(at + 1).map((later) => directionOf(range, later, unit))),
  );
  if (steps.length === 0) {
    return undefined;
  }
  const rises = steps.includes(1);
  const falls = steps.includes(-1);
  if (!rises && !falls) {
    return 'shows no change with';
  }
  if ((rises && falls) || curves.some(({ isOrdered }) => !isOrdered)) {
    return 'changes with';
  }
  return rises ? 'grows with' : 'falls with';
}

function curveOf(
  { runs }: Group,
  name: string,
  index: number,
): { readonly ranges: readonly Range[]; readonly isOrdered: boolean } {
  const groups = groupsOf(runs, [name]);
  const amounts = amountsOf(groups.map(({ values }) => values[name] ?? ''));
  const ranges = groups
    .map((group, at) => ({ position: amounts?.[at]?.value ?? at, range: spreadOf(group.runs, index).range }))
    .sort((a, b) => a.position - b.position)
    .flatMap(({ range }) => range ?? []);
  return { ranges, isOrdered: amounts !== undefined };
}

function directionOf(one: Range, later: Range, unit: Measurement['unit']): number {
  const larger = Math.max(Math.abs(one.median), Math.abs(later.median));
  const marginOfMedians = Math.max(CHANGE_SHARE * larger, unit === 's' ? CHANGE_SECONDS : 0);
  const overlaps = one.least <= later.most && later.least <= one.most;
  const difference = later.median - one.median;
  return overlaps || Math.abs(difference) <= marginOfMedians ? 0 : Math.sign(difference);
}
