import { describe, expect, it } from 'vitest';
import { parseSchedule } from './schedule.ts';

const at = (text: string) => Date.parse(text);
const rfc3339 = (ms: number) => new Date(ms).toISOString().replace('.000Z', 'Z');

describe('parseSchedule', () => {
  const cases: readonly (readonly [string, string, string])[] = [
    ['*/15 * * * *', '2025-01-01T00:00:00Z', '2025-01-01T00:15:00Z'],
    ['5/20 * * * *', '2025-01-01T00:05:00Z', '2025-01-01T00:25:00Z'],
    ['0 3 * * *', '2025-01-01T03:00:00Z', '2025-01-02T03:00:00Z'],
    ['30 4 1,15 * 5', '2025-01-01T05:00:00Z', '2025-01-03T04:30:00Z'],
    ['0 9-17 * JAN-MAR MON-FRI', '2025-01-03T17:30:00Z', '2025-01-06T09:00:00Z'],
    ['0 0 29 2 *', '2025-01-01T00:00:00Z', '2028-02-29T00:00:00Z'],
    ['@hourly', '2025-01-01T00:30:30Z', '2025-01-01T01:00:00Z'],
    ['@every 90s', '2025-01-01T00:00:00Z', '2025-01-01T00:01:30Z'],
    ['@every 1.5h', '2025-01-01T00:00:00Z', '2025-01-01T01:30:00Z'],
    ['@every 2.3m', '2025-01-01T00:00:00Z', '2025-01-01T00:02:18Z'],
    ['@every 1500ms', '2025-01-01T00:00:00Z', '2025-01-01T00:00:01Z'],
    ['@every 1h.5m1µs', '2025-01-01T00:00:00Z', '2025-01-01T01:00:30Z'],
    ['@every 0', '2025-01-01T00:00:00Z', '2025-01-01T00:00:01Z'],
    ['@every -5m', '2025-01-01T00:00:00Z', '2025-01-01T00:00:01Z'],
    ['0,30, * * * *', '2025-01-01T00:00:00Z', '2025-01-01T00:30:00Z'],
    [',+7 * * * *', '2025-01-01T00:00:00Z', '2025-01-01T00:07:00Z'],
    ['*-5/20 * * * *', '2025-01-01T00:00:00Z', '2025-01-01T00:20:00Z'],
    [' 0  0 ? * 0 ', '2025-01-01T00:00:00Z', '2025-01-05T00:00:00Z'],
    ['0 0 */2 * thu', '2025-01-01T00:00:00Z', '2025-01-02T00:00:00Z'],
    ['TZ=Asia/Tokyo 0 10 * * *', '2025-01-01T00:00:00Z', '2025-01-01T01:00:00Z'],
    ['CRON_TZ=Asia/Tokyo  @daily', '2025-01-01T00:00:00Z', '2025-01-01T15:00:00Z'],
  ];
  it.each(cases)('%s after %s', (text, after, expected) => {
    expect(rfc3339(parseSchedule(text).next(at(after)) ?? 0)).toBe(expected);
  });
  it('matches either day field when both are restricted', () => {
    expect(rfc3339(parseSchedule('0 0 13 * fri').next(at('2025-01-04T00:00:00Z')) ?? 0)).toBe('2025-01-10T00:00:00Z');
    expect(rfc3339(parseSchedule('0 0 13 * fri').next(at('2025-01-10T00:00:00Z')) ?? 0)).toBe('2025-01-13T00:00:00Z');
  });
  const zones: readonly (readonly [string, string, string, string])[] = [
    ['Europe/Berlin', '0 9 * * *', '2025-01-01T00:00:00Z', '2025-01-01T08:00:00Z'],
    ['Europe/Berlin', '0 9 * * *', '2025-07-01T00:00:00Z', '2025-07-01T07:00:00Z'],
    // 02:30 does not exist on 30 March 2025.
    ['Europe/Berlin', '30 2 * * *', '2025-03-29T12:00:00Z', '2025-03-31T00:30:00Z'],
    // 02:30 comes twice on 26 October 2025.
    ['Europe/Berlin', '30 2 * * *', '2025-10-25T12:00:00Z', '2025-10-26T00:30:00Z'],
    ['America/New_York', '0 0 * * *', '2025-01-01T00:00:00Z', '2025-01-01T05:00:00Z'],
  ];
  it.each(zones)('in %s: %s after %s', (zone, text, after, expected) => {
    expect(rfc3339(parseSchedule(text, zone).next(at(after)) ?? 0)).toBe(expected);
  });
  it.each([
    ['* * * *', 'expected exactly 5 fields, found 4: [* * * *]'],
    ['a * * * *', 'failed to parse int from a: strconv.Atoi: parsing "a": invalid syntax'],
    ['61 * * * *', 'end of range (61) above maximum (59): 61'],
    ['5-1 * * * *', 'beginning of range (5) beyond end of range (1): 5-1'],
    ['* * 0 * *', 'beginning of range (0) below minimum (1): 0'],
    ['*/0 * * * *', 'step of range should be a positive number: */0'],
    ['*/-1 * * * *', 'negative number (-1) not allowed: -1'],
    ['1-2-3/1/1 * * * *', 'too many hyphens: 1-2-3/1/1'],
    ['*//2 * * * *', 'too many slashes: *//2'],
    ['@never', 'unrecognized descriptor: @never'],
    ['@Daily', 'unrecognized descriptor: @Daily'],
    ['constructor', 'expected exactly 5 fields, found 1: [constructor]'],
    ['TZ=Mars @daily', 'provided bad location Mars: unknown time zone Mars'],
    ['@every x', 'failed to parse duration @every x: time: invalid duration "x"'],
    ['@every 5', 'failed to parse duration @every 5: time: missing unit in duration "5"'],
    ['@every 1d', 'failed to parse duration @every 1d: time: unknown unit "d" in duration "1d"'],
    ['@every 3000000h', 'failed to parse duration @every 3000000h: time: invalid duration "3000000h"'],
  ])('refuses %s', (text, message) => {
    expect(() => parseSchedule(text)).toThrow(expect.objectContaining({ name: 'ScheduleError', message }));
  });
  it.each(['0 0 30 2 *', ', * * * *'])('%s never fires', (text) => {
    expect(parseSchedule(text).next(0)).toBeUndefined();
  });
});
