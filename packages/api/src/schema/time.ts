// RFC 3339 times as Go reads and writes them.

export class TimeFormatError extends Error {
  override readonly name = 'TimeFormatError';
}

const LAYOUT = '2006-01-02T15:04:05Z07:00';
/** Matches only days that exist in every year. Nearly all timestamps do, and need no calendar check. */
const plainSecond = String.raw`^\d{4}-(?!02-(?:29|3)|(?:0[469]|11)-31)(?:0[1-9]|1[0-2])-(?:0[1-9]|[12]\d|3[01])T(?:[01]\d|2[0-3])(?::[0-5]\d){2}`;
const canonical = { time: new RegExp(`${plainSecond}Z$`), microTime: new RegExp(String.raw`${plainSecond}\.\d{6}Z$`) };

/** The pattern of each component of a timestamp, and its name in Go's layout. */
const parts: readonly (readonly [RegExp, string])[] = [
  [/^\d{4}/, '2006'],
  [/^-/, '-'],
  [/^\d{2}/, '01'],
  [/^-/, '-'],
  [/^\d{2}/, '02'],
  [/^T/, 'T'],
  [/^\d{1,2}/, '15'],
  [/^:/, ':'],
  [/^\d{2}/, '04'],
  [/^:/, ':'],
  [/^\d{2}(?:[.,]\d+)?/, '05'],
  [/^(?:Z|[+-]\d{2}:\d{2})/, 'Z07:00'],
];

/**
 * Converts to UTC, with whole seconds (`time`) or six decimals (`microTime`).
 * @throws TimeFormatError with Go's message
 */
export function canonicalTime(text: string, type: 'time' | 'microTime'): string {
  if (canonical[type].test(text)) {
    return text;
  }
  let rest = text;
  for (const [pattern, name] of parts) {
    const found = pattern.exec(rest)?.[0];
    if (found === undefined) {
      throw parseError(text, `cannot parse "${rest}" as "${name}"`);
    }
    rest = rest.slice(found.length);
  }
  if (rest !== '') {
    throw new TimeFormatError(`parsing time "${text}": extra text: "${rest}"`);
  }
  if (type === 'microTime') {
    checkMicroseconds(text);
  }
  const ms = Date.parse(text.replace(',', '.').replace(/T(\d):/, 'T0$1:'));
  const problem = outOfRange(text);
  if (!Number.isFinite(ms) || problem !== undefined) {
    throw new TimeFormatError(`parsing time "${text}": ${problem ?? 'day'} out of range`);
  }
  const seconds = new Date(ms).toISOString().slice(0, 19);
  if (type === 'time') {
    return `${seconds}Z`;
  }
  const fraction = /[.,](\d+)/.exec(text)?.[1] ?? '';
  return `${seconds}.${fraction.slice(0, 6).padEnd(6, '0')}Z`;
}

const MICRO_LAYOUT = '2006-01-02T15:04:05.000000Z07:00';

/** Go's MicroTime layout requires exactly six decimals. */
function checkMicroseconds(text: string): void {
  const rest = text.slice('2006-01-02T15:04:05'.length);
  if (/^\.\d{6}\D/.test(rest)) {
    return;
  }
  throw new TimeFormatError(`parsing time "${text}" as "${MICRO_LAYOUT}": cannot parse "${rest}" as ".000000"`);
}

function parseError(text: string, reason: string): TimeFormatError {
  return new TimeFormatError(`parsing time "${text}" as "${LAYOUT}": ${reason}`);
}

/** JavaScript rolls February 31 over into March, and 24:00 into the next day. Go rejects both. */
function outOfRange(text: string): string | undefined {
  const [year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0] = (text.match(/\d+/g) ?? []).map(Number);
  if (month < 1 || month > 12) {
    return 'month';
  }
  if (day < 1 || day > new Date(Date.UTC(year, month, 0)).getUTCDate()) {
    return 'day';
  }
  if (hour > 23) {
    return 'hour';
  }
  if (minute > 59) {
    return 'minute';
  }
  return second > 59 ? 'second' : undefined;
}
