import { ownValue } from './own-keys.ts';

/** A JSON value. An integer beyond 2^53 is a bigint (int64.ts). */
export type Json = null | boolean | number | bigint | string | readonly Json[] | JsonObject;
export interface JsonObject {
  readonly [key: string]: Json;
}

export function isObject(value: Json | undefined): value is JsonObject;
export function isObject(value: unknown): value is Readonly<Record<string, unknown>>;
export function isObject(value: unknown): boolean {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

export function isList(value: Json | undefined): value is readonly Json[] {
  return Array.isArray(value);
}

/** Whether a value has a number beyond float64, which `JSON.parse` accepts and `JSON.stringify` writes as null. */
export function hasInfinity(value: unknown): boolean {
  if (typeof value === 'number') {
    return !Number.isFinite(value);
  }
  return typeof value === 'object' && value !== null && Object.values(value).some(hasInfinity);
}

/** A copy with only these fields. Those that are undefined are left out. */
export function pick<T extends object, K extends keyof T>(object: T, ...keys: readonly K[]): Pick<T, K> {
  const picked = {} as Pick<T, K>;
  for (const key of keys) {
    if (object[key] !== undefined) {
      picked[key] = object[key];
    }
  }
  return picked;
}

/** A copy without these fields. Rest syntax does the same in V8's runtime, several times slower. */
export function omit<T extends object, K extends keyof T>(object: T, ...keys: readonly K[]): Omit<T, K> {
  const kept = {} as T;
  for (const key in object) {
    if (!keys.includes(key as keyof T as K)) {
      kept[key] = object[key];
    }
  }
  return kept;
}

/** Deep equality of JSON values. The order of keys does not matter, and a key whose value is undefined counts as absent. */
export function jsonEqual(left: unknown, right: unknown): boolean {
  if (left === right) {
    return true;
  }
  if (Array.isArray(left)) {
    if (!Array.isArray(right) || left.length !== right.length) {
      return false;
    }
    for (let index = 0; index < left.length; index++) {
      if (!jsonEqual(left[index], right[index])) {
        return false;
      }
    }
    return true;
  }
  if (!isObject(left) || !isObject(right)) {
    return false;
  }
  let count = 0;
  for (const key in left) {
    if (left[key] === undefined) {
      continue;
    }
    count++;
    if (!jsonEqual(left[key], ownValue(right, key))) {
      return false;
    }
  }
  for (const key in right) {
    if (right[key] !== undefined) {
      count--;
    }
  }
  return count === 0;
}
