// A study's result in sentences, made from its runs alone.
import { describeValues, quoted } from '../experiments/parameters.ts';
import { counted, enumerated } from '../story/statement.ts';
import { amountsOf } from './amount.ts';
import { answersOf } from './answer.ts';
import {
  factShare,
  factsIn,
  formatAbsences,
  formatFigure,
  formatSpread,
  type Group,
  groupsOf,
  isAnswered,
  type Spread,
  spreadOf,
} from './statistics.ts';
import type { Measurement, Study } from './study.ts';

/** Medians differ if the runs do not overlap, and they are more than this share apart, and times also this much. */
const CHANGE_SHARE = 0.1;
const CHANGE_SECONDS = 0.5;
const COMBINATIONS_NAMED_MAX = 3;

type Trend = 'grows with' | 'falls with' | 'changes with' | 'shows no change with';
type Range = NonNullable<Spread['range']>;

/** The answer of a search, or else a paragraph for each measurement. A study that has measured nothing begins with its facts. */
export function resultsOf(study: Study): readonly string[] {
  if (study.sought !== undefined) {
    return answersOf(study);
  }
  if (study.runs.every(({ verdict }) => verdict === 'crashed')) {
    return ['No run had a result.'];
  }
  const measured = study.measurements.map((measurement, index) => measurementText(study, measurement, index));
  const answers = measured.filter((_, index) => isAnswered(study.runs, index));
  const others = measured.filter((text) => !answers.includes(text));
  return [...(answers.length > 0 ? answers : [factsText(study)]), ...others];
}

function measurementText({ runs, varied }: Study, measurement: Measurement, index: number): string {
  const subject = subjectOf(measurement);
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

function subjectOf({ name, from, to }: Measurement): string {
  if (to === undefined) {
    return quoted(name);
  }
  const steps = from === undefined ? `at the step ${quoted(to)}` : `from the step ${quoted(from)} to ${quoted(to)}`;
  return `${quoted(name)}, measured ${steps},`;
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

function factsText({ runs, varied }: Study): string {
  const passed = runs.filter(({ verdict }) => verdict === 'passed').length;
  const changing = factsIn(runs).flatMap((fact) => {
    const { count, of } = factShare(runs, fact);
    const showing = groupsOf(runs, varied).filter((group) => factShare(group.runs, fact).count > 0);
    const where = varied.length === 0 ? '' : `, with ${namesOf(showing)}`;
    return count === of ? [] : `${quoted(fact)} was seen in ${count} of ${of} runs${where}.`;
  });
  const lacking = runs.filter(({ incomplete }) => incomplete !== undefined).length;
  const unknown = `Some facts are not known of ${counted(lacking, 'run')}, whose record is incomplete.`;
  const facts = lacking === 0 ? changing : [...changing, unknown];
  const differences = facts.length === 0 ? ['No fact differs between them.'] : facts;
  return [`${passed} of ${counted(runs.length, 'run')} passed.`, ...differences].join(' ');
}

function namesOf(groups: readonly Group[]): string {
  const names = groups.slice(0, COMBINATIONS_NAMED_MAX).map(({ values }) => describeValues(values));
  const more = groups.length - names.length;
  return enumerated(more === 0 ? names : [...names, counted(more, 'other combination')]);
}
