// The suites that plant bugs run outside the gate, so this tells at once when a change moves a line that they alter.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { mutate } from '../../scripts/mutations/mutations.ts';
import { repository } from '../harness/repository.ts';
import { plantedBugs } from '../lab/explore/planted-bugs.ts';
import { bugs, REVERTED_FILE } from '../simulation/control-plane/bugs.ts';

test.each(plantedBugs)('the bug that $name can be planted', (bug) => {
  const source = readFileSync(join(repository, 'packages', bug.file), 'utf8');
  expect(mutate(source, bug)).not.toBe(source);
});

test.each(bugs.flatMap(({ replaces = [] }) => replaces))('the simulation can replace %s', (text) => {
  expect(readFileSync(join(repository, REVERTED_FILE), 'utf8').includes(text)).toBe(true);
});
