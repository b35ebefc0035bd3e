// One member at a time: the test plays the others, and so can send what a healthy cluster seldom does.
import { describe, expect, it } from 'vitest';
import { TestCluster } from '../testing/raft-cluster.ts';
import { votersOnly } from './types.ts';

/** Member 2 of three. Its election timeout is 15 ticks. Each function returns what it did. */
function member(config = {}, ids = [1, 2, 3]) {
  const cluster = new TestCluster(ids, [15, 15, 15], config);
  const raft = cluster.member(2);
  const input = (given) => {
    cluster.transcript();
    cluster.input(2, given);
    return cluster.transcript().map((line) => line.replace(/^2 (then )?/, ''));
  };
  const receive = (from, kind, fields = {}) =>
    input({ kind: 'message', message: { kind, from, to: 2, term: raft.term, ...fields } });
  return {
    cluster,
    raft,
    input,
    receive,
    tick: (count = 1) => Array.from({ length: count }, () => input({ kind: 'tick' })).flat(),
    connect: (peer, up) => input({ kind: 'connection', peer, up }),
    read: (context) => input({ kind: 'read', context }),
    propose: (text) => input({ kind: 'propose', data: [Buffer.from(text)] }),
    change: (kind, id) => {
      const change = { transition: 'auto', changes: [{ kind, id }] };
      return input({ kind: 'proposeConfiguration', change, data: Buffer.from(JSON.stringify(change)) });
    },
    ask: (from, kind, term, lastIndex = 9, lastTerm = 9) => receive(from, kind, { term, lastIndex, lastTerm }),
  };
}

const entry = (index, term) => ({ index, term, data: Buffer.alloc(0) });
const heartbeat = { commit: 0, round: 0 };

/** It follows member 3 in term 1, and has two entries. */
function follower(config = {}) {
  const parts = member(config);
  parts.receive(3, 'appendEntries', {
    term: 1,
    prevIndex: 0,
    prevTerm: 0,
    entries: [entry(1, 1), entry(2, 1)],
    commit: 1,
  });
  return parts;
}

function elect(parts) {
  const { raft, tick, receive } = parts;
  while (raft.role !== 'preCandidate') {
    tick();
  }
  receive(1, 'preVoteReply', { term: raft.term + 1, granted: true });
  receive(1, 'requestVoteReply', { granted: true });
  return parts;
}

/** It leads term 1, and member 1 has its first entry. */
function leader(config = {}) {
  const parts = elect(member(config));
  parts.receive(1, 'appendEntriesReply', { match: 1 });
  return parts;
}

const sent = (kind, lines) => lines.filter((line) => line.startsWith(`send ${kind} `));

describe("etcd's elections", () => {
  const ticksUntilCampaign = ({ raft, tick }) => {
    let ticks = 0;
    for (; raft.role === 'follower' && ticks < 99; ticks++) {
      tick();
    }
    return ticks;
  };

  // etcdserver's adjustTicks advances the timer by the election timeout less one tick, or less two with peers.
  it.each([
    ['a member without connections', [], 15],
    ['one with a single peer', [1], 15],
    ['one with two', [1, 3], 7],
    ['one whose peers connect twice', [1, 3, 3], 7],
  ])('after a start, the time until a campaign of %s', (_, peers, ticks) => {
    const parts = member();
    for (const peer of peers) {
      parts.connect(peer, true);
    }
    expect(ticksUntilCampaign(parts)).toBe(ticks);
  });

  it('a sole voter campaigns nine ticks earlier', () => {
    expect(ticksUntilCampaign(member({}, [2]))).toBe(6);
  });

  it('a follower waits its whole timeout after a heartbeat, also if its peers connect then', () => {
    const parts = follower();
    parts.tick(9);
    parts.receive(3, 'heartbeat', heartbeat);
    parts.connect(1, true);
    parts.connect(3, true);
    expect(ticksUntilCampaign(parts)).toBe(15);
  });

  it('a vote begins the timeout anew', () => {
    const parts = member();
    parts.ask(1, 'requestVote', 1, 0, 0);
    parts.tick(9);
    parts.ask(1, 'requestVote', 1, 0, 0);
    expect(ticksUntilCampaign(parts)).toBe(15);
  });
});

