import { expect, it } from 'vitest';
import { rpcErrorMessage } from './rpc-error.ts';

it.each([
  [5, 'NotFound'],
  [13, 'Internal'],
  [16, 'Unauthenticated'],
  [99, 'Code(99)'],
])('status %i is printed as %s', (code, name) => {
  expect(rpcErrorMessage(code, 'no')).toBe(`rpc error: code = ${name} desc = no`);
});
