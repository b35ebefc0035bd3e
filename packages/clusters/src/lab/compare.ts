import { join } from 'node:path';
import { writeAtomically } from '@wherry/daemon';
import { columnsOf, fitTable, wrapAfter } from '@wherry/kubectl';
import {
  compareRuns,
  isVerdict,
  renderComparison,
  renderSurveyChanges,
  roughly,
  verdictMarks,
  workloadChanges,
} from '@wherry/lab';
import type { Context } from '../context/context.ts';
import { listText } from './own-service/print-workloads.ts';
import { pageAssets, readRun, type Saved } from './runs.ts';

const sides = ['A', 'B'];

function yesOrNo(value: boolean | null): string {
  if (value === null) {
    return 'not known';
  }
  return value ? 'yes' : 'no';
}

/** The page is saved beside the second run's report. */
export async function compareSavedRuns(
  context: Context,
  first: Saved,
  second: Saved,
  output: 'json' | undefined,
): Promise<void> {
  const { out } = context.terminal;
  const width = columnsOf(context);
  const table = (header: readonly string[], rows: readonly (readonly string[])[]) => fitTable(header, rows, width);
  const both = [
    { name: first.name, result: readRun(first) },
    { name: second.name, result: readRun(second) },
  ] as const;
  const page = join(second.folder, `compared-with-${first.name}.html`);
  const results = both.map(({ result }) => result);
  const [changes] = workloadChanges(...both.map(({ name, result }) => ({ name, survey: result.survey })));
  if (changes !== undefined) {
    await writeAtomically(page, renderSurveyChanges(changes, both, pageAssets(context, 'compare.js')), 0o600);
    const text = `${listText(changes.title, changes.lines, width)}\n\nPage: ${page}`;
    const json = { page, changes: changes.lines, ...compareRuns(both) };
    return out(output === 'json' ? JSON.stringify(json, undefined, 2) : text);
  }
  const comparison = compareRuns(both);
  await writeAtomically(page, renderComparison(comparison, results, pageAssets(context, 'compare.js')), 0o600);
  if (output === 'json') {
    return out(JSON.stringify({ page, ...comparison }, undefined, 2));
  }
  const { opening, runs, expectations, invariants, facts, timeline } = comparison;
  out(opening.map((text) => wrapAfter('', text, width ?? Infinity)).join('\n'));
  const figures = expectations.map(({ what, figures: ofBoth, wanted }) => [
    what,
    ...ofBoth.map((figure) => (figure === null ? '-' : `${verdictMarks[figure.verdict]} ${figure.text}`)),
    wanted || 'only measured',
  ]);
  if (figures.length > 0) {
    out(`\n${table(['WHAT', ...sides, 'EXPECTED'], figures)}`);
  }
  for (const [side, { run, verdict, controlPlane, notKnown }] of runs.entries()) {
    const details = [`Verdict: ${verdict}. ${controlPlane}.`, ...notKnown].join('\n');
    out(`\n${sides[side]}: ${run}\n${wrapAfter('   ', details, width ?? Infinity)}`);
  }
  // Steps and expectations that passed in both runs would hide the rest.
  const shown = facts.filter((row) => !isVerdict(row) || row.values.includes(false));
  const answers = shown.map(({ fact, values }) => [fact, ...values.map(yesOrNo)]);
  out(`\n${table(['FACT', ...sides], answers)}`);
  const verdicts = invariants.map(({ id, verdicts }) => [id, ...verdicts.map((each) => each ?? '-')]);
  out(`\n${table(['INVARIANT', ...sides], verdicts)}`);
  const story = timeline.map(({ sinceOriginMs, side, lane, text }) => [
    roughly(sinceOriginMs),
    sides[side] ?? '',
    lane,
    text,
  ]);
  out(`\n${table(['SINCE THE FAULT', 'RUN', 'WHO', 'WHAT HAPPENED'], story)}\n\nPage: ${page}`);
}
