// How the values of parameters change a file's steps: by `assumesDefaults`, and by `if`.
import { omit, suggest } from '@wherry/formats';
import { type GivenValues, type ParameterValues, quoted } from './parameters.ts';
import type { RawExpectation } from './parse-expectation.ts';
import type { RawStep } from './parse-steps.ts';
import { type ErrorAt, mapAll } from './read-file.ts';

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

/** The value with which a run plays none of those steps. */
const NONE = 'none';

/**
 * `if: { remedy: undo }` keeps a step only while a parameter has that value, so that one study can compare remedies.
 * @returns the steps that remain, and a maker of errors that takes their new positions
 * @throws BadExperiment for an unknown parameter, or a given value that no step names, since that is likely misspelt
 */
export function chosenSteps(
  steps: readonly RawStep[],
  values: ParameterValues,
  given: GivenValues,
  errorAt: ErrorAt,
): { readonly steps: readonly RawStep[]; readonly errorAt: ErrorAt } {
  const conditions = steps.flatMap((step, index) =>
    Object.entries(step.if ?? {}).map(([name, wanted]) => ({ index, name, wanted: [wanted].flat().map(String) })),
  );
  mapAll(conditions, ({ index, name }) => {
    if (!Object.hasOwn(values, name)) {
      throw errorAt(['steps', index, 'if'], `there is no parameter "${name}"${suggest(name, Object.keys(values))}`);
    }
    const named = [...new Set(conditions.flatMap((each) => (each.name === name ? each.wanted : []))), NONE];
    const text = String(values[name]);
    if (Object.hasOwn(given, name) && typeof values[name] === 'string' && !named.includes(text)) {
      throw errorAt(
        ['parameters', name],
        `"${name}" cannot be ${quoted(text)}: no "if" names that${suggest(text, named)}`,
      );
    }
  });
  const unmet = conditions.filter(({ name, wanted }) => !wanted.includes(String(values[name])));
  const kept = [...steps.entries()].filter(([index]) => !unmet.some((each) => each.index === index));
  return {
    steps: kept.map(([, step]) => omit(step, 'if')),
    errorAt([key = '', position, ...rest], problem) {
      const written = key === 'steps' && typeof position === 'number' ? kept[position]?.[0] : position;
      return errorAt(written === undefined ? [key] : [key, written, ...rest], problem);
    },
  };
}
