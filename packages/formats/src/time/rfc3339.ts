/** RFC 3339 with whole seconds: the format of metav1.Time. */
export function rfc3339(ms: number): string {
  return `${secondText(ms)}Z`;
}

/** RFC 3339 with microseconds: the format of metav1.MicroTime. */
export function rfc3339Micro(ms: number): string {
  const fraction = Math.trunc(ms) - Math.floor(Math.trunc(ms) / 1000) * 1000;
  return `${secondText(ms)}.${String(fraction).padStart(3, '0')}000Z`;
}

/** Nearly every call is for the current second, and formatting dates took 1.3 % of the API server's time. */
const latest = { second: 0, text: '1970-01-01T00:00:00' };

function secondText(ms: number): string {
  const second = Math.floor(Math.trunc(ms) / 1000);
  if (second !== latest.second) {
    latest.text = new Date(ms).toISOString().slice(0, 19);
    latest.second = second;
  }
  return latest.text;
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
