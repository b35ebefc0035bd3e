import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { readSources, root, withoutComments } from './sources.ts';

const LAZY_LIBRARY = /(?<!typeof )\bimport\(\s*'(?!\.|node:|@wherry\/)((?:@[^/']+\/)?[^/']+)/g;

const isCommonJs = (name) =>
  JSON.parse(readFileSync(join(root, 'node_modules', name, 'package.json'), 'utf8')).type !== 'module';

// In a bundle such a library has only a default export, although the sources and their tests see all its names.
it('import() loads no CommonJS library, only a file that imports it', () => {
  const sources = readSources('packages').filter(({ path }) => !path.endsWith('.test.ts'));
  const found = sources.flatMap(({ path, text }) =>
    [...withoutComments(text).matchAll(LAZY_LIBRARY)].map(([, library]) => ({ path, library })),
  );
  expect(found.filter(({ library }) => isCommonJs(library))).toEqual([]);
});
