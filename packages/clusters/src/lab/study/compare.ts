import { join } from 'node:path';
import { writeAtomically } from '@wherry/daemon';
import { columnsOf, fitTable, wrapAfter } from '@wherry/kubectl';
import { Failure } from '@wherry/kubectl/failure';
import {
  COMPARISON_RULE,
  compareStudies,
  conclusionsOf,
  describeAgreement,
  describeValue,
  describeValues,
  renderStudyComparison,
} from '@wherry/lab';
import type { Context } from '../../context/context.ts';
import { compareSavedRuns } from '../compare.ts';
import { findSaved, readStudy, type Saved, studyAssets } from '../runs.ts';

const sides = ['A', 'B'];

/** `wherry lab compare`. The page is saved beside that of the second run or study. */
export function compare(context: Context, names: readonly [string, string], output: 'json' | undefined): Promise<void> {
  const first = findSaved(context, names[0]);
  const second = findSaved(context, names[1]);
  if (first.kind !== second.kind) {
    throw new Failure(
      `Cannot compare the ${first.kind} ${first.name} with the ${second.kind} ${second.name}: name two runs or two studies. --seeds 1 makes a study of one run`,
    );
  }
  const compareBoth = first.kind === 'run' ? compareSavedRuns : compareSavedStudies;
  return compareBoth(context, first, second, output);
}

async function compareSavedStudies(
  context: Context,
  first: Saved,
  second: Saved,
  output: 'json' | undefined,
): Promise<void> {
  const { out } = context.terminal;
  const both = [
    { name: first.name, study: readStudy(first) },
    { name: second.name, study: readStudy(second) },
  ] as const;
  const comparison = compareStudies(both[0].study, both[1].study);
  const page = join(second.folder, `compared-with-${first.name}.html`);
  await writeAtomically(page, renderStudyComparison(both, comparison, studyAssets(context)));
  if (output === 'json') {
    const studies = both.map(({ name, study }) => ({ study: name, experiment: study.experiment, mode: study.mode }));
    out(JSON.stringify({ page, studies, ...comparison }, undefined, 2));
    return;
  }

  const { matchedBy, rows, differingValues } = comparison;
  const width = columnsOf(context);
  const wrapped = (text: string) => wrapAfter(/^ */.exec(text)?.[0] ?? '', text.trimStart(), width ?? Infinity);
  out([...comparison.opening, ...conclusionsOf(comparison)].map(wrapped).join('\n'));
  for (const [side, { name, study }] of both.entries()) {
    const mode = [study.mode, describeValues(differingValues[side] ?? {})].filter(Boolean).join(', ');
    out(`\n${sides[side]}: ${name}\n${wrapped(`   ${mode}`)}`);
  }
  if (rows.length > 0) {
    const cells = rows.map(({ values, what, seen, agreement }) => [
      ...matchedBy.map((name) => describeValue(values[name] ?? '')),
      what,
      ...seen,
      agreement === 'agree' ? '' : `${agreement === 'disagree' ? '✗' : '?'} ${describeAgreement(agreement)}`,
    ]);
    out(`\n${fitTable([...matchedBy.map((name) => name.toUpperCase()), 'WHAT', ...sides, ''], cells, width)}`);
  }
  out(`\n${wrapped(COMPARISON_RULE)}`);
  out(`\nPage: ${page}`);
}
