import { isObject, ownValue } from '@wherry/formats';

/**
 * Whether a value has all fields of a pattern. Null matches an absent field. Each item of a list in the pattern must
 * match some item of the value's list, in any order.
 */
export function containsFields(value: unknown, pattern: unknown): boolean {
  if (Array.isArray(pattern)) {
    return Array.isArray(value) && pattern.every((wanted) => value.some((item) => containsFields(item, wanted)));
  }
  if (!isObject(pattern)) {
    return (value ?? null) === pattern;
  }
  return isObject(value) && Object.entries(pattern).every(([key, each]) => containsFields(ownValue(value, key), each));
}
