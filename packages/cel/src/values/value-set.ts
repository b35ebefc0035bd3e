import { equal } from './equality.ts';
import { Duration, ListValue, MapValue, Timestamp, Uint, type Value } from './value.ts';

/** A hash set of CEL values. Lists come from clients, so a linear search per element would let one stall the server. */
export class ValueSet {
  readonly #buckets = new Map<string, Value[]>();

  constructor(values: Iterable<Value> = []) {
    for (const value of values) {
      this.add(value);
    }
  }

  has(value: Value): boolean {
    return this.#buckets.get(hashKey(value))?.some((other) => equal(value, other)) ?? false;
  }

  /** @returns whether the value was not yet in the set */
  add(value: Value): boolean {
    const key = hashKey(value);
    const bucket = this.#buckets.get(key);
    if (bucket === undefined) {
      this.#buckets.set(key, [value]);
    } else if (bucket.some((other) => equal(value, other))) {
      return false;
    } else {
      bucket.push(value);
    }
    return true;
  }
}

/** Equal values have equal hash keys. Elements are sorted, because some lists are equal in any order. */
function hashKey(value: Value): string {
  if (typeof value === 'string') {
    return `"${value}`;
  }
  if (typeof value === 'number') {
    return Number.isInteger(value) ? String(BigInt(value)) : String(value);
  }
  if (value === null || typeof value !== 'object') {
    return String(value);
  }
  if (value instanceof Uint) {
    return String(value.value);
  }
  if (value instanceof Timestamp || value instanceof Duration) {
    return `@${value.nanos}`;
  }
  if (value instanceof ListValue) {
    return `[${[...value].map(hashKey).sort().join()}`;
  }
  if (value instanceof MapValue) {
    return `{${[...value.keys()]
      .map((key) => `${hashKey(key)}:${hashKey(value.get(key) as Value)}`)
      .sort()
      .join()}`;
  }
  return '';
}
