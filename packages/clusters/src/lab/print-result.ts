// What `wherry lab run` prints about each step and each check: into a pipe, or with --verbose.
import {
  answerOf,
  answerParagraphs,
  describeHits,
  differenceLines,
  figureOf,
  isAsExpected,
  isWorthTelling,
  partLines,
  type RunResult,
  roughly,
  runWorkloadTables,
  type StepResult,
  stepMs,
  tellStory,
  verdictMarks,
} from '@wherry/lab';
import type { Context } from '../context/context.ts';
import { upstreamText } from './measured.ts';
import { workloadsText } from './own-service/print-workloads.ts';

/** How many problems are printed for each invariant. */
const PROBLEMS_SHOWN_MAX = 10;

/** Begins a line about a wait that a measured time has met. */
export const UNLIKE_KUBERNETES = 'Unlike Kubernetes:';

export function stepLine(step: StepResult): string {
  const { what, problem, ignoredProblem } = step;
  if (ignoredProblem !== undefined) {
    return `  - ${what}${step.isNotKnown ? '' : ' (optional)'}: ${indented(ignoredProblem)}`;
  }
  const took = roughly(stepMs(step));
  return problem === undefined ? `  ✓ ${what} (${took})` : `  ✗ ${what}: ${indented(problem)}`;
}

const indented = (problem: string): string => problem.replaceAll('\n', '\n    ');

function invariantLine(invariant: RunResult['invariants'][number]): string {
  const { what, unchecked, isViolationExpected } = invariant;
  const mark = isAsExpected(invariant) ? '✓' : '✗';
  const reason = unchecked === undefined ? '' : ` (not checked: ${unchecked})`;
  if (isViolationExpected) {
    return `${mark} expected to be violated: ${what}${reason}`;
  }
  return `${unchecked === undefined ? mark : '-'} ${what}${reason}`;
}

export function invariantLines(invariant: RunResult['invariants'][number]): readonly string[] {
  const problems = invariant.problems.slice(0, PROBLEMS_SHOWN_MAX).flatMap((problem) => problem.split('\n'));
  return [invariantLine(invariant), ...problems.map((line) => `    ${line}`)];
}

export function expectationLine(expectation: RunResult['expectations'][number]): string {
  const { name, text, bound, verdict } = figureOf(expectation);
  const upstream = upstreamText(expectation);
  const details = [bound, upstream && `upstream: ${upstream}`].filter(Boolean).join('; ');
  return `${verdictMarks[verdict]} ${name}: ${text}${details && ` (${details})`}`;
}

/** @param listsSteps false if they were printed as they ended */
export function printResult({ terminal }: Context, result: RunResult, listsSteps: boolean): void {
  const { steps, expectations, effects, invariants, facts, host, verdict, simulated, seed, trace } = result;
  const answer = answerOf(result, tellStory(result));
  const parts = [
    ...answerParagraphs(answer),
    effects.filter(({ text }) => !answer.followed.includes(text)).map(({ text }) => `  ${text}`),
    listsSteps ? steps.map(stepLine) : [],
    [
      ...result.faults.map((fault) => `• hits of the fault ${fault.what}: ${describeHits(fault)}`),
      ...expectations.filter(isWorthTelling).flatMap((each) => [expectationLine(each), ...partLines(each.parts ?? [])]),
      ...differenceLines(expectations).map((line) => `${UNLIKE_KUBERNETES} ${line}`),
      ...invariants.flatMap(invariantLines),
    ],
  ];
  const text = parts.filter((lines) => lines.length > 0).map((lines) => lines.join('\n'));
  terminal.out(`${listsSteps ? '' : '\n'}${text.join('\n\n')}`);
  for (const table of runWorkloadTables(result)) {
    terminal.out(`\n${workloadsText(table)}`);
  }
  if (facts !== undefined) {
    const observed = [...facts.observed, ...(facts.incomplete ? ['other facts about the daemons are not known'] : [])];
    terminal.out(`\nObserved: ${observed.join('; ') || 'none of the facts'}`);
  }
  if (simulated) {
    terminal.out(`\nSimulated: all times are virtual. Seed ${seed}, trace ${trace}`);
  }
  if (verdict !== 'inconclusive') {
    terminal.out(`\nThe run ${verdict}.`);
  }
  if (host === undefined) {
    return;
  }
  const load = `load ${host.load} on ${host.cores} ${host.cores === 1 ? 'core' : 'cores'}`;
  const overloadNote = `\nInconclusive: the host was overloaded (${load}), so the missed times may be the host's and not the cluster's.`;
  terminal.out(verdict === 'inconclusive' ? overloadNote : `Host: ${load}${host.overloaded ? ', overloaded' : ''}`);
}
