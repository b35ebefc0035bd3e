// What the runs with one combination of values have in common.
import { pick } from '@wherry/formats';
import type { ParameterValues } from '../experiments/parameters.ts';
import { describeAbsence, formatFigure } from '../run/figure.ts';
import type { Absence } from '../run/result.ts';
import { canonicalValue } from './amount.ts';
import { hasFact } from './sought.ts';
import type { Measurement, StudyRun } from './study.ts';

/** The runs that have the same values for some parameters. */
export interface Group {
  readonly key: string;
  readonly values: ParameterValues;
  readonly runs: readonly StudyRun[];
}

/** In how many runs something happened, of those that could tell. */
export interface Share {
  readonly count: number;
  readonly of: number;
}

export interface Spread {
  /** The range of the values that came. It is absent if none did. */
  readonly range?: { readonly median: number; readonly least: number; readonly most: number };
  readonly values: readonly number[];
  /** The runs that waited for the value in vain, of those that waited for it or got it. */
  readonly never: Share;
  /** Each reason for which runs have no value, with its share of all runs that did not crash. */
  readonly absences: readonly (Share & { readonly text: string })[];
}

/** The groups are in the order of their first runs. */
export function groupsOf(runs: readonly StudyRun[], names: readonly string[]): readonly Group[] {
  const groups = Map.groupBy(runs, ({ values }) => keyOf(values, names));
  return [...groups].map(([key, members]) => ({
    key,
    values: pick(members[0]?.values ?? {}, ...names),
    runs: members,
  }));
}

export const keyOf = (values: ParameterValues, names: readonly string[]): string =>
  JSON.stringify(names.map((name) => canonicalValue(values[name] ?? '')));

const withResult = (runs: readonly StudyRun[]): readonly StudyRun[] =>
  runs.filter(({ verdict }) => verdict !== 'crashed');

/** @param index that of the measurement in its study */
export function spreadOf(runs: readonly StudyRun[], index: number): Spread {
  const ended = withResult(runs);
  const values = ended.flatMap(({ measured }) => measured[index] ?? []);
  const missing = ended.filter(({ measured }) => measured[index] === null).map((run) => absenceIn(run, index));
  const inVain = missing.filter((absence) => absence === undefined || absence.kind === 'not-within');
  const never = { count: inVain.length, of: inVain.length + values.length };
  const absences = [...Map.groupBy(missing, (absence) => absence?.kind).values()].map((same) => ({
    text: describeAbsence(shortest(same)),
    count: same.length,
    of: ended.length,
  }));
  const median = medianOf(values);
  if (median === undefined) {
    return { values, never, absences };
  }
  return { range: { median, least: Math.min(...values), most: Math.max(...values) }, values, never, absences };
}

/** Whether any run has a value of the measurement, or has waited for one in vain. */
export const isAnswered = (runs: readonly StudyRun[], index: number): boolean => spreadOf(runs, index).never.of > 0;

export const absenceIn = ({ absences }: StudyRun, index: number): Absence | undefined => absences?.[index] ?? undefined;

/** Returns the absence with the shortest wait, since all of these runs have waited at least that long. */
function shortest(sameKind: readonly (Absence | undefined)[]): Absence | undefined {
  const waitedMs = (absence: Absence | undefined) => (absence?.kind === 'not-within' ? absence.ms : 0);
  return sameKind.toSorted((a, b) => waitedMs(a) - waitedMs(b))[0];
}

/** The median of an even number of values is the mean of the middle two. */
export function medianOf(values: readonly number[]): number | undefined {
  const sorted = values.toSorted((a, b) => a - b);
  const lower = sorted[Math.ceil(sorted.length / 2) - 1];
  const upper = sorted[Math.floor(sorted.length / 2)];
  return lower === undefined || upper === undefined ? undefined : (lower + upper) / 2;
}

/** @param answerOf undefined for a run that cannot tell */
export function shareOf(runs: readonly StudyRun[], answerOf: (run: StudyRun) => boolean | undefined): Share {
  const answers = withResult(runs).flatMap((run) => answerOf(run) ?? []);
  return { count: answers.filter((answer) => answer).length, of: answers.length };
}

export const factShare = (runs: readonly StudyRun[], fact: string): Share => shareOf(runs, (run) => hasFact(fact, run));

export const foundShare = (runs: readonly StudyRun[]): Share => shareOf(runs, ({ found }) => found);

/** The facts that any of the runs showed, sorted. */
export const factsIn = (runs: readonly StudyRun[]): readonly string[] =>
  [...new Set(runs.flatMap(({ facts }) => facts))].sort();

export const formatShare = ({ count, of }: Share): string => (of === 0 ? 'not known' : `${count}/${of}`);

/** For example `not within 50s 1/5, not reached 2/5`. */
export const formatAbsences = ({ absences }: Spread): string =>
  absences.map((absence) => `${absence.text} ${formatShare(absence)}`).join(', ');

/** For example `6.6s (6.5s-6.7s), not within 50s 1/5`. */
export function formatSpread(spread: Spread, unit: Measurement['unit']): string {
  const { range } = spread;
  const missing = formatAbsences(spread);
  if (range === undefined) {
    return missing || '-';
  }
  const [median, least, most] = [range.median, range.least, range.most].map((value) => formatFigure(value, unit));
  const figures = least === most ? `${median}` : `${median} (${least}-${most})`;
  return missing === '' ? figures : `${figures}, ${missing}`;
}

/** For example `3/5, 1 crashed`. */
export function formatPassed(runs: readonly StudyRun[]): string {
  const count = (wanted: StudyRun['verdict']) => runs.filter(({ verdict }) => verdict === wanted).length;
  const others = (['crashed', 'inconclusive'] as const).filter((verdict) => count(verdict) > 0);
  if (count('measured') === runs.length) {
    return 'no bound';
  }
  return [`${count('passed')}/${runs.length}`, ...others.map((verdict) => `${count(verdict)} ${verdict}`)].join(', ');
}
