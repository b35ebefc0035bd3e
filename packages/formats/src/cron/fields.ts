// Upstream: parser.go in robfig/cron v3, including its error messages.
import { parseGoDuration } from '../time/duration.ts';

export class ScheduleError extends Error {
  override readonly name = 'ScheduleError';
}

interface Field {
  readonly values: ReadonlySet<number>;
  /** Whether the field was `*` or `?`. */
  readonly any: boolean;
}

export interface CronFields {
  readonly minutes: Field;
  readonly hours: Field;
  readonly days: Field;
  readonly months: Field;
  readonly weekdays: Field;
}

interface Bounds {
  readonly min: number;
  readonly max: number;
  /** Names for the values, starting at `min`. */
  readonly names?: readonly string[];
}

const MONTHS = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];
const DAYS = ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat'];
const INT64_END = 2 ** 63;

/** @throws ScheduleError */
export function parseFields(text: string): CronFields {
  const fields = text.split(/\p{White_Space}+/u).filter((field) => field !== '');
  if (fields.length !== 5) {
    throw new ScheduleError(`expected exactly 5 fields, found ${fields.length}: [${fields.join(' ')}]`);
  }
  const [minute = '', hour = '', day = '', month = '', weekday = ''] = fields;
  return {
    minutes: parseField(minute, { min: 0, max: 59 }),
    hours: parseField(hour, { min: 0, max: 23 }),
    days: parseField(day, { min: 1, max: 31 }),
    months: parseField(month, { min: 1, max: 12, names: MONTHS }),
    weekdays: parseField(weekday, { min: 0, max: 6, names: DAYS }),
  };
}

function parseField(text: string, bounds: Bounds): Field {
  const values = new Set<number>();
  let any = false;
  for (const part of new Set(text.split(','))) {
    if (part === '') {
      continue;
    }
    const { start, end, step, isStar } = parseRange(part, bounds);
    any ||= isStar && step === 1;
    for (let value = start; value <= end; value += step) {
      values.add(value);
    }
  }
  return { values, any };
}

function parseRange(text: string, bounds: Bounds): { start: number; end: number; step: number; isStar: boolean } {
  const { min, max } = bounds;
  const [span = '', stepText, ...moreSteps] = text.split('/');
  const [lowText = '', highText, ...moreBounds] = span.split('-');
  const isStar = lowText === '*' || lowText === '?';
  const start = isStar ? min : parseValue(lowText, bounds);
  // `5/15` runs from 5 to the end.
  let end = isStar || stepText !== undefined ? max : start;
  if (!isStar && moreBounds.length > 0) {
    throw new ScheduleError(`too many hyphens: ${text}`);
  }
  if (!isStar && highText !== undefined) {
    end = parseValue(highText, bounds);
  }
  if (moreSteps.length > 0) {
    throw new ScheduleError(`too many slashes: ${text}`);
  }
  const step = stepText === undefined ? 1 : parseNumber(stepText);
  if (start < min) {
    throw new ScheduleError(`beginning of range (${start}) below minimum (${min}): ${text}`);
  }
  if (end > max) {
    throw new ScheduleError(`end of range (${end}) above maximum (${max}): ${text}`);
  }
  if (start > end) {
    throw new ScheduleError(`beginning of range (${start}) beyond end of range (${end}): ${text}`);
  }
  if (step === 0) {
    throw new ScheduleError(`step of range should be a positive number: ${text}`);
  }
  return { start, end, step, isStar };
}

function parseValue(text: string, { min, names = [] }: Bounds): number {
  const position = names.indexOf(text.toLowerCase());
  return position === -1 ? parseNumber(text) : min + position;
}

function parseNumber(text: string): number {
  const refusal = (why: string) =>
    new ScheduleError(`failed to parse int from ${text}: strconv.Atoi: parsing ${JSON.stringify(text)}: ${why}`);
  if (!/^[+-]?\d+$/.test(text)) {
    throw refusal('invalid syntax');
  }
  const value = Number(text);
  if (Math.abs(value) >= INT64_END) {
    throw refusal('value out of range');
  }
  if (value < 0) {
    throw new ScheduleError(`negative number (${value}) not allowed: ${text}`);
  }
  return value;
}

/**
 * The period of `@every <duration>`, rounded down to whole seconds, and at least one second.
 * @throws ScheduleError
 */
export function parsePeriodMs(duration: string): number {
  const parsed = parseGoDuration(duration);
  if ('error' in parsed) {
    throw new ScheduleError(`failed to parse duration @every ${duration}: ${parsed.error}`);
  }
  return Math.max(1, Number(parsed.nanos / 1_000_000_000n)) * 1000;
}
