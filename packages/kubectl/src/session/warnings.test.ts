import { expect, it } from 'vitest';
import { parseWarnings } from './warnings.ts';

it.each([
  [undefined, []],
  ['299 - "old"', ['old']],
  ['299 - "a \\"b\\"", 299 - "c"', ['a "b"', 'c']],
  [
    ['299 - "a"', '299 x "b"'],
    ['a', 'b'],
  ],
])('%j', (header, warnings) => expect(parseWarnings(header)).toEqual(warnings));

it('reads the bytes of a warning as UTF-8', () => {
  expect(parseWarnings(Buffer.from('299 - "Łódź"').toString('latin1'))).toEqual(['Łódź']);
});
