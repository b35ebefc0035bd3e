// Where two studies agree, and where they do not.
import { jsonEqual } from '@wherry/formats';
import { describeValues, type ParameterValues, quoted } from '../experiments/parameters.ts';
import { describeSides } from '../story/sides.ts';
import { counted } from '../story/statement.ts';
import { amountsOf } from './amount.ts';
import { type Question, questionOfShares, questionOfSpreads, type Verdict, verdictOf } from './judge.ts';
import { faultSentences } from './opening.ts';
import { pointsOf } from './search.ts';
import { type Agreement, standardFor } from './significance.ts';
import { describeSought } from './sought.ts';
import {
  factShare,
  factsIn,
  formatShare,
  formatSpread,
  foundShare,
  type Group,
  groupsOf,
  keyOf,
  type Share,
  shareOf,
  spreadOf,
} from './statistics.ts';
import { loadWarnings, type Measurement, type Study } from './study.ts';

export interface StudyComparison {
  /** Sentences on what differs between the studies, and what broke in each. */
  readonly opening: readonly string[];
  /** The parameters by which runs are matched: those that either study varies. */
  readonly matchedBy: readonly string[];
  /** Each combination that both studies have gets rows for the verdicts, each common measurement, and each fact. */
  readonly rows: readonly ComparedRow[];
  /** Lists, for each study, the combinations that only it has. */
  readonly unmatched: readonly (readonly ParameterValues[])[];
  /** Lists, for each study, the measurements that only it has. */
  readonly unmatchedMeasurements: readonly (readonly string[])[];
  /** Holds, for each study, the fixed parameters whose values differ in the other. */
  readonly differingValues: readonly ParameterValues[];
  /** Why a difference may not be one between the clusters. */
  readonly warnings: readonly string[];
}

interface Row {
  readonly values: ParameterValues;
  readonly what: string;
  /** What each study saw, as in its table. */
  readonly seen: readonly [string, string];
}

type AskedRow = Row & { readonly question: Question };
type ComparedRow = Row & Verdict;

/** This question stands for whatever no number of runs would settle. */
const OPEN_QUESTION: Question = { tests: 0, answer: () => 'unclear' };

export function compareStudies(a: Study, b: Study): StudyComparison {
  const shared = a.parameters.filter((name) => b.parameters.includes(name));
  const matchedBy = [...new Set([...a.varied, ...b.varied])].filter((name) => shared.includes(name));
  const groupsOfA = groupsOf(a.runs, matchedBy);
  const groupsOfB = groupsOf(b.runs, matchedBy);
  const asked = groupsOfA.flatMap((group) => {
    const other = groupsOfB.find(({ key }) => key === group.key);
    return other === undefined ? compareWithSearch(group, a, b, 'B') : compareGroups(a, group, b, other);
  });
  for (const group of groupsOfB.filter(({ key }) => !groupsOfA.some((other) => other.key === key))) {
    asked.push(...compareWithSearch(group, b, a, 'A'));
  }
  const tests = asked.reduce((sum, { question }) => sum + question.tests, 0);
  const standard = standardFor(Math.max(1, tests));
  const rows = asked.map(({ question, ...row }) => ({
    ...row,
    ...verdictOf(question, standard, [a.simulated, b.simulated]),
  }));

  const without = (groups: readonly Group[], others: readonly Group[]) =>
    groups.filter(({ key }) => !others.some((other) => other.key === key)).map(({ values }) => values);
  const onlyIn = (study: Study, other: Study) =>
    study.measurements.filter((each) => indexOfMeasurement(other, each) === -1).map(({ name }) => name);
  const valuesOfA = a.runs[0]?.values ?? {};
  const valuesOfB = b.runs[0]?.values ?? {};
  const differing = shared.filter(
    (name) => !matchedBy.includes(name) && keyOf(valuesOfA, [name]) !== keyOf(valuesOfB, [name]),
  );
  const differingIn = (values: ParameterValues) =>
    Object.fromEntries(Object.entries(values).filter(([name]) => differing.includes(name)));
  const settings = [a, b].map(({ experiment, mode, runs }) =>
    [experiment, mode, describeValues(differingIn(runs[0]?.values ?? {}))].filter(Boolean).join(', '),
  );
  return {
    opening: describeSides(
      settings,
      [a, b].map((study) => faultSentences(study).join(' ')),
    ),
    matchedBy,
    rows,
    unmatched: [without(groupsOfA, groupsOfB), without(groupsOfB, groupsOfA)],
    unmatchedMeasurements: [onlyIn(a, b), onlyIn(b, a)],
    differingValues: [differingIn(valuesOfA), differingIn(valuesOfB)],
    warnings: [
      ...experimentWarnings(a, b),
      ...loadWarnings(a).map((text) => `A: ${text}`),
      ...loadWarnings(b).map((text) => `B: ${text}`),
    ],
  };
}

