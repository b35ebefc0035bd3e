import { expect, it } from 'vitest';
import { listSeats } from './list-seats.ts';

it.each([
  [1_000, 50_000, 0, 1],
  [10, 450_000, 0, 5],
  [10, 450_000, 4, 2],
  [10, 9_000_000, 0, 10],
])('a list of %i objects in %i bytes, with the limit %i, takes %i seats', (count, sizeBytes, limit, seats) => {
  expect(listSeats({ count, sizeBytes }, limit, 600)).toBe(seats);
});
