// Field errors. Validators append to one list instead of returning their own, so a valid object allocates nothing.
// Upstream: k8s.io/apimachinery/pkg/util/validation/field/errors.go.
import {
  duplicate as duplicateField,
  type FieldError,
  forbiddenField,
  internalFieldError,
  invalidValue,
  notFoundValue,
  notSupported as notSupportedField,
  PROBLEMS_LENGTH_MAX,
  PROBLEMS_MAX,
  required as requiredField,
  tooLong as tooLongField,
  tooMany as tooManyField,
} from '@wherry/api';

export type ErrorList = FieldError[];

/** The errors of the validation in progress. Validation is synchronous, so there is at most one. */
let running: { readonly errors: ErrorList; textLength: number } | undefined;

class TooManyErrors extends Error {}

/** Runs a validation and stops it once it has more errors than a response should hold. */
export function withErrorLimit(validate: () => readonly FieldError[]): readonly FieldError[] {
  const errors: ErrorList = [];
  running = { errors, textLength: 0 };
  try {
    return validate();
  } catch (error) {
    if (error instanceof TooManyErrors) {
      return errors;
    }
    throw error;
  } finally {
    running = undefined;
  }
}

function counted<Args extends unknown[]>(create: (...args: Args) => FieldError): (...args: Args) => FieldError {
  return (...args) => {
    const fieldError = create(...args);
    if (running === undefined) {
      return fieldError;
    }
    running.textLength += fieldError.field.length + fieldError.message.length;
    running.errors.push(fieldError);
    if (running.errors.length >= PROBLEMS_MAX || running.textLength > PROBLEMS_LENGTH_MAX) {
      throw new TooManyErrors();
    }
    return fieldError;
  };
}

export const duplicate = counted(duplicateField);
export const forbidden = counted(forbiddenField);
export const internal = counted(internalFieldError);
export const invalid = counted(invalidValue);
export const notSupported = counted(notSupportedField);
export const required = counted(requiredField);
export const tooMany = counted(tooManyField);

const declaredErrors = new WeakSet<FieldError>();

/** Marks the error of a rule that upstream declares in a tag of the field. It reports these after all others. */
export function declared(error: FieldError): FieldError {
  declaredErrors.add(error);
  return error;
}

export function withDeclaredLast(errors: ErrorList): ErrorList {
  if (errors.length < 2) {
    return errors;
  }
  return errors.toSorted((one, other) => Number(declaredErrors.has(one)) - Number(declaredErrors.has(other)));
}

/** The error of a declared rule `immutable`, which shows no value. */
export function immutable(path: string, detail = 'field is immutable'): FieldError {
  return declared(invalid(path, null, detail));
}

/** `detail` is for the few errors in which upstream lists the valid names. */
export function notFound(path: string, value: unknown, detail = ''): FieldError {
  const error = notFoundValue(path, value);
  return detail === '' ? error : { ...error, message: `${error.message}: ${detail}` };
}

/** The message omits the value, so an oversized one is not sent back to the client. */
export const tooLong = tooLongField;

/** An `Invalid value` error whose message omits the value. */
export function invalidWithoutValue(path: string, detail: string): FieldError {
  return { type: 'FieldValueInvalid', field: path, message: `Invalid value: ${detail}` };
}

/** A `Duplicate value` error with a detail that names the violated rule. */
export function duplicateBecause(path: string, value: unknown, detail: string): FieldError {
  return { type: 'FieldValueDuplicate', field: path, message: `Duplicate value: ${JSON.stringify(value)}: ${detail}` };
}
