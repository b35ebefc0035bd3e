// The lab's pages of the manual agree with its experiments.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { builtInNames, needingRealProcesses, readIncidents } from '../lab/built-in.ts';
import { root } from './sources.ts';

const folder = join(root, 'docs/learn/lab');
const read = (page: string): string => readFileSync(join(folder, page), 'utf8');

test('each lesson simulates an experiment that needs no real processes', () => {
  const lessons = readdirSync(folder).filter((page) => /^\d+-/.test(page));
  const canBeSimulated = (page: string): boolean => {
    const [, name = ''] = /^wherry lab run (\S+) --simulate/m.exec(read(page)) ?? [];
    return builtInNames.includes(name) && !needingRealProcesses.includes(name);
  };
  expect(lessons).toContain('1-leader.md');
  expect(lessons.filter((page) => !canBeSimulated(page))).toEqual([]);
});

test('the manual names each incident with its source, and no other', () => {
  const rows = read('incidents.md').match(/^\| `[\w-]+` \| \[[^|]+\)/gm) ?? [];
  const expected = readIncidents().map(
    ({ name, incident }) => `| \`${name}\` | [${incident.where}](${incident.source})`,
  );
  expect(expected).not.toEqual([]);
  expect(rows.toSorted()).toEqual(expected.toSorted());
});
