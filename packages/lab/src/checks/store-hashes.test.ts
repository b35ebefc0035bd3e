import { expect, test } from 'vitest';
import { CATCH_UP_MS_MAX, compareHashes } from './store-hashes.ts';

const has = (hash: number, revision = 9, compactRevision = 0) => ({ endpoint: 'm', hash, revision, compactRevision });
const same = [has(1), has(1)];

const behind = [has(7, 5), has(7, 5)];
const differ = (revision) => ({ problems: [`their hashes differ: m has 1 at ${revision}, m has 2 at ${revision}`] });

test.each([
  ['agree', [same], { problems: [] }],
  ['catch up when TCP sends again', [...Array(240).fill(behind), same], { problems: [] }],
  ['are just compacting', [[has(1), has(2, 9, 4)], same], { problems: [] }],
  ['have applied different things', [[has(1), has(2)], same], differ(9)],
  ['differ while one is behind', [[has(1, 5), has(2, 5)]], differ(5)],
  ['stay behind', [behind], { problems: [], unchecked: 'a member is still behind revision 9' }],
  ['are silent', [[]], { problems: [], unchecked: 'no member answers' }],
])('members that %s', async (_, answers, finding) => {
  const ask = async () => (answers.length > 1 ? answers.shift() : answers[0]) ?? [];
  let nowMs = 0;
  const clock = { monotonicMs: () => nowMs, sleep: async (ms) => (nowMs += ms) };
  expect(await compareHashes(ask, 9n, clock, CATCH_UP_MS_MAX)).toEqual(finding);
});
