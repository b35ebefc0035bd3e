import { expect, it } from 'vitest';
import { SizedCache } from './sized-cache.ts';

const keys = Array.from({ length: 100 }, (_, i) => `key-${i}`);

it.each([
  [0, 100],
  [900, 20],
  [5_000, 0],
])('of values of %i bytes it keeps the newest, and at most %i', (valueBytes, keptMax) => {
  const cache = new SizedCache<string>(20_500);
  for (const key of keys) {
    cache.set(key, key, valueBytes);
  }
  const kept = keys.filter((key) => cache.get(key) === key);
  expect(kept.length).toBeLessThanOrEqual(keptMax);
  expect(kept.length).toBeGreaterThanOrEqual(keptMax * 0.75);
  expect(kept).toEqual(keys.slice(keys.length - kept.length));
});

it('counts a key that is set again only once', () => {
  const cache = new SizedCache<number>(20_000);
  cache.set('old', 0, 0);
  for (let i = 0; i < 100; i++) {
    cache.set('again', i, 900);
  }
  expect([cache.get('old'), cache.get('again')]).toEqual([0, 99]);
});
