import { isObject } from '@wherry/formats';

/** A JSON object, for reading. */
export type Fields = Readonly<Record<string, unknown>>;

export const isFields: (value: unknown) => value is Fields = isObject;

/** True for an empty object and for anything that is not an object. */
export function hasNoFields(value: unknown): boolean {
  if (!isFields(value)) {
    return true;
  }
  for (const _name in value) {
    return false;
  }
  return true;
}

export function isEmptyList(value: unknown): boolean {
  return !Array.isArray(value) || value.length === 0;
}
