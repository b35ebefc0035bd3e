/** The last result of `rfc3339`. Most calls ask for the current second, and formatting takes 1 µs. */
let last = { second: Number.NaN, text: '' };

/** RFC 3339 with whole seconds: the format of metav1.Time. */
export function rfc3339(ms: number): string {
  const second = Math.floor(Math.trunc(ms) / 1000);
  if (second !== last.second) last = { second, text: `${new Date(ms).toISOString().slice(0, 19)}Z` };
  return last.text;
}

/** RFC 3339 with microseconds: the format of metav1.MicroTime. */
export function rfc3339Micro(ms: number): string {
  return `${new Date(ms).toISOString().slice(0, 23)}000Z`;
}

/** The milliseconds of a timestamp in an API object; undefined when it is absent or malformed. */
export function parseApiTime(text: string | undefined): number | undefined {
  const ms = Date.parse(text ?? '');
  return Number.isNaN(ms) ? undefined : ms;
}

/** The milliseconds of a timestamp that a user wrote; undefined unless it has a date, a time and a zone. */
export function parseRfc3339(text: string): number | undefined {
  return /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)$/.test(text) ? parseApiTime(text) : undefined;
}
