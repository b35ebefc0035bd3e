import { silentLogger } from '@wherry/daemon';
import { stallFreeClock as clock } from '@wherry/daemon/testing';
import { expect, test } from 'vitest';
import { Mvcc } from '../mvcc/mvcc.ts';
import { put } from '../mvcc/txn.ts';
import { CorruptionChecker } from './corruption-check.ts';
import { MemberHashes } from './member-hashes.ts';

/** A letter is written to one key, and a digit compacts that revision. The first write has revision 2. */
async function memberWith(history: string) {
  const mvcc = new Mvcc();
  const hashes = new MemberHashes({ clock, logger: silentLogger });
  const hashing = [];
  for (const step of history) {
    if (/\d/.test(step)) {
      hashing.push(hashes.recordCompaction(mvcc, Number(step)));
      mvcc.compact(Number(step));
      mvcc.prune(100);
    } else {
      put(mvcc, { key: 'key', value: Buffer.from(step) });
    }
  }
  await Promise.all(hashing);
  return { mvcc, hashes };
}

/** Member 1 checks. The history `down` is a member that does not answer. */
async function clusterOf(histories: readonly string[], recoveredRevision = 0) {
  const members = await Promise.all(histories.map(memberWith));
  const alarms = [];
  const replica = {
    mvcc: members[0].mvcc,
    recoveredRevision,
    options: { memberId: 1 },
    cluster: { members: histories.map((_, index) => ({ id: index + 1, peerUrls: [] })), isRaised: () => false },
    leaderKnown: async () => undefined,
    read: (answer) => answer(undefined),
    propose: ({ request }) => alarms.push(request.alarm),
  };
  const callPeer = async (id, payload) =>
    histories[id - 1] === 'down' ? undefined : members[id - 1].hashes.answer(payload, members[id - 1]);
  const checker = new CorruptionChecker({ replica, hashes: members[0].hashes, callPeer, clock, logger: silentLogger });
  return { checker, alarms };
}

test.each([
  ['equal data', ['ab', 'ab', 'ab'], false],
  ['a slow member and a stopped one', ['ab', 'a', 'down'], false],
  ['a member that has not compacted yet', ['abc3', 'abc', 'abc3'], false],
  ['another value', ['ab', 'ab', 'xb'], true],
  ['a leader with another value', ['xb', 'ab', 'ab'], true],
  ['a follower with a later revision', ['ab', 'abc', 'ab'], true],
  ['a follower with a later compaction', ['abc2', 'abc2', 'abc23'], true],
])('the periodic check of %s', async (_, histories, isFound) => {
  const { checker, alarms } = await clusterOf(histories);
  await checker.periodicCheck();
  expect(alarms).toEqual(isFound ? ['CORRUPT'] : []);
});

test.each([
  ['equal data', ['ab3c', 'ab3', 'ab3cd'], false],
  ['a member that has missed a compaction', ['abc24', 'abc4', 'down'], false],
  ['another value in the removed history', ['ab3', 'ab3', 'xb3'], true],
  ['a leader with another value', ['xb3', 'ab3', 'ab3'], true],
  ['an earlier compaction, if a member is slow', ['ab3c4', 'ab3c4', 'xb3'], true],
])('the compaction hash check of %s', async (_, histories, isFound) => {
  const { checker, alarms } = await clusterOf(histories);
  await checker.compactHashCheck();
  expect(alarms).toEqual(isFound ? ['CORRUPT'] : []);
});

test('the initial check fails only if a peer has other data at the revision of the start', async () => {
  const check = async (...histories) => (await clusterOf(histories, 3)).checker.initialCheck();
  await check('abc', 'abx', 'a', 'down', 'abcd4');
  await check('abcd4', 'abcd4');
  await expect(check('ab', 'ab', 'xb')).rejects.toThrow('1 found data inconsistency with peers');
});
