const escapes: Readonly<Record<string, string>> = {
  '<': '\\u003c',
  '>': '\\u003e',
  '&': '\\u0026',
  '\u2028': '\\u2028',
  '\u2029': '\\u2029',
};
const escaped = /[<>&\u2028\u2029]/g;

/**
 * JSON as Go's encoding/json writes maps: keys sorted, and `<`, `>`, `&` escaped. The annotation of client-side apply must
 * be the same text from kubectl and from us, or each would find the other's to be a change.
 * @param indent blanks per level; 0 is one line
 */
export function goJson(value: unknown, indent = 0): string {
  return goEscaped(JSON.stringify(withSortedKeys(value), undefined, indent));
}

/**
 * JSON text with Go's escapes. Clients in Go compare what they wrote with what they read byte by byte where a field holds
 * any JSON (ControllerRevision).
 */
export function goEscaped(json: string): string {
  return json.replace(escaped, (one) => escapes[one] ?? one);
}

export function withSortedKeys(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withSortedKeys);
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value).sort(([a], [b]) => byBytes(a, b));
  return Object.fromEntries(entries.map(([key, one]) => [key, withSortedKeys(one)]));
}

/** Go compares strings by their bytes. */
export function byBytes(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