describe('votes', () => {
  it.each([
    ['requestVote', 1, 'send voteReply to=1 term=1 refused'],
    ['preVote', 1, 'send preVoteReply to=1 term=1 refused'],
    ['preVote', 2, 'send preVoteReply to=1 term=2 granted'],
  ])('after a vote for another, a %s for the term %i gets: %s', (kind, term, answer) => {
    const { ask } = member();
    ask(3, 'requestVote', 1);
    expect(ask(1, kind, term)).toEqual([answer]);
  });

  it.each([
    ['a grant for another term', 'preVoteReply', { term: 2, granted: true }, 'preCandidate', 0],
    ['a vote of an earlier campaign', 'requestVoteReply', { granted: true }, 'preCandidate', 0],
    ['a refusal with a higher term', 'preVoteReply', { term: 5, granted: false }, 'follower', 5],
  ])('a pre-candidate that gets %s', (_, kind, fields, role, term) => {
    const { raft, tick, receive } = member();
    tick(15);
    receive(1, kind, fields);
    expect([raft.role, raft.term]).toEqual([role, term]);
  });

  it('a candidate counts its own vote only when that term is durable', () => {
    const { cluster, raft, tick, receive, input } = member();
    tick(15);
    cluster.slowDisk.add(2);
    receive(1, 'preVoteReply', { term: 1, granted: true });
    receive(1, 'requestVoteReply', { granted: true });
    input({ kind: 'persisted', sequence: 0 });
    expect(raft.role).toBe('candidate');
    cluster.flush(2);
    expect(raft.role).toBe('leader');
  });

  it('a leader ignores a request for votes, also at the end of its timeout, and TimeoutNow', () => {
    const { raft, tick, ask, receive, connect } = leader();
    tick(9);
    connect(3, false);
    expect([ask(3, 'requestVote', 2), receive(3, 'timeoutNow'), raft.role]).toEqual([[], [], 'leader']);
  });

  it.each([{ to: 3 }, { from: 2 }])('a message with %j is ignored', (address) => {
    const { raft, receive } = member();
    expect([receive(1, 'heartbeat', { ...heartbeat, term: 5, ...address }), raft.term]).toEqual([[], 0]);
  });
});

describe('early elections', () => {
  const early = { earlyElection: true };
  const GRANT = 'send preVoteReply to=1 term=2 granted';

  it.each([
    [3, [GRANT]],
    [4, []],
  ])('a PreVote that came %i ticks before the leader was lost is answered with %j', (ticks, answers) => {
    const { tick, ask, connect, receive } = follower(early);
    connect(1, true);
    tick(2);
    receive(3, 'heartbeat', heartbeat);
    expect(ask(1, 'preVote', 2)).toEqual([]);
    tick(ticks);
    expect(connect(3, false)).toEqual(answers);
    expect(tick(), 'and only once').toEqual([]);
  });

  it('a PreVote is answered once when the leader times out just after it', () => {
    const { tick, ask } = follower(early);
    tick(8);
    ask(1, 'preVote', 2);
    expect([tick(), tick(), tick()]).toEqual([[], [GRANT], []]);
  });

  it('a follower that has lost its leader waits two ticks for each connected voter with a lower ID', () => {
    const { tick, connect } = follower(early);
    connect(1, true);
    tick(5);
    expect([connect(3, false), tick()]).toEqual([[], []]);
    expect(sent('preVote', tick())).toHaveLength(2);
  });

  it.each([
    ['its connection is back', ({ connect }) => connect(3, true)],
    ['it hears of it', ({ receive }) => receive(3, 'heartbeat', heartbeat)],
  ])('it does not campaign if %s', (_, happens) => {
    const parts = follower(early);
    parts.connect(1, true);
    parts.connect(3, false);
    happens(parts);
    expect(parts.tick(9)).toEqual([]);
  });

  it('the loss of another follower starts nothing', () => {
    const { tick, connect } = follower(early);
    expect([connect(1, false), tick(9)]).toEqual([[], []]);
  });

  it('at a cold start it waits for the voter with the lower ID, but not for its timeout', () => {
    const { tick, connect } = member(early);
    expect([connect(1, true), tick()]).toEqual([[], []]);
    expect(sent('preVote', tick())).toHaveLength(2);
  });

  it('a member that has had any message is not at a cold start', () => {
    const { tick, connect, receive } = member(early);
    receive(1, 'heartbeatReply', { round: 0 });
    expect([connect(3, true), tick(9)]).toEqual([[], []]);
  });

  it.each([
    ['a higher ID and the same log', 3, 0, 1, 'refused'],
    ['the same after two ticks', 3, 2, 1, 'granted'],
    ['a lower ID', 1, 0, 1, 'granted'],
    ['a later term at its end', 3, 0, 2, 'granted'],
  ])('a pre-candidate answers one with %s', (_, from, ticks, lastTerm, answer) => {
    const { tick, ask } = follower(early);
    tick(15 + ticks);
    expect(ask(from, 'preVote', 2, 2, lastTerm)).toEqual([expect.stringContaining(answer)]);
  });

  it.each([
    ['has no leader', {}, 10, 2],
    ['has one', {}, 0, 0],
    ['could disrupt the cluster', { checkQuorum: false }, 10, 0],
  ])('a follower that %s campaigns for a pre-candidate whose log is behind, or not', (_, config, ticks, requests) => {
    const { tick, ask } = follower({ ...early, ...config });
    tick(ticks);
    expect(sent('preVote', ask(1, 'preVote', 1, 0, 0))).toHaveLength(requests);
  });
});

