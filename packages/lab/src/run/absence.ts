// Why a measurement has no value.
import { formatDuration } from '@wherry/formats';
import type { Expectation } from '../experiments/experiment.ts';
import { hasGivenUp } from '../steps/giving-up.ts';
import type { Absence, StepResult } from './result.ts';

/** For an expectation of which one step has no moment. */
export function absenceOf(
  { to, from = to, measure }: Expectation,
  moments: ReadonlyMap<string, number>,
  steps: readonly StepResult[],
): Absence {
  const fromMs = moments.get(from);
  const last = steps.findLast(({ name }) => name === to);
  const problem = last?.problem ?? last?.ignoredProblem;
  if (measure !== 'time' || fromMs === undefined || last === undefined || problem === undefined) {
    return { kind: 'not-reached' };
  }
  // Any other failure of the step, such as a refused command, says nothing of how long the thing takes.
  return hasGivenUp(problem)
    ? { kind: 'not-within', ms: Math.round(last.endedMs - fromMs) }
    : { kind: 'not-measurable' };
}

/** @param absence undefined if the reason is not known */
export function describeAbsence(absence: Absence | undefined): string {
  switch (absence?.kind) {
    case 'not-within':
      return `not within ${formatDuration(absence.ms < 1_000 ? absence.ms : 1_000 * Math.floor(absence.ms / 1_000))}`;
    case 'not-reached':
      return 'not reached';
    case 'not-measurable':
      return 'not measurable';
    case undefined:
      return 'never';
  }
}
