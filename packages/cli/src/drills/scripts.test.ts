import { expect, test } from 'vitest';
import { isLoggedBefore } from './scripts.ts';

test.each([
  ['2027-01-01T13:54:45.298834172Z stderr F lost leader', true],
  ['2027-01-01T14:54:45.298834172+01:00 stdout P lost leader', true],
  ['2027-01-01T13:55:00.000834172Z stderr F lost leader', false],
  ['2026-01-01T00:00:00Z is the end of the certificate', false],
])('isLoggedBefore 13:55: %s', (line, expected) => {
  expect(isLoggedBefore(line, Date.parse('2027-01-01T13:55:00Z'))).toBe(expected);
});
