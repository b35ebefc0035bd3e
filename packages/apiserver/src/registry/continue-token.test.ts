import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { decodeContinue, encodeContinue } from './continue-token.ts';

const revision = fc.oneof(fc.constant(-1), fc.integer({ min: 1, max: Number.MAX_SAFE_INTEGER }));
const name = fc.string({ unit: 'binary' }).map((text) => `a${text.replaceAll('/', '')}`);
const names = fc.array(name, { minLength: 1, maxLength: 2 });

it('a continue token round-trips', async () => {
  await fc.assert(
    fc.property(fc.record({ revision, start: names.map((parts) => parts.join('/')) }), (token) => {
      expect(decodeContinue(encodeContinue(token))).toEqual(token);
    }),
  );
});

it('a continue token cannot point outside its resource', async () => {
  await fc.assert(
    fc.property(names, fc.nat(2), (parts, at) => {
      const start = parts.toSpliced(at, 0, '..').join('/');
      expect(() => decodeContinue(encodeContinue({ revision: 1, start }))).toThrow('invalid continue token');
    }),
  );
});
