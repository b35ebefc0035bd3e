const escapes: Readonly<Record<string, string>> = {
  '<': '\\u003c',
  '>': '\\u003e',
  '&': '\\u0026',
  '\u2028': '\\u2028',
  '\u2029': '\\u2029',
};
const escaped = /[<>&\u2028\u2029]/g;

/**
 * JSON as Go's encoding/json writes maps: keys sorted, and `<`, `>`, `&` escaped. The last-applied-configuration annotation must
 * have the same text from kubectl and from wherry, or each would see the other's as a change.
 * @param indent spaces per level; 0 writes one line
 */
export function goJson(value: unknown, indent = 0): string {
  return goEscaped(JSON.stringify(withSortedKeys(value), undefined, indent));
}

/**
 * Applies Go's escapes to JSON text. Go clients compare fields that hold raw JSON, such as the data of a
 * ControllerRevision, byte by byte.
 */
export function goEscaped(json: string): string {
  return json.replace(escaped, (item) => escapes[item] ?? item);
}

export function withSortedKeys(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withSortedKeys);
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value).sort(([a], [b]) => byBytes(a, b));
  return Object.fromEntries(entries.map(([key, item]) => [key, withSortedKeys(item)]));
}

/** Orders strings by code unit, for `sort`. Unlike `localeCompare`, that is Go's order for keys and names. */
export function byBytes(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