describe('reads (thesis §6.4)', () => {
  it('wait until the leader has committed in its term, and for a round of heartbeats that began after them', () => {
    const { cluster, read, receive } = elect(member());
    expect(read(7)).toEqual([]);
    expect(sent('heartbeat', receive(1, 'appendEntriesReply', { match: 1 }))).toHaveLength(2);
    read(8);
    receive(1, 'heartbeatReply', { round: 0 });
    expect(cluster.reads).toEqual([]);
    expect(sent('heartbeat', receive(1, 'heartbeatReply', { round: 1 }))).toHaveLength(2);
    expect(cluster.reads).toEqual(['2: 7 at 1']);
    expect(sent('heartbeat', receive(3, 'heartbeatReply', { round: 1 }))).toEqual([]);
    receive(1, 'heartbeatReply', { round: 2 });
    expect(cluster.reads).toEqual(['2: 7 at 1', '2: 8 at 1']);
  });

  it('are answered once, however many entries are committed', () => {
    const { cluster, read, receive, propose } = elect(member());
    read(7);
    receive(1, 'appendEntriesReply', { match: 1 });
    propose('a');
    receive(1, 'appendEntriesReply', { match: 2 });
    for (const round of [1, 2]) {
      receive(1, 'heartbeatReply', { round });
    }
    expect(cluster.reads).toEqual(['2: 7 at 1']);
  });

  it.each([
    ['a leader', leader],
    ['a follower', follower],
  ])('are limited on %s', (_, make) => {
    const { read, receive } = make({ readsMax: 1 });
    read(7);
    expect(read(8)).toEqual(['refuse read 8 tooManyReads']);
    expect(receive(1, 'readIndex', { context: 9 }), "another's read is dropped").toEqual([]);
  });

  it('are refused without a leader', () => {
    expect(member().read(7)).toEqual(['refuse read 7 noLeader']);
  });

  it('are answered only by the leader', () => {
    const { cluster, read, receive } = follower();
    read(7);
    receive(1, 'readIndexReply', { context: 7, index: 1 });
    receive(3, 'readIndexReply', { context: 7, index: 2 });
    expect(cluster.reads).toEqual(['2: 7 at 2']);
  });

  it('are forwarded again fifteen times, but not to the next leader', () => {
    const { read, tick, receive } = follower();
    const forwards = (count, from, term) =>
      Array.from({ length: count }, () => [receive(from, 'heartbeat', { ...heartbeat, term }), tick()]).flat(2);
    read(7);
    expect(sent('readIndex', forwards(100, 3, 1))).toHaveLength(15);
    read(8);
    expect(sent('readIndex', forwards(10, 1, 2))).toEqual([]);
  });
});

describe('a leader that is deposed and elected again', () => {
  function again(parts) {
    parts.receive(3, 'heartbeat', { ...heartbeat, term: 2 });
    elect(parts);
    parts.receive(1, 'appendEntriesReply', { match: parts.raft.lastIndex });
    return parts;
  }

  it.each([
    ['committed', leader],
    ['not yet committed', (config) => elect(member(config))],
  ])('has forgotten the reads of a term in which it had %s', (_, make) => {
    const parts = make();
    parts.read(7);
    again(parts).receive(1, 'heartbeatReply', { round: 9 });
    expect(parts.cluster.reads).toEqual([]);
  });

  it('has forgotten its transfer', () => {
    const parts = leader();
    parts.input({ kind: 'transfer', to: 3 });
    expect(again(parts).propose('a')).not.toContain('refuse transferring');
  });
});

