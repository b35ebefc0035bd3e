import { expect, it } from 'vitest';
import { getOrInsert, setNewest } from './maps.ts';

it('getOrInsert computes a value only for a missing key', () => {
  const map = new Map([['a', 0]]);
  expect([getOrInsert(map, 'a', () => 1), getOrInsert(map, 'b', () => 2)]).toEqual([0, 2]);
  expect(map.get('b')).toBe(2);
});

it('setNewest evicts the key that was set longest ago', () => {
  const map = new Map<string, number>();
  for (const key of ['a', 'b', 'a', 'c']) {
    setNewest(map, key, 0, 2);
  }
  expect([...map.keys()]).toEqual(['a', 'c']);
});
