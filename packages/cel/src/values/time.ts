import { parseGoDuration } from '@wherry/formats';
import { Duration, Failure, isInt, Timestamp } from './value.ts';

const SECOND = 1_000_000_000n;
/** Timestamps span the years 1 to 9999; durations are an int64 of nanoseconds. */
const TIMESTAMP_MIN = -62_135_596_800n * SECOND;
const TIMESTAMP_MAX = 253_402_300_800n * SECOND - 1n;

export const timestamp = (nanos: bigint, offsetMinutes = 0): Timestamp | Failure =>
  nanos < TIMESTAMP_MIN || nanos > TIMESTAMP_MAX
    ? new Failure('timestamp overflow')
    : new Timestamp(nanos, offsetMinutes);

export const duration = (nanos: bigint): Duration | Failure =>
  isInt(nanos) ? new Duration(nanos) : new Failure('duration overflow');

/** Parses a Go duration: "1h30m", "-1.5s", "0". */
export function parseDuration(text: string): Duration | undefined {
  const parsed = parseGoDuration(text);
  return 'nanos' in parsed ? new Duration(parsed.nanos) : undefined;
}

/** Formats a duration in seconds with a fraction, as CEL's `string(duration)` does. */
export function formatDuration({ nanos }: Duration): string {
  const sign = nanos < 0n ? '-' : '';
  const positive = nanos < 0n ? -nanos : nanos;
  return `${sign}${positive / SECOND}${formatFraction(positive % SECOND)}s`;
}

const RFC3339 = /^(\d{4}-\d\d-\d\d)T((?:[01]\d|2[0-3]):\d\d:\d\d)(?:\.(\d+))?(Z|[+-]\d\d:\d\d)$/;

export function parseTimestamp(text: string): Timestamp | undefined {
  const match = RFC3339.exec(text);
  if (match === null) {
    return undefined;
  }
  const [, day, time, fraction = '', zone = 'Z'] = match;
  const milliseconds = Date.parse(`${day}T${time}${zone}`);
  // `Date` rolls over a day such as February 30 instead of rejecting it.
  if (Number.isNaN(milliseconds) || new Date(`${day}T00:00:00Z`).toISOString().slice(0, 10) !== day) {
    return undefined;
  }
  const nanos = BigInt(milliseconds) * 1_000_000n + BigInt(fraction.slice(0, 9).padEnd(9, '0'));
  const read = timestamp(nanos, zone === 'Z' ? 0 : parseOffset(zone));
  return read instanceof Timestamp ? read : undefined;
}

/** `+05:30` is 330. */
function parseOffset(zone: string): number {
  const minutes = Number(zone.slice(-5, -3)) * 60 + Number(zone.slice(-2));
  return zone.startsWith('-') ? -minutes : minutes;
}

/** RFC 3339, with the UTC offset that the timestamp was parsed with. */
export function formatTimestamp({ nanos, offsetMinutes }: Timestamp): string {
  const rest = ((nanos % SECOND) + SECOND) % SECOND;
  const milliseconds = Number((nanos - rest) / 1_000_000n) + offsetMinutes * 60_000;
  const seconds = new Date(milliseconds).toISOString().slice(0, 19);
  return `${seconds}${formatFraction(rest)}${offsetMinutes === 0 ? 'Z' : formatOffset(offsetMinutes)}`;
}

function formatOffset(offsetMinutes: number): string {
  const minutes = Math.abs(offsetMinutes);
  const parts = [Math.floor(minutes / 60), minutes % 60].map((part) => String(part).padStart(2, '0'));
  return `${offsetMinutes < 0 ? '-' : '+'}${parts.join(':')}`;
}

const formatFraction = (nanos: bigint): string =>
  nanos === 0n ? '' : `.${String(nanos).padStart(9, '0').replace(/0+$/, '')}`;

/** The local time in a time zone, as a Date to be read with its UTC getters. */
export function localTimeIn({ nanos }: Timestamp, zone: string | undefined): Date | Failure {
  const milliseconds = Number(nanos / 1_000_000n);
  if (zone === undefined || zone === '' || zone === 'UTC') {
    return new Date(milliseconds);
  }
  if (/^[+-]?\d\d:\d\d$/.test(zone)) {
    return new Date(milliseconds + parseOffset(zone) * 60_000);
  }
  try {
    const parts = new Intl.DateTimeFormat('en-US', { timeZone: zone, timeZoneName: 'longOffset' }).formatToParts(
      milliseconds,
    );
    const name = parts.find((part) => part.type === 'timeZoneName')?.value ?? 'GMT';
    const [, sign, hours = '0', minutes = '0'] = /^GMT(?:([+-])(\d\d):(\d\d))?/.exec(name) ?? [];
    const shift = (Number(hours) * 60 + Number(minutes)) * 60_000;
    return new Date(milliseconds + (sign === '-' ? -shift : shift));
  } catch {
    return new Failure(`unknown time zone ${zone}`);
  }
}
