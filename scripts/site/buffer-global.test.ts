import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Buffer as InBrowser } from './buffer-global.ts';

test("the browser's Buffer gives the results of Node's", async () => {
  const index = fc.option(fc.integer({ min: -20, max: 20 }), { nil: undefined });
  const text = fc.string({ unit: fc.constantFrom('a', 'é', '€', '😀', '\ud800', '\ufeff', '\0') });
  const bytes = fc.array(fc.constantFrom(0, 97, 0x80, 0xbb, 0xbf, 0xc3, 0xe2, 0xef, 0xf0));
  await fc.assert(
    fc.property(text, bytes, bytes, index, index, (text, one, other, start, end) => {
      const results = (Buffer) => {
        const encoded = Buffer.from(text);
        const target = Buffer.allocUnsafe(12).fill(1);
        return [
          [target.write(text, 3), ...target],
          [Buffer.byteLength(text), ...encoded],
          [encoded.toString('hex', 1), String(encoded), ...encoded.subarray(1).subarray(start, end)],
          Buffer.from(one).toString('utf8', start, end),
          [Buffer.compare(Buffer.from(one), Buffer.from(other)), Buffer.from(one).equals(Buffer.from(one))],
        ];
      };
      expect(results(InBrowser)).toEqual(results(Buffer));
    }),
  );
});

test.each([0, 5, 9_998])('long buffers that differ at byte %i are told apart', (at) => {
  const zeros = InBrowser.alloc(10_000).subarray(1);
  const other = InBrowser.alloc(9_999);
  expect(zeros.equals(other)).toBe(true);
  other[at] = 200;
  expect(InBrowser.compare(zeros, other)).toBe(-1);
});
