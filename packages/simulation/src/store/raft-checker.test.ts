import { expect, test } from 'vitest';
import { RaftChecker } from './raft-checker.ts';

const configuration = { voters: [1, 2, 3] };

/** @param terms those of its entries, from index 1 */
function member(id, term, terms, more = {}) {
  const log = {
    firstIndex: 1,
    lastIndex: terms.length,
    persisted: terms.length,
    committed: 0,
    termAt: (index) => terms[index - 1],
  };
  return { config: { id }, term, vote: 0, role: 'follower', configuration, log, pendingReads: [], ...more };
}

const vote = (to, term) => ({ kind: 'requestVoteReply', from: 1, to, term, granted: true });
const ack = (from, term, match) => ({ kind: 'appendEntriesReply', from, to: 1, term, match });
const heartbeat = (from, term) => ({ kind: 'heartbeat', from, to: 3, term });

test.each([
  [
    { lastTerm: 1, lastIndex: 9 },
    'member 1 grants a requestVote of term 4 to member 2, whose log is older than its own',
  ],
  [{ lastTerm: 3, lastIndex: 1 }, undefined],
])('the last term of a log counts before its length: %o', (last, problem) => {
  const checker = new RaftChecker();
  const voter = member(1, 4, [1, 2]);
  checker.arrives({ kind: 'requestVote', from: 2, to: 1, term: 4, ...last }, voter);
  expect(checker.sends(vote(2, 4), voter)).toBe(problem);
});

test('a member restarts with its vote and with the entries that it has acknowledged', () => {
  const checker = new RaftChecker();
  checker.sends(vote(2, 4), member(1, 4, []));
  checker.sends(ack(1, 4, 2), member(1, 4, [4, 4]));
  expect(checker.started(member(1, 4, [4, 4], { vote: 2 }))).toBeUndefined();
  expect(checker.started(member(1, 4, [4, 4]))).toBe('member 1 restarts without its vote of term 4');
  expect(checker.started(member(1, 4, [4], { vote: 2 }))).toBe(
    'member 1 restarts with entries up to 1, and has acknowledged 2',
  );
});

test('a leader commits what a majority has, and its successor has that too', () => {
  const checker = new RaftChecker();
  const leader = member(1, 1, [1, 1], { role: 'leader' });
  for (const id of [2, 3]) {
    checker.sends(ack(id, 1, 1), member(id, 1, [1]));
  }
  leader.log.committed = 1;
  expect(checker.sends(heartbeat(1, 1), leader)).toBeUndefined();
  leader.log.committed = 2;
  expect(checker.sends(heartbeat(1, 1), leader)).toBe(
    'the leader of term 1 has committed an entry that no majority has on disk',
  );
  expect(checker.sends(heartbeat(2, 2), member(2, 2, [1, 2]))).toBe(
    'member 2 leads term 2 without the committed entry 2',
  );
  expect(checker.sends(heartbeat(3, 2), member(3, 2, [1, 1]))).toBe('members 2 and 3 both lead term 2');
});

test.each([
  [1, 'the leader of term 2 confirms a read before it has committed an entry of that term'],
  [2, undefined],
])('a new leader confirms a read when it has committed entry %i', (committed, problem) => {
  const leader = member(1, 2, [1, 2], { role: 'leader', pendingReads: [{ index: committed }] });
  leader.log.committed = committed;
  expect(new RaftChecker().sends(heartbeat(1, 2), leader)).toBe(problem);
});

test.each([
  [7, 'the leader of term 1 allows a read before a majority has answered a later heartbeat'],
  [8, undefined],
])('a read that came after round 7 is allowed when a follower has answered round %i', (round, problem) => {
  const checker = new RaftChecker();
  const leader = member(1, 1, [1], { role: 'leader' });
  checker.sends({ ...heartbeat(1, 1), round: 7 }, leader);
  checker.arrives({ kind: 'readIndex', from: 2, to: 1, term: 1, context: 5 }, leader);
  checker.sends({ ...heartbeat(1, 1), round: 8 }, leader);
  checker.arrives({ kind: 'heartbeatReply', from: 3, to: 1, term: 1, round }, leader);
  const reply = { kind: 'readIndexReply', from: 1, to: 2, term: 1, context: 5, index: 1 };
  expect(checker.sends(reply, leader)).toBe(problem);
});

test.each([
  [[1, 1, 2], 'member 2 restarts with another entry 2 than the one that was committed'],
  [[1, 2, 2], undefined],
])('a member restarts with the entries that were committed: %j', (terms, problem) => {
  const withCommit = (id, entries) => {
    const state = member(id, 2, entries);
    state.log.committed = 3;
    return state;
  };
  const checker = new RaftChecker();
  checker.sends(ack(2, 2, 3), withCommit(2, [1, 2, 2]));
  expect(checker.started(withCommit(2, terms))).toBe(problem);
});

test("a read that came before a leader's first heartbeat keeps its place when it is sent again", () => {
  const checker = new RaftChecker();
  const leader = member(1, 1, [1], { role: 'leader' });
  const read = { kind: 'readIndex', from: 2, to: 1, term: 1, context: 5 };
  checker.arrives(read, leader);
  checker.sends({ ...heartbeat(1, 1), round: 1 }, leader);
  checker.arrives(read, leader);
  checker.arrives({ kind: 'heartbeatReply', from: 3, to: 1, term: 1, round: 1 }, leader);
  expect(checker.sends({ ...read, kind: 'readIndexReply', from: 1, to: 2, index: 1 }, leader)).toBeUndefined();
});
