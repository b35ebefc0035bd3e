import { votersOf } from '../raft/quorum.ts';
import type { Entry, LogIndex } from '../raft/types.ts';
import { type Command, decodeCommand } from '../replica/command.ts';
import type { Replica } from '../replica/replica.ts';
import type { Bytes, RequestOp } from '../schema/messages.ts';

const ENTRIES_MAX = 16;

/** This member's role and the end of its log, for `/raft`. It asks no other member, so it works without a quorum. */
export function raftPage(replica: Replica): object {
  const { raft, applied, isLearner } = replica;
  const { term, committed, firstIndex, lastIndex } = raft;
  const from = Math.max(firstIndex, lastIndex - ENTRIES_MAX + 1) as LogIndex;
  const entries = raft.inspect.log
    .slice(from, lastIndex, Number.POSITIVE_INFINITY)
    .map((entry) => ({ index: entry.index, term: entry.term, what: describeEntry(entry) }));
  return {
    role: isLearner ? 'learner' : raft.role,
    term,
    lastIndex,
    committed,
    applied,
    entries,
    ...electionOf(replica),
  };
}

/** The election timer, and the votes that this member has given and got. */
function electionOf({ raft, cluster, options, isLearner }: Replica): object {
  const { role, vote, votes, configuration, electionElapsed, electionTimeout } = raft.inspect;
  const votedFor = cluster.member(vote)?.name;
  const electionTimer = {
    elapsedMs: electionElapsed * options.heartbeatMs,
    timeoutMs: electionTimeout * options.heartbeatMs,
  };
  // A candidate's vote for itself is among `votes` only once it is durable.
  const others = [...votes].filter(([id, isGranted]) => isGranted && id !== options.memberId);
  const isCandidate = role === 'candidate' || role === 'preCandidate';
  return {
    ...(role !== 'leader' && !isLearner && { electionTimer }),
    ...(votedFor && { votedFor }),
    ...(isCandidate && { votes: { granted: others.length + 1, voters: votersOf(configuration).length } }),
  };
}

/** The page needs no certificate, so it has no values, and of a key only the resource. */
export function describeEntry({ kind, data }: Pick<Entry, 'kind' | 'data'>): string {
  if (kind === 'configuration') {
    return 'change of members';
  }
  return data.length === 0 ? 'no-op of a new leader' : describeCommand(decodeCommand(data));
}

function describeCommand(command: Command | RequestOp): string {
  if (command.kind === 'put') {
    return `put ${resourceOf(command.request.key)}`;
  }
  if (command.kind === 'deleteRange') {
    return `delete ${resourceOf(command.request.key)}`;
  }
  const write = command.kind === 'txn' ? command.request.success?.find(({ kind }) => kind !== 'range') : undefined;
  return write === undefined ? command.kind : describeCommand(write);
}

const resourceOf = (key: Bytes): string => /^\/registry\/([^/]+)\//.exec(Buffer.from(key).toString())?.[1] ?? 'a key';
