import { join } from 'node:path';
import { writeAtomically } from '@wherry/daemon';
import { formatDuration } from '@wherry/formats';
import { table } from '@wherry/kubectl';
import { compareRuns, isVerdict, renderComparison, renderSurveyChanges, workloadChanges } from '@wherry/lab';
import type { Context } from '../context/context.ts';
import { listText } from './own-service/print-workloads.ts';
import { pageAssets, readRun, type Saved } from './runs.ts';

const sides = ['A', 'B'];

function yesOrNo(value: boolean | null): string {
  if (value === null) return 'not known';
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
  const both = [
    { name: first.name, result: readRun(first) },
    { name: second.name, result: readRun(second) },
  ] as const;
  const page = join(second.folder, `compared-with-${first.name}.html`);
  const results = both.map(({ result }) => result);
  const [changes] = workloadChanges(...both.map(({ name, result }) => ({ name, survey: result.survey })));
  if (changes !== undefined) {
    await writeAtomically(page, renderSurveyChanges(changes, results, pageAssets(context, 'compare.js')), 0o600);
    const text = `${listText(changes.title, changes.lines, context.terminal.columns)}\n\nPage: ${page}`;
    const json = { page, changes: changes.lines, ...compareRuns(both) };
    return out(output === 'json' ? JSON.stringify(json, undefined, 2) : text);
  }
  const comparison = compareRuns(both);
  await writeAtomically(page, renderComparison(comparison, results, pageAssets(context, 'compare.js')), 0o600);
  if (output === 'json') return out(JSON.stringify({ page, ...comparison }, undefined, 2));
  const { runs, expectations, invariants, facts, timeline } = comparison;
  const figures = expectations.map(({ what, observed, held, wanted }) => [
    what,
    ...observed.map((text, side) => (text === null ? '-' : `${text}${held[side] === false ? ' ✗' : ''}`)),
    wanted || 'only measured',
  ]);
  out(
    table(
      ['WHAT', first.name, second.name, 'EXPECTED'].map((name) => name.toUpperCase()),
      figures,
    ),
  );
  const described = runs.map(({ run, verdict, controlPlane }, side) => [sides[side] ?? '', run, verdict, controlPlane]);
  out(`\n${table(['', 'RUN', 'VERDICT', 'CONTROL PLANE'], described)}`);
  for (const [side, { notKnown }] of runs.entries()) {
    for (const line of notKnown) out(`${sides[side]}: ${line}`);
  }
  // Steps and expectations that passed in both runs would hide the rest.
  const shown = facts.filter((row) => !isVerdict(row) || row.values.includes(false));
  const answers = shown.map(({ fact, values }) => [fact, ...values.map(yesOrNo)]);
  out(`\n${table(['FACT', ...sides], answers)}`);
  const verdicts = invariants.map(({ id, verdicts }) => [id, ...verdicts.map((each) => each ?? '-')]);
  out(`\n${table(['INVARIANT', ...sides], verdicts)}`);
  const story = timeline.map(({ sinceOriginMs, side, lane, text }) => [
    formatDuration(sinceOriginMs),
    sides[side] ?? '',
    lane,
    text,
  ]);
  out(`\n${table(['SINCE THE FAULT', 'RUN', 'WHO', 'WHAT HAPPENED'], story)}\n\nPage: ${page}`);
}
