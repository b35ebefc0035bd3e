import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { withoutComments } from './sources.ts';

const DECLARATION = /^export (?:abstract |async )?(?:class|const|function\*?|interface|type) (\w+)/gm;
const LIST = /^export (?:type )?\{([^}]*)\}/gm;
const STAR = /^export (?:type )?\* from '(\.[^']+)'/gm;

/** The values and types that a module exports, also through `export *`. */
export function exportedNames(file: string): string[] {
  const text = withoutComments(readFileSync(file, 'utf8'));
  const matches = (pattern: RegExp) => [...text.matchAll(pattern)].map(([, found = '']) => found);
  return [
    ...matches(DECLARATION),
    ...matches(LIST).flatMap((list) => list.match(/\w+(?=\s*(?:,|$))/g) ?? []),
    ...matches(STAR).flatMap((specifier) => exportedNames(join(file, '..', specifier))),
  ];
}
