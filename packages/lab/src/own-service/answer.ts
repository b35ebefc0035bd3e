// The answer of `own-service` as people read it, and what differs between two of them.
import { describeBounds, hasBound, holdsDrain, isShort } from '../workloads/bounds.ts';
import type { WorkloadResult } from '../workloads/harm.ts';
import { cellOf, worseOf } from '../workloads/harm-table.ts';
import { type Survey, type SurveyFault, type SurveyRow, surveyFaults, TIME_STEP_MS } from '../workloads/survey.ts';
import { breachesOf, hazardsOf } from './hazards.ts';

export interface SurveyAnswer {
  readonly hazards: readonly string[];
  readonly title: string;
  readonly headings: readonly string[];
  readonly rows: readonly (readonly string[])[];
  /** The verdict, and then each workload that has exceeded the bound. There is a verdict only if a bound was given. */
  readonly verdict: readonly string[];
}

const headings = ['workload', 'pods', 'budget', 'drain', 'dead node', 'lost zone'];
const NO_HAZARD = 'No hazard was found, which does not show that the application is safe.';

export function answerOfSurvey(survey: Survey): SurveyAnswer {
  const hazards = hazardsOf(survey);
  return {
    hazards: hazards.length > 0 ? hazards : [NO_HAZARD],
    title: 'The fewest ready pods of each workload, in its own worst case, and the adjusted time without any',
    headings,
    rows: survey.rows.map(cellsOf),
    verdict: verdictOf(survey),
  };
}

/** Combines the surveys of several seeds into one that has each workload's worst results. */
export function worstSurvey(first: Survey, ...others: readonly Survey[]): Survey {
  const rows = first.rows.map((row) => {
    const same = others.flatMap((survey) => survey.rows.filter(({ workload }) => workload === row.workload));
    const worst = (fault: SurveyFault) => same.reduce((known, each) => worseOf(known, each[fault]), row[fault]);
    return { ...row, drain: worst('drain'), death: worst('death'), zone: worst('zone') };
  });
  return { ...first, rows };
}

/** A line for each row that differs, one that counts the others, and then the findings that came or went. */
export function changesBetween(before: Survey, after: Survey): readonly string[] {
  const rowIn = ({ rows }: Survey, workload: string) => rows.find((row) => row.workload === workload);
  const workloads = new Set([...before.rows, ...after.rows].map(({ workload }) => workload));
  const changed = [...workloads].flatMap((workload) => {
    const change = changeOf(rowIn(before, workload), rowIn(after, workload));
    return change === '' ? [] : `${workload}: ${change}`;
  });
  const same = workloads.size - changed.length;
  const others = same === 1 ? 'The other row is the same.' : `The other ${same} rows are the same.`;
  // The figures in the findings differ by chance.
  const formOf = (finding: string) => finding.replace(/\d[\d.hms]*|, here of .*/g, '');
  const onlyIn = (one: Survey, other: Survey) =>
    one.findings.filter((finding) => !other.findings.map(formOf).includes(formOf(finding)));
  return [
    ...(changed.length === 0 ? ['No row has changed.'] : [...changed, ...(same > 0 ? [others] : [])]),
    ...onlyIn(before, after).map((finding) => `Gone: ${finding}`),
    ...onlyIn(after, before).map((finding) => `New: ${finding}`),
  ];
}

function changeOf(before: SurveyRow | undefined, after: SurveyRow | undefined): string {
  if (after === undefined) {
    return 'removed';
  }
  const later = cellsOf(after);
  if (before === undefined) {
    return `new, with ${headings
      .map((heading, index) => `${heading} "${later[index]}"`)
      .slice(1)
      .join(', ')}`;
  }
  // A time near the edge of a step can be rounded either way.
  const alike = (one: WorkloadResult, other: WorkloadResult): WorkloadResult =>
    Math.abs(one.withoutAnyMs - other.withoutAnyMs) <= TIME_STEP_MS
      ? { ...one, withoutAnyMs: other.withoutAnyMs }
      : one;
  const aligned = {
    ...before,
    ...Object.fromEntries(surveyFaults.map((each) => [each, alike(before[each], after[each])])),
  };
  const earlier = cellsOf(before);
  return cellsOf(aligned)
    .flatMap((cell, index) =>
      cell === later[index] ? [] : `${headings[index]} from "${earlier[index]}" to "${later[index]}"`,
    )
    .join(', ');
}

function cellsOf(row: SurveyRow): readonly string[] {
  const cells = surveyFaults.map((fault) => cellOf(row[fault]));
  return [row.workload, String(row.death.wanted), row.budgets.join(' and ') || 'none', ...cells];
}

function verdictOf(survey: Survey): readonly string[] {
  if (!hasBound(survey)) {
    return [];
  }
  const bound = describeBounds(survey);
  const breaches = breachesOf(survey);
  return breaches.length === 0
    ? [`✓ The run passed: all pods came back, and no workload was without one for longer than its bound (${bound}).`]
    : [`✗ The run failed. All pods must come back, and the bound on the time without one is ${bound}:`, ...breaches];
}

/** One line for each workload of both versions that does worse in the later one. */
export function regressionsBetween(before: Survey, after: Survey): readonly string[] {
  // A workload that is only scaled down keeps fewer pods, and loses no more of them.
  const isWorse = (earlier: WorkloadResult, later: WorkloadResult): boolean =>
    later.wanted > 0 &&
    ((later.fewest === 0 && earlier.fewest > 0) ||
      (later.after === 0 && earlier.after > 0) ||
      (earlier.after > 0 && later.withoutAnyMs > earlier.withoutAnyMs + TIME_STEP_MS) ||
      (isShort(later) && !isShort(earlier) && earlier.fewest > 0) ||
      (holdsDrain(later) && !holdsDrain(earlier)));
  return after.rows.flatMap((row) => {
    const first = before.rows.find(({ workload }) => workload === row.workload);
    const worse = surveyFaults.filter((fault) => first !== undefined && isWorse(first[fault], row[fault]));
    const names = worse.map((fault) => `"${headings[headings.indexOf('drain') + surveyFaults.indexOf(fault)]}"`);
    return worse.length === 0 ? [] : `${row.workload} does worse under ${names.join(' and ')}`;
  });
}
