import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { upstreamWaits } from '../../../packages/lab/src/upstream-waits/upstream-waits.ts';
import { renderWaitsTable, waitsTablePath } from '../../../scripts/reference/waits-table.ts';
import { repository } from '../../harness/repository.ts';
import { caseNames } from './cases.ts';

it('the table has the declarations as they are; "npm run reference" writes it', async () => {
  expect(readFileSync(join(repository, waitsTablePath), 'utf8')).toBe(await renderWaitsTable(repository));
});

it('each wait has an id of its own', () => {
  const ids = upstreamWaits.map(({ id }) => id);
  expect(ids.filter((id, index) => ids.indexOf(id) !== index)).toEqual([]);
});

it('the experiment of each checked wait exists', () => {
  const experiments = upstreamWaits.flatMap(({ standing }) => standing.experiment ?? []);
  expect(experiments.filter((name) => !caseNames().includes(name))).toEqual([]);
});

it('a wait that differs or is unchecked says why in whole sentences', () => {
  const reasons = upstreamWaits.flatMap(({ standing }) => standing.why ?? []);
  expect(reasons.filter((why) => !/^\S.* .*\.$/.test(why))).toEqual([]);
});