function experimentWarnings(a: Study, b: Study): readonly string[] {
  if (a.file === b.file) {
    return [];
  }
  const which =
    a.experiment === b.experiment
      ? `The file of ${quoted(a.experiment)} has changed between the studies`
      : `These are studies of two experiments, ${quoted(a.experiment)} and ${quoted(b.experiment)}`;
  return [`${which}, so a difference need not be one between the clusters.`];
}

export const indexOfMeasurement = ({ measurements }: Study, { name, unit }: Measurement): number =>
  measurements.findIndex((each) => each.name === name && each.unit === unit);

function compareGroups(a: Study, first: Group, b: Study, second: Group): readonly AskedRow[] {
  const { values } = first;
  const shareRow = (what: string, shareIn: (runs: Group['runs']) => Share): AskedRow => {
    const one = shareIn(first.runs);
    const other = shareIn(second.runs);
    return {
      values,
      what,
      seen: [formatShare(one), formatShare(other)],
      question: questionOfShares(one, other),
    };
  };

  const rows = [shareRow('passed', (runs) => shareOf(runs, ({ verdict }) => verdict === 'passed'))];
  for (const [index, measurement] of a.measurements.entries()) {
    const otherIndex = indexOfMeasurement(b, measurement);
    if (otherIndex !== -1) {
      const { name, unit } = measurement;
      const one = spreadOf(first.runs, index);
      const other = spreadOf(second.runs, otherIndex);
      const seen = [formatSpread(one, unit), formatSpread(other, unit)] as const;
      rows.push({ values, what: name, seen, question: questionOfSpreads(one, other, unit) });
    }
  }
  const [sought, otherSought] = [a, b].map((study) => study.sought && describeSought(study.sought));
  if (sought !== undefined && sought === otherSought && a.sought?.kind !== 'fact') {
    rows.push(shareRow(sought, foundShare));
  }
  for (const fact of factsIn([...first.runs, ...second.runs])) {
    rows.push(shareRow(fact, (runs) => factShare(runs, fact)));
  }
  return rows;
}

/**
 * A search says what to expect between the values that it tried. So a value that only the other study has is compared
 * with its two neighbours in the search.
 */
function compareWithSearch(group: Group, own: Study, search: Study, searchSide: 'A' | 'B'): readonly AskedRow[] {
  const { sought } = search;
  const [parameter = '', ...others] = search.varied;
  if (sought === undefined || (sought.kind !== 'fact' && !jsonEqual(sought, own.sought))) {
    return [];
  }
  const fixed = [...new Set([...others, ...Object.keys(group.values)])].filter((name) => name !== parameter);
  const alike = search.runs.filter(({ values }) => keyOf(values, fixed) === keyOf(group.values, fixed));
  const points = pointsOf(alike, parameter);
  const [amount, ...tried] = amountsOf([group.values[parameter] ?? '', ...points.map(({ text }) => text)]) ?? [];
  const index = tried.findIndex(({ value }) => amount !== undefined && value > amount.value);
  const lower = points[index - 1];
  const higher = points[index];
  if (lower === undefined || higher === undefined) {
    return [];
  }

  const expected = { count: lower.count + higher.count, of: lower.of + higher.of };
  const share = sought.kind === 'fact' ? factShare(group.runs, sought.name) : foundShare(group.runs);
  const inSearch = `${formatShare(expected)} at ${lower.text} and ${higher.text}`;
  const seen =
    searchSide === 'A' ? ([inSearch, formatShare(share)] as const) : ([formatShare(share), inSearch] as const);
  const what = sought.kind === 'fact' ? sought.name : describeSought(sought);
  // Between a value at which it never happened and one at which it did, the search expects neither.
  if (expected.count > 0 && expected.count < expected.of) {
    return [{ values: group.values, what, seen, question: OPEN_QUESTION }];
  }
  const question = searchSide === 'A' ? questionOfShares(expected, share) : questionOfShares(share, expected);
  return [{ values: group.values, what, seen, question }];
}