describe('a leader', () => {
  it('commits no entry of an earlier term by counting its replicas (Raft §5.4.2)', () => {
    const { raft, receive, change } = elect(follower());
    receive(1, 'appendEntriesReply', { match: 2 });
    expect(raft.committed).toBe(1);
    expect(change('addLearner', 4), 'and its log may hold a change').toEqual(['refuse pendingChange']);
    receive(1, 'appendEntriesReply', { match: 3 });
    expect(raft.committed).toBe(3);
  });

  it('refuses proposals while too much is uncommitted', () => {
    const { propose, receive } = leader({ uncommittedBytesMax: 3 });
    propose('a');
    propose('bc');
    expect(propose('d')).toEqual(['refuse tooManyUncommitted']);
    receive(1, 'appendEntriesReply', { match: 2 });
    expect(propose('e')).not.toContain('refuse tooManyUncommitted');
    expect(propose('f')).toEqual(['refuse tooManyUncommitted']);
  });

  it('sends heartbeats at their interval', () => {
    const { tick } = leader({ heartbeatTicks: 3 });
    expect(sent('heartbeat', tick(9))).toHaveLength(6);
  });

  it.each([
    ['appendEntriesReply', { match: 1 }],
    ['appendEntriesReject', { prevIndex: 0, hintIndex: 0, hintTerm: 0 }],
    ['heartbeatReply', { round: 0 }],
  ])('stays if a follower sends an %s within each timeout, and falls silent otherwise', (kind, fields) => {
    const { raft, tick, receive } = leader();
    tick(10);
    receive(3, kind, fields);
    receive(9, kind, fields);
    tick(19);
    expect(raft.role).toBe('leader');
    expect([tick(), raft.role]).toEqual([[], 'follower']);
  });

  it.each([
    [false, 'probe'],
    [true, 'replicate'],
  ])('whose connection to a follower is up: %s, goes on in the state %s', (up, state) => {
    const { raft, connect } = leader();
    connect(1, up);
    expect(raft.inspect.progress.get(1).state).toBe(state);
  });

  it('sends a snapshot once, and only to a follower that answers', () => {
    const { cluster, raft, propose, receive, input, connect } = leader();
    cluster.snapshot(2, 0);
    raft.inspect.progress.get(3).becomeProbe();
    expect(sent('snapshot', propose('a'))).toEqual([]);
    const answered = () => receive(3, 'heartbeatReply', { round: 0 });
    expect(sent('snapshot', answered())).toHaveLength(1);
    connect(3, false);
    expect(answered()).toEqual([]);
    input({ kind: 'snapshotSent', peer: 3, delivered: true });
    expect(answered()).toEqual([expect.stringContaining('send append to=3 term=1 after=1/1')]);
  });

  it('gives a transfer a whole timeout, and refuses changes meanwhile', () => {
    const { tick, input, change, receive, propose } = leader();
    tick(9);
    input({ kind: 'transfer', to: 3 });
    tick(9);
    receive(1, 'heartbeatReply', { round: 0 });
    expect(change('addLearner', 4)).toEqual(['refuse transferring']);
    tick();
    expect(propose('a')).not.toContain('refuse transferring');
  });

  it.each([
    [3, false],
    [1, true],
  ])('that removes the member %i goes on with its transfer to 3: %s', (removed, goesOn) => {
    const { input, change, receive, propose } = leader();
    change('remove', removed);
    input({ kind: 'transfer', to: 3 });
    receive(1, 'appendEntriesReply', { match: 2 });
    expect(propose('a').includes('refuse transferring')).toBe(goesOn);
  });

  it('tells a removed member of no commit beyond its log', () => {
    const { change, receive } = leader();
    change('remove', 3);
    expect(receive(1, 'appendEntriesReply', { match: 2 })).toContain('send heartbeat to=3 term=1 commit=0 round=0');
  });

  it('gives a new voter time to answer', () => {
    const { raft, change, receive, tick } = leader();
    tick(10);
    change('addVoter', 4);
    receive(1, 'appendEntriesReply', { match: 2 });
    tick(10);
    expect(raft.role).toBe('leader');
  });
});

describe('a follower', () => {
  it('refuses a change of the members', () => {
    expect(follower().change('addVoter', 4)).toEqual(['refuse noLeader']);
  });

  it('answers a delayed AppendEntries with its commit index', () => {
    const { receive } = follower();
    const delayed = { prevIndex: 0, prevTerm: 0, entries: [], commit: 0 };
    expect(receive(3, 'appendEntries', delayed)).toEqual(['send appendReply to=3 term=1 match=1']);
  });

  it.each([
    ['is committed already', 1, 1, 1],
    ['its log has', 2, 1, 2],
  ])('installs no snapshot that %s', (_, index, term, match) => {
    const { raft, receive } = follower();
    const done = receive(3, 'installSnapshot', { snapshot: { index, term, configuration: votersOnly([1, 2, 3]) } });
    expect(done).toContain(`send appendReply to=3 term=1 match=${match}`);
    expect([raft.firstIndex, raft.lastIndex]).toEqual([1, 2]);
  });

  it('applies nothing while that is paused', () => {
    const { raft, receive, tick } = follower();
    raft.pauseApplying();
    expect(receive(3, 'heartbeat', { commit: 2, round: 0 })).not.toContain('apply 1/2');
    raft.resumeApplying();
    expect(tick()).toEqual(['apply 1/2']);
  });
});
