// What `assumesDefaults` does in a run whose parameters have other values.
import { omit } from '@wherry/formats';
import type { RawExpectation } from './parse-expectation.ts';
import type { RawStep } from './parse-steps.ts';

/** Longer than any of Kubernetes' timers with a likely value. */
const WITHIN = '15m';

/** @param isFileMarked whether the file as a whole assumes the defaults */
export function stepForOtherValues(step: RawStep, isFileMarked: boolean): RawStep {
  const change = (each: RawStep) => stepForOtherValues(each, isFileMarked);
  const parallel = step.parallel?.map((branch) => (Array.isArray(branch) ? branch.map(change) : change(branch)));
  const changed = parallel === undefined ? step : { ...step, parallel };
  if (step.assumesDefaults === true) {
    return { ...changed, optional: true };
  }
  const waitsLonger = isFileMarked && step.until !== undefined && step.optional !== true;
  return waitsLonger ? { ...changed, within: WITHIN } : changed;
}

export const asMeasurement = (expectation: RawExpectation): RawExpectation =>
  omit(expectation, 'atLeast', 'atMost', 'upstream', 'source');