const LISTED_MAX = 10;

/** The result in sentences. The studies are called A and B. */
export function conclusionsOf({
  rows,
  unmatched,
  unmatchedMeasurements,
  warnings,
}: StudyComparison): readonly string[] {
  const combinations = new Set(rows.map(({ values }) => describeValues(values))).size;
  const withAgreement = (wanted: Agreement) => rows.filter(({ agreement }) => agreement === wanted);
  const rowText = ({ values, what, seen }: ComparedRow) =>
    `${[describeValues(values), what].filter(Boolean).join(': ')}: ${seen[0]} in A, ${seen[1]} in B`;
  const disagreeing = withAgreement('disagree');
  // The most doubtful ones come first, since the list is shortened.
  const seedsOf = ({ moreRuns }: ComparedRow) => (moreRuns === undefined ? Number.MAX_VALUE : Math.max(...moreRuns));
  const unclear = withAgreement('unclear').toSorted((a, b) => seedsOf(b) - seedsOf(a));

  const lines: string[] = [];
  if (rows.length === 0) {
    lines.push('The studies have no combination of values in common, so nothing can be compared.');
  } else if (disagreeing.length > 0) {
    lines.push(`The studies disagree in ${disagreeing.length} of ${counted(rows.length, 'comparison')}:`);
    lines.push(...shortened(disagreeing.map(rowText)).map((line) => `  ${line}`));
  } else if (unclear.length === rows.length) {
    lines.push('The studies have too few runs to say whether they agree.');
  } else {
    const agreeing = `${rows.length - unclear.length} of ${counted(rows.length, 'comparison')}`;
    lines.push(`The studies agree in ${agreeing}, at ${counted(combinations, 'combination')} of values.`);
  }
  if (unclear.length > 0) {
    lines.push(`There are too few runs for ${counted(unclear.length, 'comparison')}:`);
    lines.push(...shortened(unclear.map((row) => rowText(row) + adviceOf(row))).map((line) => `  ${line}`));
  }
  for (const [index, side] of ['A', 'B'].entries()) {
    const own = [...(unmatched[index] ?? []).map(describeValues), ...(unmatchedMeasurements[index] ?? [])];
    if (own.length > 0) {
      lines.push(`Only ${side} has: ${shortened(own).join('; ')}`);
    }
  }
  return [...lines, ...warnings];
}

function adviceOf({ moreRuns }: ComparedRow): string {
  const sides = ['A', 'B'].flatMap((side, index) => {
    const count = moreRuns?.[index] ?? 0;
    return count === 0 ? [] : `${counted(count, 'more seed')} in ${side}`;
  });
  return sides.length === 0 ? '' : `; about ${sides.join(' and ')} would tell`;
}

/** What people read for a row's `agreement`. */
export const describeAgreement = (agreement: Agreement): string =>
  agreement === 'unclear' ? 'too few runs' : agreement;

const shortened = (items: readonly string[]): readonly string[] =>
  items.length <= LISTED_MAX ? items : [...items.slice(0, LISTED_MAX), `and ${items.length - LISTED_MAX} more`];
