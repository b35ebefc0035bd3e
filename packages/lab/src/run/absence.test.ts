import { expect, test } from 'vitest';
import { absenceOf } from './evaluate.ts';
import { describeAbsence } from './figure.ts';

const expectation = { measure: 'time', from: 'killed', to: 'back' };
const killed = new Map([['killed', 1_000]]);
const back = (failure) => [{ name: 'back', endedMs: 61_400, ...failure }];

test.each([
  ['not within 1m0s', killed, back({ ignoredProblem: 'not within 60000 ms: 1 of 2 are ready' })],
  ['not within 1m0s', killed, back({ problem: 'the command exited with code 1: timed out waiting for the condition' })],
  ['not measurable', killed, back({ problem: 'the command exited with code 1: unknown flag' })],
  ['not reached', killed, []],
  ['not reached', new Map(), back({ problem: 'not within 60000 ms' })],
])('a time without a value is %s', (text, moments, steps) => {
  expect(describeAbsence(absenceOf(expectation, moments, steps))).toBe(text);
});
