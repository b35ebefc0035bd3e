import { relative } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import type { JsonTestResult, JsonTestResults } from 'vitest/reporters';
import { repository } from '../../tests/harness/repository.ts';

/** The result of a suite. */
export interface Outcome {
  readonly name: string;
  readonly seconds: number;
  readonly passed: number;
  /** One text for each failure. */
  readonly failures: readonly string[];
  /** Skipped tests, with the reasons. */
  readonly leftOut: readonly string[];
}

export type Counts = Omit<Outcome, 'name' | 'seconds'>;

/** Characters of a failure that the summary repeats. */
const FAILURE_MAX = 2_000;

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
    failures: failures.length === 0 && otherwise !== undefined ? [withOutput(otherwise, output)] : failures,
    leftOut: files.flatMap(skippedOf),
  };
}

/** A program other than vitest counts as one test. */
export function countsOfProgram(problem: string | undefined, output: string): Counts {
  const failures = problem === undefined ? [] : [withOutput(problem, output)];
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
function failuresOf({ name, status, message, assertionResults }: JsonTestResult, output: string): readonly string[] {
  const text = (where: string, what: string): string => `${where}\n${what.slice(0, FAILURE_MAX)}`;
  const file = relative(repository, name);
  const failed = assertionResults.filter((test) => test.status === 'failed');
  if (failed.length === 0 && status === 'failed') return [message ? text(file, message) : withOutput(file, output)];
  return failed.map((test) => text(`${file} > ${test.fullName}`, (test.failureMessages ?? []).join('\n')));
}

function skippedOf({ name, assertionResults }: JsonTestResult): readonly string[] {
  const skipped = assertionResults.filter(({ status }) => status !== 'passed' && status !== 'failed');
  return skipped.length === 0 ? [] : [`${skipped.length} skipped in ${relative(repository, name)}`];
}

export function duration(seconds: number): string {
  const whole = Math.round(seconds);
  return `${Math.floor(whole / 60)}:${String(whole % 60).padStart(2, '0')}`;
}

/**
 * The end of a run's output, whose last line is `N passed, N failed`. Failures are repeated here, because often only
 * the end of a long output is kept.
 * @param elsewhere what other commands run
 */
export function summaryOf(outcomes: readonly Outcome[], seconds: number, elsewhere: readonly string[]): string {
  const width = Math.max(...outcomes.map(({ name }) => name.length));
  const counted = (passed: number, failed: number): string => `${passed} passed, ${failed} failed`;
  const failures = outcomes.flatMap(({ name, failures }) => failures.map((text) => `FAILED ${name}: ${text}\n`));
  const leftOut = [...outcomes.flatMap(({ name, leftOut }) => leftOut.map((why) => `${name}: ${why}`)), ...elsewhere];
  return [
    ...failures,
    `Suites (${duration(seconds)} in all):`,
    ...outcomes.map(
      ({ name, seconds, passed, failures }) =>
        `  ${name.padEnd(width)} ${duration(seconds).padStart(6)}  ${counted(passed, failures.length)}`,
    ),
    ...(leftOut.length === 0 ? [] : ['', 'Left out:', ...leftOut.map((line) => `  ${line}`)]),
    '',
    `${counted(
      outcomes.reduce((total, { passed }) => total + passed, 0),
      failures.length,
    )}\n`,
  ].join('\n');
}
