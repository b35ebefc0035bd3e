import { expect, test } from 'vitest';
import { hashProblems } from './store-hashes.ts';

const has = (hash: number, revision = 9, compactRevision = 0) => ({ endpoint: 'm', hash, revision, compactRevision });
const same = [has(1), has(1)];

test.each([
  ['agree', [same], []],
  ['catch up', [[has(7, 5), has(7, 5)], same], []],
  ['are just compacting', [[has(1), has(2, 9, 4)], same], []],
  ['have applied different things', [[has(1), has(2)], same], ['their hashes differ: m has 1 at 9, m has 2 at 9']],
  ['stay behind', [[has(7, 5)]], ['not all have come to revision 9: m has 7 at 5']],
  ['are silent', [[]], ['not all have come to revision 9: none answers']],
])('members that %s', async (_, answers, problems) => {
  const ask = async () => (answers.length > 1 ? answers.shift() : answers[0]) ?? [];
  expect(await hashProblems(ask, 9n, { sleep: async () => undefined })).toEqual(problems);
});
