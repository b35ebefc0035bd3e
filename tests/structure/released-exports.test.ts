import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { exportedNames } from './exported-names.ts';
import { root } from './sources.ts';

// A paragraph for each entry point of a release: the package and its subpath, then the names that any release exported.
const released = readFileSync(join(import.meta.dirname, 'released-exports.txt'), 'utf8')
  .trim()
  .split('\n\n')
  .map((paragraph) => paragraph.split(/\s+/))
  .map(([name, subpath, ...names]) => ({ name, subpath, names }));

it.each(released)('@wherry/$name still exports what the release did', ({ name, subpath, names }) => {
  const folder = join(root, 'packages', name);
  const { exports } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const present = new Set(exportedNames(join(folder, exports[subpath])));
  expect(names.length).toBeGreaterThan(0);
  expect(names.filter((exported) => !present.has(exported))).toEqual([]);
});
