// Validation errors of single fields.
// Upstream: k8s.io/apimachinery/pkg/util/validation/field/errors.go.

export type FieldErrorType =
  | 'FieldValueNotFound'
  | 'FieldValueRequired'
  | 'FieldValueDuplicate'
  | 'FieldValueInvalid'
  | 'FieldValueNotSupported'
  | 'FieldValueForbidden'
  | 'FieldValueTooLong'
  | 'FieldValueTooMany'
  | 'FieldValueTypeInvalid'
  | 'InternalError';

export interface FieldError {
  readonly type: FieldErrorType;
  /** Path as clients see it: `spec.containers[0].name`, `metadata.labels`. */
  readonly field: string;
  /** The message after the path, such as `Required value` or `Invalid value: "x": must be …`. */
  readonly message: string;
}

const titles: Readonly<Record<FieldErrorType, string>> = {
  FieldValueNotFound: 'Not found',
  FieldValueRequired: 'Required value',
  FieldValueDuplicate: 'Duplicate value',
  FieldValueInvalid: 'Invalid value',
  FieldValueNotSupported: 'Unsupported value',
  FieldValueForbidden: 'Forbidden',
  FieldValueTooLong: 'Too long',
  FieldValueTooMany: 'Too many',
  FieldValueTypeInvalid: 'Invalid value',
  InternalError: 'Internal error',
};

export function required(path: string, detail = ''): FieldError {
  return withoutValue('FieldValueRequired', path, detail);
}

export function invalidValue(path: string, value: unknown, detail: string): FieldError {
  return withValue('FieldValueInvalid', path, value, detail);
}

/** The error for a value of the wrong JSON type. */
export function typeInvalid(path: string, value: unknown, detail: string): FieldError {
  return withValue('FieldValueTypeInvalid', path, value, detail);
}

/** @param allowed listed in the message in the given order; upstream sorts them */
export function notSupported(path: string, value: unknown, allowed: readonly string[]): FieldError {
  const detail = allowed.length === 0 ? '' : `supported values: ${allowed.map(quote).join(', ')}`;
  return withValue('FieldValueNotSupported', path, value, detail);
}

export function duplicate(path: string, value: unknown): FieldError {
  return withValue('FieldValueDuplicate', path, value, '');
}

export function forbiddenField(path: string, detail: string): FieldError {
  return withoutValue('FieldValueForbidden', path, detail);
}

/** A validation that could not be run. */
export function internalFieldError(path: string, detail: string): FieldError {
  return withoutValue('InternalError', path, detail);
}

export function notFoundValue(path: string, value: unknown): FieldError {
  return withValue('FieldValueNotFound', path, value, '');
}

export function tooLong(path: string, lengthMax: number, unit: 'byte' | 'character' = 'byte'): FieldError {
  return withoutValue(
    'FieldValueTooLong',
    path,
    `may not be more than ${lengthMax} ${unit}${lengthMax === 1 ? '' : 's'}`,
  );
}

export function tooMany(path: string, count: number, countMax: number): FieldError {
  const unit = countMax === 1 ? 'item' : 'items';
  return withValue('FieldValueTooMany', path, count, `must have at most ${countMax} ${unit}`);
}

/** `spec.replicas: Invalid value: -1: must be greater than or equal to 0`. */
export function fieldErrorText(error: FieldError): string {
  return `${error.field}: ${error.message}`;
}

/** Joins the distinct messages, in brackets if there are several. Empty if there are no errors. */
export function aggregateText(errors: readonly FieldError[]): string {
  const texts = [...new Set(errors.map(fieldErrorText))];
  return texts.length > 1 ? `[${texts.join(', ')}]` : (texts[0] ?? '');
}

function withoutValue(type: FieldErrorType, field: string, detail: string): FieldError {
  return { type, field, message: detail === '' ? titles[type] : `${titles[type]}: ${detail}` };
}

function withValue(type: FieldErrorType, field: string, value: unknown, detail: string): FieldError {
  const text = `${titles[type]}: ${formatValue(value)}`;
  return { type, field, message: detail === '' ? text : `${text}: ${detail}` };
}

function formatValue(value: unknown): string {
  if (value === undefined || value === null) {
    return 'null';
  }
  if (typeof value === 'string') {
    return quote(value);
  }
  return typeof value === 'object' ? JSON.stringify(value).replace(/[<>&]/g, escapeForHtml) : String(value);
}

/** Go's JSON encoder escapes these characters for HTML. */
function escapeForHtml(character: string): string {
  return `\\u00${character.charCodeAt(0).toString(16)}`;
}

const shortEscapes = new Map([...'\x07\b\f\n\r\t\v"\\'].map((character, at) => [character, 'abfnrtv"\\'[at]]));

/** A string as Go's `%q` prints it. */
export function quote(text: string): string {
  const inner = text.replace(/["\\]|[^ \p{L}\p{M}\p{N}\p{P}\p{S}]/gu, (character) => {
    const code = character.codePointAt(0) ?? 0;
    const [letter, digits] = code < 0x80 ? ['x', 2] : code < 0x10000 ? ['u', 4] : ['U', 8];
    return `\\${shortEscapes.get(character) ?? letter + code.toString(16).padStart(digits, '0')}`;
  });
  return `"${inner}"`;
}
