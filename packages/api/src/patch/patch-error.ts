import { goText, isList, isObject, type Json } from '@wherry/formats';

/**
 * 'malformed' (400): the patch is invalid. 'unprocessable' (422): it does not apply to this object. 'tooLarge' (413).
 * 'unmergeable' (500): a fault of a strategic merge patch to which upstream gives no status of its own.
 */
type PatchErrorKind = 'malformed' | 'unprocessable' | 'tooLarge' | 'unmergeable';

/** A patch that cannot be used; `kind` decides the HTTP status. */
export class PatchError extends Error {
  override readonly name = 'PatchError';
  readonly kind: PatchErrorKind;

  constructor(kind: PatchErrorKind, message: string) {
    super(message);
    this.kind = kind;
  }
}

export function unknownDirective(directive: Json, object: Json): PatchError {
  return new PatchError(
    'unmergeable',
    `unknown patch type: ${directive === null ? '%!s(<nil>)' : goText(directive)} in map: ${goText(object)}`,
  );
}

/** @param expected any value of the right type */
export function wrongType(expected: Json, actual: Json): PatchError {
  return new PatchError('unmergeable', `expected a ${goTypeOf(expected)}, but received a ${goTypeOf(actual)}`);
}

/** The type that Go decodes a JSON value into. */
export function goTypeOf(value: Json): string {
  if (value === null) {
    return '%!s(<nil>)';
  }
  if (isList(value)) {
    return '[]interface {}';
  }
  if (isObject(value)) {
    return 'map[string]interface {}';
  }
  if (typeof value === 'string') {
    return 'string';
  }
  if (typeof value === 'boolean') {
    return 'bool';
  }
  return typeof value === 'bigint' || Number.isInteger(value) ? 'int64' : 'float64';
}
