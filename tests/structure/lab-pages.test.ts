// The lab's pages of the manual agree with its experiments.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readIncidents } from '../lab/built-in.ts';
import { root } from './sources.ts';

const folder = join(root, 'docs/learn/lab');
const read = (page: string): string => readFileSync(join(folder, page), 'utf8');

test('the manual names each incident with its source, and no other', () => {
  const rows = read('incidents.md').match(/^\| `[\w-]+` \| \[[^|]+\)/gm) ?? [];
  const expected = readIncidents().map(
    ({ name, incident }) => `| \`${name}\` | [${incident.where}](${incident.source})`,
  );
  expect(expected).not.toEqual([]);
  expect(rows.toSorted()).toEqual(expected.toSorted());
});
