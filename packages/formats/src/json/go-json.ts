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
  return goEscaped(sortedJson(value, ' '.repeat(indent), indent === 0 ? '' : '\n'));
}

/** `JSON.stringify` of a sorted copy would not do: an object keeps keys such as `9` and `10` first, by number. */
function sortedJson(value: unknown, step: string, newLine: string): string {
  if (typeof value !== 'object' || value === null) {
    return JSON.stringify(value ?? null);
  }
  const inner = newLine + step;
  if (Array.isArray(value)) {
    const items = value.map((item) => sortedJson(item, step, inner));
    return items.length === 0 ? '[]' : `[${inner}${items.join(`,${inner}`)}${newLine}]`;
  }
  const colon = step === '' ? ':' : ': ';
  const members = Object.entries(value)
    .filter(([, item]) => item !== undefined)
    .sort(([a], [b]) => byBytes(a, b))
    .map(([key, item]) => `${JSON.stringify(key)}${colon}${sortedJson(item, step, inner)}`);
  return members.length === 0 ? '{}' : `{${inner}${members.join(`,${inner}`)}${newLine}}`;
}

/**
 * Applies Go's escapes to JSON text. Go clients compare fields that hold raw JSON, such as the data of a
 * ControllerRevision, byte by byte.
 */
export function goEscaped(json: string): string {
  return json.replace(escaped, (item) => escapes[item] ?? item);
}

export function withSortedKeys(value: unknown): unknown {
  if (Array.isArray(value)) {
    return value.map(withSortedKeys);
  }
  if (typeof value !== 'object' || value === null) {
    return value;
  }
  const entries = Object.entries(value).sort(([a], [b]) => byBytes(a, b));
  return Object.fromEntries(entries.map(([key, item]) => [key, withSortedKeys(item)]));
}

/** Orders strings as Go does, by their UTF-8 bytes. `<` differs from that beyond the Basic Multilingual Plane. */
export function byBytes(a: string, b: string): number {
  const length = Math.min(a.length, b.length);
  let at = 0;
  while (at < length && a.charCodeAt(at) === b.charCodeAt(at)) {
    at++;
  }
  return Math.sign((a.codePointAt(at) ?? -1) - (b.codePointAt(at) ?? -1));
}
