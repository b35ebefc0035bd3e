import { expect, it } from 'vitest';
import { getOrInsert, setNewest, takerOfOldest } from './maps.ts';

it('getOrInsert computes a value only for a missing key', () => {
  const map = new Map([['a', 0]]);
  expect([getOrInsert(map, 'a', () => 1), getOrInsert(map, 'b', () => 2)]).toEqual([0, 2]);
  expect(map.get('b')).toBe(2);
});

it('setNewest evicts the key that was set longest ago', () => {
  const map = new Map<string, number>();
  for (const key of ['a', 'b', 'a', 'c']) setNewest(map, key, 0, 2);
  expect([...map.keys()]).toEqual(['a', 'c']);
});

it('takerOfOldest follows additions and deletions, also after the queue was empty', () => {
  const queue = new Set(['a', 'b', 'c']);
  const take = takerOfOldest(queue);
  queue.delete('b');
  expect(take()).toBe('a');
  queue.add('a');
  expect([take(), take(), take(), queue.size]).toEqual(['c', 'a', undefined, 0]);
  queue.add('d').add('e');
  expect(take()).toBe('d');
  queue.clear();
  queue.add('f');
  expect([take(), take()]).toEqual(['f', undefined]);
});

it('takerOfOldest returns the values of a Map', () => {
  const queue = new Map(Object.entries({ a: 1, b: 2 }));
  expect([takerOfOldest(queue)(), [...queue.keys()]]).toEqual([1, ['b']]);
});
