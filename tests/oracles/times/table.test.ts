import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { upstreamWaits } from '../../../packages/lab/src/upstream-waits/upstream-waits.ts';
import { repository } from '../../harness/repository.ts';
import { caseNames } from './cases.ts';

const isSource = (file) => !file.endsWith('.test.ts') && !file.includes('/upstream-waits/');
const source = globSync('packages/*/src/**/*.ts', { cwd: repository })
  .filter(isSource)
  .map((file) => readFileSync(join(repository, file), 'utf8'))
  .join('\n');

it('each wait has a name of its own', () => {
  const names = upstreamWaits.map(({ name }) => name);
  expect(names.filter((name, index) => names.indexOf(name) !== index)).toEqual([]);
});

it('the experiment of each checked wait exists', () => {
  const experiments = upstreamWaits.flatMap(({ check }) => check.experiment ?? []);
  expect(experiments.filter((name) => !caseNames().includes(name))).toEqual([]);
});

it('a wait that differs or is unchecked says why in whole sentences', () => {
  const reasons = upstreamWaits.flatMap(({ check }) => check.why ?? []);
  expect(reasons.filter((why) => !/^\S.* .*\.$/.test(why))).toEqual([]);
});

it("each of a wait's reasons is one that the source logs", () => {
  const reasons = upstreamWaits.flatMap((wait) => wait.reasons);
  expect(reasons.filter((reason) => !source.includes(reason))).toEqual([]);
});
