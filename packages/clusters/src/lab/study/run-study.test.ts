import { expect, test } from 'vitest';
import { exitCodeOf } from './run-study.ts';

const passed = { verdict: 'passed', values: {} };
const failed = { verdict: 'failed', values: {} };
const crashed = { verdict: 'crashed', values: {} };

test.each([
  ['all runs pass', [passed, passed], 0],
  ['a run fails', [passed, failed], 2],
  ['a run crashes', [passed, crashed], 2],
  ['all runs crash', [crashed, crashed], 1],
])('the exit code of a study in which %s', (_, runs, code) => {
  expect(exitCodeOf({ runs, varied: [] })).toBe(code);
});

test.each([
  ['a failed run shows what is sought', { ...failed, found: true }, 0],
  ['a run ends before it can tell', failed, 2],
])('the exit code of a search in which %s', (_, run, code) => {
  expect(exitCodeOf({ runs: [{ ...passed, found: false }, run], sought: 'failed', varied: [] })).toBe(code);
});
