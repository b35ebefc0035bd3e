// What validation finds. Checks append to a list instead of returning one: a good object allocates nothing.
import {
  duplicate as duplicateField,
  type FieldError,
  forbiddenField,
  internalFieldError,
  invalidValue,
  notFoundValue,
  notSupported as notSupportedField,
  required as requiredField,
  tooLong as tooLongField,
  tooMany as tooManyField,
} from '@wherry/api';

export type Findings = FieldError[];

/** Of one object. Each item of a long list can be wrong in many ways, and each finding can repeat a long value. */
const FINDINGS_MAX = 1_000;
const TEXT_LENGTH_MAX = 4 << 20;

/** What the validation that is running has found; it is synchronous, so there is at most one. */
let running: { readonly findings: Findings; textLength: number } | undefined;

class TooManyFindings extends Error {}

/** Runs a validation, and ends it once it has found more than an answer can hold. */
export function withErrorLimit(validate: () => readonly FieldError[]): readonly FieldError[] {
  const findings: Findings = [];
  running = { findings, textLength: 0 };
  try {
    return validate();
  } catch (error) {
    if (error instanceof TooManyFindings) return findings;
    throw error;
  } finally {
    running = undefined;
  }
}

function counted<Given extends unknown[]>(make: (...given: Given) => FieldError): (...given: Given) => FieldError {
  return (...given) => {
    const finding = make(...given);
    if (running === undefined) return finding;
    running.textLength += finding.field.length + finding.message.length;
    if (running.findings.push(finding) >= FINDINGS_MAX || running.textLength > TEXT_LENGTH_MAX)
      throw new TooManyFindings();
    return finding;
  };
}

export const duplicate = counted(duplicateField);
export const forbidden = counted(forbiddenField);
export const internal = counted(internalFieldError);
export const invalid = counted(invalidValue);
export const notSupported = counted(notSupportedField);
export const required = counted(requiredField);
export const tooMany = counted(tooManyField);

/** `detail` for the few places where upstream says what could have been meant. */
export function notFound(path: string, value: unknown, detail = ''): FieldError {
  const error = notFoundValue(path, value);
  return detail === '' ? error : { ...error, message: `${error.message}: ${detail}` };
}

/** The value is not repeated in the text, so that an oversized one does not come back to the client. */
export function tooLong(path: string, _value: unknown, lengthMax: number): FieldError {
  return tooLongField(path, lengthMax);
}

/** An invalid value whose text does not repeat it. */
export function invalidWithoutValue(path: string, detail: string): FieldError {
  return { type: 'FieldValueInvalid', field: path, message: `Invalid value: ${detail}` };
}

/** A duplicate that says which pair or rule made it one. */
export function duplicateBecause(path: string, value: unknown, detail: string): FieldError {
  return { type: 'FieldValueDuplicate', field: path, message: `Duplicate value: ${JSON.stringify(value)}: ${detail}` };
}
