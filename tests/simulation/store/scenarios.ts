import type { Message, NodeId } from '../../../packages/store/src/raft/types.ts';
import { losesEndOfLog } from './lost-log.ts';
import { type Scenario, Stage } from './stage.ts';
import type { Member, Running } from './world/member.ts';
import { noFaults } from './world/network.ts';

/** Raft paper, figure 8: an entry of an earlier term can be overwritten even though a majority has it. */
export const countsOldEntries: Scenario = async (seed) => {
  const stage = new Stage(seed);
  const { leader, followers } = await stage.begin();
  const ids = stage.cluster.members.map(({ id }) => id);
  stage.network.isolate(leader.id, ids);
  stage.write(leader, 1);
  // The next leader's first entry reaches no follower.
  stage.filter = ({ kind }) => kind !== 'appendEntries';
  const second = await stage.leaderAmong(followers);
  await stage.advance(10);
  second.kill();
  const third = followers.find((member) => member !== second) as Member;
  stage.network.heal();
  // The first one leads again, and gets its old entry across, but none of its new term.
  stage.network.faults = { ...noFaults, truncation: 1 };
  stage.filter = (message) => isOld(message) || (third.running?.replica.raft.lastIndex ?? 0) < prevIndexOf(message);
  const old = leader.running?.replica.raft.lastIndex ?? 0;
  await stage.until(
    'the old entry to be on a majority',
    () => (third.running?.replica.raft.lastIndex ?? 0) >= old || undefined,
  );
  await stage.advance(10);
  leader.kill();
  stage.filter = () => true;
  stage.network.heal();
  second.start();
  await stage.leaderAmong([second, third]);
  await stage.finish();
};

function isOld(message: Message): boolean {
  return message.kind !== 'appendEntries' || message.entries.length !== 1 || message.entries[0]?.term !== message.term;
}

function prevIndexOf(message: Message): number {
  return message.kind === 'appendEntries' ? message.prevIndex : 0;
}

/** Two candidates campaign in the same term. A member votes for one, restarts, and gets the other's RequestVote. */
export const asksTwice: Scenario = async (seed) => {
  // Only with early elections does a candidate repeat a request that was lost.
  const stage = new Stage(seed, { failures: 'mitigated' });
  const { leader, followers } = await stage.begin();
  const [first, second] = followers as [Member, Member];
  const voter = leader.running as Running;
  const term = voter.replica.raft.term + 1;
  let mayAsk = false;
  stage.filter = ({ kind, from, to }) => {
    if (from === first.id) {
      return to === leader.id && kind === 'requestVote';
    }
    return from !== second.id || (mayAsk && to === leader.id);
  };
  voter.replica.transfer(first.id);
  voter.replica.transfer(second.id);
  await stage.until('the first one to lead', () => first.running?.replica.isLeader || undefined);
  leader.kill(seed % 2 === 0);
  leader.start();
  mayAsk = true;
  await stage.until('the end of the term', () => (second.running?.replica.raft.term ?? 0) > term || undefined);
  stage.filter = () => true;
  await stage.finish();
};

/** A member that is partitioned only from the leader must not depose it, during the partition or afterwards. */
export const cutFromLeaderOnly: Scenario = async (seed) => {
  const stage = new Stage(seed);
  const { leader, followers } = await stage.begin();
  const lonely = followers[seed % followers.length] as Member;
  const { term } = (leader.running as Running).replica.raft;
  stage.network.cut(leader.id, lonely.id);
  stage.network.cut(lonely.id, leader.id);
  if (seed % 3 === 0) {
    stage.write(leader, 5);
  }
  await stage.advance(8000);
  stage.network.heal();
  await stage.advance(3000);
  expectUndisturbed(stage, leader, term);
  await stage.finish();
};

/** A member that was removed while it was down restarts, and must not disrupt the cluster. */
export const removedWhileAway: Scenario = async (seed) => {
  const stage = new Stage(seed);
  const { leader, followers } = await stage.begin();
  const away = followers[seed % followers.length] as Member;
  away.kill();
  await stage.advance(500);
  const by = leader.running as Running;
  await stage.until('the removal', () => {
    if (by.replica.cluster.isRemoved(away.id)) {
      return true;
    }
    void stage.cluster.remove(by, away.id);
    return undefined;
  });
  const { term } = by.replica.raft;
  away.start();
  await stage.until('the end of who was removed', () => away.isGone || undefined);
  await stage.advance(2000);
  expectUndisturbed(stage, leader, term);
  await stage.finish();
};

/**
 * The leader of a two-member cluster is removed and its last messages are lost, so the other member still needs its
 * vote.
 */
