import { expect, test } from 'vitest';
import { wrapRow } from './wrap.ts';

const row = '   +0.1s  a controller creates web-5d8f7b-abcde and web-5d8f7b-fghij';

test.each([
  [row, undefined, [row]],
  [row, row.length, [row]],
  [row, 40, ['   +0.1s  a controller creates', '            web-5d8f7b-abcde and', '            web-5d8f7b-fghij']],
  ['Pod default/web has no node yet', 20, ['Pod default/web has', '  no node yet']],
  ['  node-1   NodeResourcesFit   Insufficient cpu', 34, ['  node-1   NodeResourcesFit', '    Insufficient cpu']],
])('"%s" at %s columns', (line, width, lines) => {
  expect(wrapRow(line, width).split('\n')).toEqual(lines);
});
