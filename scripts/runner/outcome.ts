import { relative } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import type { JsonTestResult, JsonTestResults } from 'vitest/node';
import { repository } from '../../tests/harness/repository.ts';
import { SEED_VARIABLE } from '../../tests/harness/seed.ts';

/** The result of a suite. */
export interface Outcome {
  readonly name: string;
  readonly seconds: number;
  readonly passed: number;
  readonly failures: readonly Failure[];
  /** Skipped tests, with the reasons. */
  readonly leftOut: readonly string[];
  /** The files and folders with its output and its daemons' logs. */
  readonly logs?: readonly string[];
}

export interface Failure {
  readonly text: string;
  /** When it happened, as `Date.now()`. Absent where that is not known. */
  readonly atMs?: number | undefined;
}

export type Counts = Pick<Outcome, 'passed' | 'failures' | 'leftOut'>;

/** Characters of a failure that the summary repeats. */
const FAILURE_MAX = 2_000;
const FIRST_CAUSE_LINES = 3;

/**
 * @param report vitest's; a crash leaves none
 * @param problem how the process failed, if it did. Without a failed test that counts as one failure.
 * @param output what the process printed
 */
export function countsOf(report: JsonTestResults | undefined, problem: string | undefined, output: string): Counts {
  const files = report?.testResults ?? [];
  const failures = files.flatMap((file) => failuresOf(file, output));
  const otherwise = problem ?? (report === undefined ? 'vitest wrote no report' : undefined);
  return {
    passed: report?.numPassedTests ?? 0,
    failures: failures.length === 0 && otherwise !== undefined ? [{ text: withOutput(otherwise, output) }] : failures,
    leftOut: files.flatMap(skippedOf),
  };
}

/** A program other than vitest counts as one test. */
export function countsOfProgram(problem: string | undefined, output: string): Counts {
  const failures = problem === undefined ? [] : [{ text: withOutput(problem, output) }];
  return { passed: 1 - failures.length, failures, leftOut: [] };
}

/**
 * Adds the cause to a failure for which the report has none: the hook of a `describe`, an unhandled error, or a
 * program's exit code. vitest prints the first two below a heading; otherwise the end of the output is taken.
 */
function withOutput(failure: string, output: string): string {
  const text = stripVTControlCharacters(output).trim();
  const [, belowHeading] = text.split(/^⎯+ (?:Failed Suites \d+|Unhandled Errors) ⎯+$/m);
  return `${failure}\n${belowHeading?.trim().slice(0, FAILURE_MAX) ?? text.slice(-FAILURE_MAX)}`.trim();
}

/** A file's failed tests, or why it could not run. */
function failuresOf(result: JsonTestResult, output: string): readonly Failure[] {
  const { name, status, message, assertionResults, startTime, endTime } = result;
  const text = (where: string, what: string): string => `${where}\n${what.slice(0, FAILURE_MAX)}`;
  const file = relative(repository, name);
  // The report has only each test's duration, and the tests of a file run in order.
  let atMs = startTime;
  const failures = assertionResults.flatMap((test) => {
    atMs += test.duration ?? 0;
    const messages = (test.failureMessages ?? []).join('\n');
    return test.status === 'failed' ? [{ text: text(`${file} > ${test.fullName}`, messages), atMs }] : [];
  });
  if (failures.length > 0 || status !== 'failed') {
    return failures;
  }
  // Without a test that has run, the times are those of the whole run.
  const hasRun = assertionResults.some((test) => test.status === 'passed');
  return [{ text: message ? text(file, message) : withOutput(file, output), atMs: hasRun ? endTime : undefined }];
}

function skippedOf({ name, assertionResults }: JsonTestResult): readonly string[] {
  const skipped = assertionResults.filter(({ status }) => status !== 'passed' && status !== 'failed');
  return skipped.length === 0 ? [] : [`${skipped.length} skipped in ${relative(repository, name)}`];
}

export function duration(seconds: number): string {
  const whole = Math.round(seconds);
  return `${Math.floor(whole / 60)}:${String(whole % 60).padStart(2, '0')}`;
}

export interface RunFacts {
  readonly seconds: number;
  /** What other commands run. */
  readonly elsewhere: readonly string[];
  /** Undefined for the gate's fixed seed. */
  readonly seed: number | undefined;
}

/**
 * The end of a run's output, whose last line is `N passed, N failed`. Failures are repeated here in the order in which
 * they happened, and the first once more at the end, because often only the end of a long output is kept.
 */
export function summaryOf(outcomes: readonly Outcome[], { seconds, elsewhere, seed }: RunFacts): string {
  const width = Math.max(0, ...outcomes.map(({ name }) => name.length));
  const counted = (passed: number, failed: number): string => `${passed} passed, ${failed} failed`;
  const failures = outcomes
    .flatMap(({ name, logs = [], failures }) => failures.map((failure) => ({ name, logs, ...failure })))
    .toSorted((a, b) => (a.atMs ?? Number.MAX_VALUE) - (b.atMs ?? Number.MAX_VALUE));
  const firstCause = failures.slice(0, 1).flatMap(({ name, text, logs }) => {
    const lines = [...text.split('\n').slice(0, FIRST_CAUSE_LINES), ...logs.map((path) => `See ${path}`)];
    return ['', `First failure, in ${name}:`, ...lines.map((line) => `  ${line}`)];
  });
  const leftOut = [...outcomes.flatMap(({ name, leftOut }) => leftOut.map((why) => `${name}: ${why}`)), ...elsewhere];
  const passed = outcomes.reduce((total, outcome) => total + outcome.passed, 0);
  return [
    ...failures.map(({ name, text }) => `FAILED ${name}: ${text}\n`),
    `Suites (${duration(seconds)} in all):`,
    ...outcomes.map(
      ({ name, seconds, passed, failures }) =>
        `  ${name.padEnd(width)} ${duration(seconds).padStart(6)}  ${counted(passed, failures.length)}`,
    ),
    ...(leftOut.length === 0 ? [] : ['', 'Left out:', ...leftOut.map((line) => `  ${line}`)]),
    ...(seed === undefined ? [] : ['', `To repeat with the same inputs: ${SEED_VARIABLE}=${seed}`]),
    ...firstCause,
    '',
    `${counted(passed, failures.length)}\n`,
  ].join('\n');
}
