import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { changeMounts } from './mounts.ts';

const here = import.meta.dirname;
const everything = [{ folder: '/', path: '/' }];

test('changeMounts adds, replaces and removes folders', () => {
  const recorded = [
    { folder: '/a', path: '/src' },
    { folder: '/b', path: '/data' },
  ];
  expect(changeMounts(recorded, [`${here}:/src/`, '/data-', '.'])).toEqual([
    { folder: here, path: '/src' },
    { folder: resolve('.'), path: resolve('.') },
  ]);
  expect(changeMounts(everything, ['/-'])).toEqual([]);
});

test.each([
  ['', 'write a folder as'],
  [`${here}:src`, 'write a folder as'],
  [`${here}:/src:ro`, 'write a folder as'],
  [`${here}:/a,b`, 'a comma'],
  [`${here}/none`, 'there is no folder'],
  [import.meta.filename, 'there is no folder'],
  [`${here}:/`, 'only / can be'],
])('changeMounts refuses %j', (change, problem) => {
  expect(() => changeMounts([], [change])).toThrow(problem);
});

test('a recorded folder that has gone is refused until its mount is removed', () => {
  const recorded = [{ folder: `${here}/none`, path: '/src' }];
  expect(() => changeMounts(recorded)).toThrow(
    `there is no folder ${here}/none. Bring it back, or add "--mount /src-"`,
  );
  expect(changeMounts(recorded, ['/src-'])).toEqual([]);
});

test('no folder is added beside all files', () => {
  expect(() => changeMounts(everything, [here])).toThrow('--mount /-');
});
