// Where two studies agree, and where they do not.
import { jsonEqual } from '@wherry/formats';
import { describeValues, type ParameterValues } from '../experiments/parameters.ts';
import { counted } from '../story/statement.ts';
import { amountsOf } from './amount.ts';
import { frequencyOf, pointsOf } from './search.ts';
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
  type Spread,
  shareOf,
  spreadOf,
} from './statistics.ts';
import { loadWarnings, type Measurement, type Study } from './study.ts';

/** Two ranges agree unless the gap between them exceeds this share of the larger median, and for times this much too. */
const GAP_SHARE_MAX = 0.1;
const GAP_SECONDS_MAX = 0.5;

export const COMPARISON_RULE = `Measurements disagree if their ranges are more than ${100 * GAP_SHARE_MAX}% apart, and times also more than ${GAP_SECONDS_MAX}s. Anything else disagrees if one study always saw it and the other never. It is unclear if only one study saw both outcomes, or one has no result.`;

type Agreement = 'agree' | 'unclear' | 'disagree';

export interface StudyComparison {
  /** The parameters by which runs are matched: those that either study varies. */
  readonly matchedBy: readonly string[];
  /** For each combination that both have: the verdicts, each measurement of both, and each fact. */
  readonly rows: readonly ComparedRow[];
  /** For each study, the combinations that only it has. */
  readonly unmatched: readonly (readonly ParameterValues[])[];
  /** For each study, the measurements that only it has. */
  readonly unmatchedMeasurements: readonly (readonly string[])[];
  /** For each study, the fixed parameters whose values differ in the other. */
  readonly differingValues: readonly ParameterValues[];
  /** Why a difference may not be one between the clusters. */
  readonly warnings: readonly string[];
}

interface ComparedRow {
  readonly values: ParameterValues;
  readonly what: string;
  /** What each study saw, as in its table. */
  readonly seen: readonly [string, string];
  readonly agreement: Agreement;
}

export function compareStudies(a: Study, b: Study): StudyComparison {
  const shared = a.parameters.filter((name) => b.parameters.includes(name));
  const matchedBy = [...new Set([...a.varied, ...b.varied])].filter((name) => shared.includes(name));
  const groupsOfA = groupsOf(a.runs, matchedBy);
  const groupsOfB = groupsOf(b.runs, matchedBy);
  const rows = groupsOfA.flatMap((group) => {
    const other = groupsOfB.find(({ key }) => key === group.key);
    return other === undefined ? compareWithSearch(group, a, b, 'B') : compareGroups(a, group, b, other);
  });
  for (const group of groupsOfB.filter(({ key }) => !groupsOfA.some((other) => other.key === key))) {
    rows.push(...compareWithSearch(group, b, a, 'A'));
  }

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
  return {
    matchedBy,
    rows,
    unmatched: [without(groupsOfA, groupsOfB), without(groupsOfB, groupsOfA)],
    unmatchedMeasurements: [onlyIn(a, b), onlyIn(b, a)],
    differingValues: [differingIn(valuesOfA), differingIn(valuesOfB)],
    warnings: [...loadWarnings(a).map((text) => `A: ${text}`), ...loadWarnings(b).map((text) => `B: ${text}`)],
  };
}

export const indexOfMeasurement = ({ measurements }: Study, { name, unit }: Measurement): number =>
  measurements.findIndex((each) => each.name === name && each.unit === unit);

function compareGroups(a: Study, first: Group, b: Study, second: Group): readonly ComparedRow[] {
  const { values } = first;
  const shareRow = (what: string, shareIn: (runs: Group['runs']) => Share): ComparedRow => {
    const one = shareIn(first.runs);
    const other = shareIn(second.runs);
    return { values, what, seen: [formatShare(one), formatShare(other)], agreement: compareShares(one, other) };
  };

  const rows = [shareRow('passed', (runs) => shareOf(runs, ({ verdict }) => verdict === 'passed'))];
  for (const [index, measurement] of a.measurements.entries()) {
    const otherIndex = indexOfMeasurement(b, measurement);
    if (otherIndex !== -1) {
      const { name, unit } = measurement;
      const one = spreadOf(first.runs, index);
      const other = spreadOf(second.runs, otherIndex);
      const seen = [formatSpread(one, unit), formatSpread(other, unit)] as const;
      rows.push({ values, what: name, seen, agreement: compareSpreads(one, other, unit) });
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
function compareWithSearch(group: Group, own: Study, search: Study, searchSide: 'A' | 'B'): readonly ComparedRow[] {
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
  return [{ values: group.values, what, seen, agreement: compareShares(expected, share) }];
}

function compareShares(one: Share, other: Share): Agreement {
  if (one.of === 0 || other.of === 0) {
    return 'unclear';
  }
  const frequencies = [frequencyOf(one), frequencyOf(other)];
  if (frequencies[0] === frequencies[1]) {
    return 'agree';
  }
  return frequencies.includes('sometimes') ? 'unclear' : 'disagree';
}

function compareSpreads(one: Spread, other: Spread, unit: Measurement['unit']): Agreement {
  if (one.range !== undefined && other.range !== undefined) {
    const gap = Math.max(one.range.least - other.range.most, other.range.least - one.range.most);
    const largerMedian = Math.max(Math.abs(one.range.median), Math.abs(other.range.median));
    if (gap > GAP_SHARE_MAX * largerMedian && (unit !== 's' || gap > GAP_SECONDS_MAX)) {
      return 'disagree';
    }
  }
  return compareShares(one.never, other.never);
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
  const unclear = withAgreement('unclear');

  const lines: string[] = [];
  if (rows.length === 0) {
    lines.push('The studies have no combination of values in common, so nothing can be compared.');
  } else if (disagreeing.length > 0) {
    lines.push(`The studies disagree in ${disagreeing.length} of ${counted(rows.length, 'comparison')}:`);
    lines.push(...shortened(disagreeing.map(rowText)).map((line) => `  ${line}`));
  } else {
    const agreeing = `${rows.length - unclear.length} of ${counted(rows.length, 'comparison')}`;
    lines.push(`The studies agree in ${agreeing}, at ${counted(combinations, 'combination')} of values.`);
  }
  if (unclear.length > 0) {
    lines.push('These are unclear, and more seeds may tell:');
    lines.push(...shortened(unclear.map(rowText)).map((line) => `  ${line}`));
  }
  for (const [index, side] of ['A', 'B'].entries()) {
    const own = [...(unmatched[index] ?? []).map(describeValues), ...(unmatchedMeasurements[index] ?? [])];
    if (own.length > 0) {
      lines.push(`Only ${side} has: ${shortened(own).join('; ')}`);
    }
  }
  return [...lines, ...warnings];
}

const shortened = (items: readonly string[]): readonly string[] =>
  items.length <= LISTED_MAX ? items : [...items.slice(0, LISTED_MAX), `and ${items.length - LISTED_MAX} more`];