export const lastOfTwo: Scenario = async (seed) => {
  const stage = new Stage(seed, { founders: 2 });
  const { leader, followers } = await stage.begin();
  const { replica } = leader.running as Running;
  const { committed } = replica.raft;
  stage.filter = (message) => message.from !== leader.id || !('commit' in message) || message.commit <= committed;
  void stage.cluster.remove(leader.running as Running, leader.id);
  await stage.until('the removal', () => replica.cluster.isRemoved(leader.id) || undefined);
  stage.network.isolate(leader.id, [leader.id, ...followers.map(({ id }) => id)]);
  await stage.advance(3000 + 100 * seed);
  stage.filter = () => true;
  await stage.finish();
};

function expectUndisturbed(stage: Stage, leader: Member, term: number): void {
  const now = stage.cluster.leader?.replica;
  if (now?.options.memberId === leader.id && now.raft.term === term) {
    return;
  }
  throw new Error(`${leader.name} led term ${term} in good health, and was deposed: now it is term ${now?.raft.term}`);
}

/**
 * A former leader with uncommitted entries receives a snapshot, and dies between the snapshot's first byte and its
 * record in the log. It then recovers, and restarts once more.
 */
export const snapshotWithoutLog: Scenario = async (seed) => {
  const stage = new Stage(seed, { snapshotCount: 10, keptEntries: 0 });
  const { leader, followers } = await stage.begin();
  stage.network.isolate(
    leader.id,
    stage.cluster.members.map(({ id }) => id),
  );
  stage.write(leader, 40);
  const next = await stage.leaderAmong(followers);
  for (let i = 0; i < 15 + (seed % 7); i++) {
    stage.write(next, 1);
    await stage.advance(20);
  }
  await stage.advance(500);
  leader.trap(1 + (seed % 16), () => leader.kill(seed % 3 > 0));
  stage.network.heal();
  await stage.advance(1500);
  for (let i = 0; i < 2; i++) {
    leader.start();
    await stage.until('its return', () => leader.running);
    stage.write(next, 3);
    await stage.advance(700);
    leader.kill(true);
  }
  await stage.finish();
};

/**
 * Repeated power loss during large writes: the remains of a torn write must never be read as the end of a later one.
 * These value sizes make records end where older ones begin.
 */
export const tornTwice: Scenario = async (seed) => {
  const stage = new Stage(seed, { founders: 1, valueBytes: [15, 31, 47][seed % 3] ?? 0 });
  const [member] = stage.cluster.members as [Member];
  const live = async (requests: number, isLast: boolean) => {
    member.start();
    await stage.leaderAmong([member]);
    await stage.advance(3);
    // The write is done, its sync is not.
    if (isLast) {
      member.trap(2, () => member.kill(true));
    }
    for (let i = 0; i < requests; i++) {
      stage.write(member, 1);
      if (!isLast) {
        await stage.advance(3);
      }
    }
    await stage.advance(3);
    member.kill(true);
  };
  for (let round = 0; round < 12; round++) {
    await live(4 + stage.random.integer(8), true);
    await live(stage.random.integer(4), false);
  }
  await stage.finish();
};

/** A request sent to a follower as soon as it knows a leader gets a prompt response, whatever its outcome. */
export const firstRequests: Scenario = async (seed) => {
  const stage = new Stage(seed);
  // Staggered starts: an early member fails to connect, and retries only after the others have connected to it.
  for (const member of stage.cluster.members) {
    stage.timeline.after(stage.random.next() * 400, () => member.start());
  }
  const asked = new Set<NodeId>();
  for (let waited = 0; waited < 10_000 && asked.size < 3; waited++) {
    await stage.advance(0.2);
    for (const { replica, ...rest } of stage.cluster.running) {
      const { memberId } = replica.options;
      if (replica.raft.leader === 0 || asked.has(memberId)) {
        continue;
      }
      asked.add(memberId);
      const running = { replica, ...rest };
      stage.clients.put(running);
      stage.clients.kinds.read(running);
    }
  }
  await stage.advance(1500);
  const open = stage.clients.operations.find(({ isOpen }) => isOpen);
  if (open !== undefined) {
    throw new Error(`${open.what} at ${open.startedMs} ms has no answer after a second`);
  }
  await stage.finish();
};

export const scenarios = {
  lastOfTwo,
  tornTwice,
  asksTwice,
  countsOldEntries,
  cutFromLeaderOnly,
  removedWhileAway,
  snapshotWithoutLog,
  firstRequests,
  losesEndOfLog,
};
