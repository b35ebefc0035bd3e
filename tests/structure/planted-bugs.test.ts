// The suite lab/explore runs outside the gate, so this tells at once when a change moves a line that it alters.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { mutate } from '../../scripts/mutations/mutations.ts';
import { repository } from '../harness/repository.ts';
import { plantedBugs } from '../lab/explore/planted-bugs.ts';

test.each(plantedBugs)('the bug that $name can be planted', (bug) => {
  const source = readFileSync(join(repository, 'packages', bug.file), 'utf8');
  expect(mutate(source, bug)).not.toBe(source);
});
