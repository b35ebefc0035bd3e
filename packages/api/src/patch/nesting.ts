import { isList, type Json } from '@wherry/formats';

/** Maximum nesting of an object. Go allows 10,000, but JSON.stringify would overflow the stack first. */
export const NESTING_MAX = 1_000;

/** A body may be deeper than its object: managedFields repeat the object's fields further down, and so does a JSON patch. */
const WRAPPING_MAX = 10;

/** Recurses no deeper than `limit`, however deep the value is. */
export function isNestedTooDeeply(value: Json, limit = NESTING_MAX + WRAPPING_MAX): boolean {
  if (typeof value !== 'object' || value === null) {
    return false;
  }
  if (limit === 0) {
    return true;
  }
  if (isList(value)) {
    return value.some((item) => isNestedTooDeeply(item, limit - 1));
  }
  for (const name in value) {
    const child = value[name];
    if (typeof child === 'object' && isNestedTooDeeply(child, limit - 1)) {
      return true;
    }
  }
  return false;
}
