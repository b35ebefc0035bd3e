import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import * as native from './checksums.ts';
import * as portable from './portable-checksums.ts';

it('computes the same checksums with and without Node.js', async () => {
  const of = ({ crc32, sha256 }, first, second) => [crc32(first), sha256().update(first).update(second).digest()];
  const bytes = fc.uint8Array({ maxLength: 300, size: 'max' });
  await fc.assert(
    fc.property(
      bytes,
      bytes,
      (first, second) => void expect(of(portable, first, second)).toEqual(of(native, first, second)),
    ),
  );
});
