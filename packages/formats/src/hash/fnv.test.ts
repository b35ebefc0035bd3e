import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { fnv1a32, fnv1a64 } from './fnv.ts';

test.each([
  ['', 0x811c9dc5, 'cbf29ce484222325'],
  ['a', 0xe40c292c, 'af63dc4c8601ec8c'],
  ['foobar', 0xbf9cf968, '85944171f73967e8'],
])('"%s" has the hashes of the FNV test vectors', (text, short, long) => {
  expect([fnv1a32(text), fnv1a64(text)]).toEqual([short, long]);
});

test('fnv1a64 equals the definition in 64-bit arithmetic', async () => {
  const step = (hash, unit) => BigInt.asUintN(64, (hash ^ BigInt(unit.charCodeAt(0))) * 0x100000001b3n);
  const property = fc.property(fc.string({ unit: 'binary' }), (text) => {
    expect(BigInt(`0x${fnv1a64(text)}`)).toBe(text.split('').reduce(step, 0xcbf29ce484222325n));
  });
  await fc.assert(property);
});
