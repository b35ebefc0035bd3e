import { expect, it } from 'vitest';
import { parseJsonPath, valuesAtPath } from './json-path.ts';

it('refuses a path of more than 4,096 characters', () => {
  expect(parseJsonPath('.a'.repeat(2_048))).toBeDefined();
  expect(() => parseJsonPath('.a'.repeat(2_049))).toThrow('a path has at most 4096 characters');
});

it.each([
  ['unions', '[0,0]'.repeat(40)],
  ['recursive descents', '...*'.repeat(20)],
])('stops %s that multiply the values', (_, text) => {
  const nested = JSON.parse(`${'['.repeat(60)}1${']'.repeat(60)}`);
  expect(() => valuesAtPath(parseJsonPath(text), nested, 100_000)).toThrow('the path visits more than 100000 values');
});
