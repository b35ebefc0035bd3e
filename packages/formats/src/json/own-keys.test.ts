import { expect, it } from 'vitest';
import { ownValue, setOwn } from './own-keys.ts';

it.each(['a', 'constructor', '__proto__'])('%s is absent until it is set, and can be deleted', (key) => {
  const map: Record<string, number> = {};
  expect(ownValue(map, key)).toBeUndefined();
  setOwn(map, key, 1);
  expect(ownValue(map, key)).toBe(1);
  expect(JSON.stringify(map)).toBe(`{"${key}":1}`);
  delete map[key];
  expect(ownValue(map, key)).toBeUndefined();
});
