import { expect, it } from 'vitest';
import { canonicalTime } from './time.ts';

const two = (number: number) => String(number).padStart(2, '0');

it.each([2023, 2024, 2100])('accepts exactly the days of the year %i', (year) => {
  for (let month = 0; month <= 13; month++) {
    for (let day = 0; day <= 32; day++) {
      const text = `${year}-${two(month)}-${two(day)}T23:59:59.000000Z`;
      const exists = new Date(Date.UTC(year, month - 1, day)).getUTCMonth() === month - 1;
      if (exists) {
        expect(canonicalTime(text, 'microTime')).toBe(text);
      } else {
        expect(() => canonicalTime(text, 'microTime'), text).toThrow('out of range');
      }
    }
  }
});

it.each(['24:00:00', '00:60:00', '00:00:60'])('refuses %s', (time) => {
  expect(() => canonicalTime(`2024-01-01T${time}Z`, 'time')).toThrow('out of range');
});
