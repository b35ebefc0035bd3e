// Upstream: spec.go in robfig/cron v3.
import { type CronFields, parseFields, parsePeriodMs, ScheduleError } from './fields.ts';

/** A cron schedule: the next time it fires after a given one. */
export interface Schedule {
  /** Strictly after `afterMs`; undefined when it never fires again (30 February). */
  next(afterMs: number): number | undefined;
}

const DESCRIPTORS = new Map([
  ['@yearly', '0 0 1 1 *'],
  ['@annually', '0 0 1 1 *'],
  ['@monthly', '0 0 1 * *'],
  ['@weekly', '0 0 * * 0'],
  ['@daily', '0 0 * * *'],
  ['@midnight', '0 0 * * *'],
  ['@hourly', '0 * * * *'],
]);
const EVERY = '@every ';
const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;
/** How far ahead to look for a match, as upstream's library. */
const YEARS_MAX = 5;

/**
 * Reads five cron fields, a descriptor such as `@daily`, or `@every 1h30m`. Validation and controller both use this,
 * so every accepted schedule runs.
 * @param timeZone IANA name; a `TZ=` or `CRON_TZ=` prefix overrides it
 * @throws ScheduleError
 */
export function parseSchedule(text: string, timeZone = 'UTC'): Schedule {
  if (text === '') {
    throw new ScheduleError('empty spec string');
  }
  const [prefix, named] = /^(?:CRON_)?TZ=([^ ]*) /.exec(text) ?? [];
  const zone = named === '' || named === 'Local' ? 'UTC' : (named ?? timeZone);
  const offsetOf = zoneOffset(zone);
  if (offsetOf === undefined) {
    throw new ScheduleError(`provided bad location ${zone}: unknown time zone ${zone}`);
  }
  const rest = prefix === undefined ? text : text.slice(prefix.length).trim();
  if (rest.startsWith(EVERY)) {
    const periodMs = parsePeriodMs(rest.slice(EVERY.length));
    return { next: (afterMs) => Math.floor(afterMs / 1000) * 1000 + periodMs };
  }
  const fields = rest.startsWith('@') ? DESCRIPTORS.get(rest) : rest;
  if (fields === undefined) {
    throw new ScheduleError(`unrecognized descriptor: ${rest}`);
  }
  const cron = parseFields(fields);
  // A field of commas only is accepted, and matches nothing.
  const isEmpty = cron.minutes.values.size === 0 || cron.hours.values.size === 0;
  return { next: (afterMs) => (isEmpty ? undefined : nextMatch(cron, afterMs, offsetOf)) };
}

/**
 * Searches in local wall time, written as if it were UTC. A wall time that daylight saving time skips never fires;
 * one that occurs twice fires at its next occurrence.
 */
function nextMatch(cron: CronFields, afterMs: number, offsetOf: (ms: number) => number): number | undefined {
  let local = Math.floor((afterMs + offsetOf(afterMs)) / MINUTE_MS) * MINUTE_MS;
  // An hour back: after the clocks went back the same wall time may still lie ahead.
  local -= HOUR_MS;
  const limit = local + YEARS_MAX * 366 * DAY_MS;
  for (;;) {
    const match = nextLocal(cron, local, limit);
    if (match === undefined) {
      return undefined;
    }
    const instants = [offsetOf(match - DAY_MS), offsetOf(match + DAY_MS)]
      .map((offset) => match - offset)
      .filter((instant) => instant > afterMs && instant + offsetOf(instant) === match);
    if (instants.length > 0) {
      return Math.min(...instants);
    }
    local = match;
  }
}

function nextLocal(cron: CronFields, afterLocal: number, limit: number): number | undefined {
  let at = afterLocal + MINUTE_MS;
  while (at <= limit) {
    const date = new Date(at);
    if (!cron.months.values.has(date.getUTCMonth() + 1)) {
      at = Date.UTC(date.getUTCFullYear(), date.getUTCMonth() + 1, 1);
    } else if (!matchesDay(cron, date)) {
      at = Math.floor(at / DAY_MS) * DAY_MS + DAY_MS;
    } else if (!cron.hours.values.has(date.getUTCHours())) {
      at = Math.floor(at / HOUR_MS) * HOUR_MS + HOUR_MS;
    } else if (!cron.minutes.values.has(date.getUTCMinutes())) {
      at += MINUTE_MS;
    } else {
      return at;
    }
  }
  return undefined;
}

/** Day of month and day of week: either is enough when both are given. */
function matchesDay({ days, weekdays }: CronFields, date: Date): boolean {
  const byDay = days.values.has(date.getUTCDate());
  const byWeekday = weekdays.values.has(date.getUTCDay());
  return days.any || weekdays.any ? byDay && byWeekday : byDay || byWeekday;
}

/** Milliseconds that a zone's time is ahead of UTC at an instant; undefined for an unknown zone. */
export function zoneOffset(timeZone: string): ((ms: number) => number) | undefined {
  // Intl also takes offsets, which the time zone database does not know.
  if (/^[+-]/.test(timeZone)) {
    return undefined;
  }
  if (timeZone === 'UTC' || timeZone === 'Etc/UTC') {
    return () => 0;
  }
  let format: Intl.DateTimeFormat;
  try {
    format = new Intl.DateTimeFormat('en-US', {
      timeZone,
      hourCycle: 'h23',
      year: 'numeric',
      month: 'numeric',
      day: 'numeric',
      hour: 'numeric',
      minute: 'numeric',
      second: 'numeric',
    });
  } catch (error) {
    if (error instanceof RangeError) {
      return undefined;
    }
    throw error;
  }
  return (ms) => {
    const parts = new Map(format.formatToParts(ms).map(({ type, value }) => [type, Number(value)]));
    const part = (type: Intl.DateTimeFormatPartTypes) => parts.get(type) ?? 0;
    const local = Date.UTC(part('year'), part('month') - 1, part('day'), part('hour'), part('minute'), part('second'));
    return local - Math.floor(ms / 1000) * 1000;
  };
}
