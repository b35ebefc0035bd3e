/** A JSON object, for reading. */
export type Bag = Readonly<Record<string, unknown>>;

export function isBag(value: unknown): value is Bag {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Nothing in it: absent, null, or an object without fields. */
export function isEmptyBag(value: unknown): boolean {
  if (!isBag(value)) return true;
  for (const _name in value) return false;
  return true;
}

export function isEmptyList(value: unknown): boolean {
  return !Array.isArray(value) || value.length === 0;
}
