import { expect, it } from 'vitest';
import { changedEnv } from './env.ts';

const variables = (text) => text.split(' ').map((pair) => ({ name: pair[0], value: pair.slice(2) }));

it('changes a variable in its place, and appends new ones in the order given', () => {
  expect(changedEnv(variables('A=1 B=1 C=1'), variables('Z=$(A) A=2 Y=2'), ['B'], true)).toEqual(
    variables('A=2 C=1 Z=$(A) Y=2'),
  );
});

it('refuses only another value without --overwrite', () => {
  expect(changedEnv(variables('A=1'), variables('A=1'), [], false)).toEqual(variables('A=1'));
  expect(() => changedEnv(variables('A=1'), variables('A=2'), [], false)).toThrow("'A' already has a value (1)");
});
