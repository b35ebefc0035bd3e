import { byBytes } from '../json/go-json.ts';

/** A decoded JSON value as Go's `%v` prints it: `map[a:1 b:[x y]]`. */
export function goText(value: unknown): string {
  if (value === null || value === undefined) {
    return '<nil>';
  }
  if (Array.isArray(value)) {
    return `[${value.map(goText).join(' ')}]`;
  }
  if (typeof value !== 'object') {
    return String(value);
  }
  const entries = Object.entries(value).sort(([a], [b]) => byBytes(a, b));
  return `map[${entries.map(([key, entry]) => `${key}:${goText(entry)}`).join(' ')}]`;
}
