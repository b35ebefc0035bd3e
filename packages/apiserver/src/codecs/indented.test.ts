import { readYaml } from '@wherry/client';
import { expect, it } from 'vitest';
import { indentedJson, yamlOf } from './indented.ts';

const below = (depth: number, value: unknown): object => ({ a: depth === 1 ? value : below(depth - 1, value) });

it('indents an object of the greatest depth', () => {
  const value = below(1_000, 1);
  expect(yamlOf(value).split('\n')).toHaveLength(1_001);
  expect(indentedJson(value)).toBe(JSON.stringify(value, null, 2));
});

it('writes one line where the indentation would take a hundred times the size', () => {
  const value = below(900, Array(10_000).fill('\x85'));
  expect(indentedJson(value)).toBe(JSON.stringify(value));
  expect(yamlOf(value).length).toBeLessThan(100_000);
  expect(readYaml(yamlOf(value)).value).toEqual(value);
  expect(yamlOf(below(900, 'a\n'.repeat(10_000))).length).toBeLessThan(100_000);
});
