// Checks the reads that a leader allows against ReadIndex (section 6.4 of the Raft thesis). Only a follower's reads are
// messages, so the leader's own are not seen.
import type { Message, RunningMember } from '@wherry/store/member';
import { remember } from './recent.ts';

export type MemberState = RunningMember['replica']['raft']['inspect'];

type ReadRequest = Extract<Message, { kind: 'readIndex' }>;
type ReadReply = Extract<Message, { kind: 'readIndexReply' }>;

/** The heartbeats of one term's leader. */
interface Rounds {
  /** The latest round that it has sent. */
  readonly sent: number;
  /** The latest round that each follower has answered. */
  readonly answered: Map<number, number>;
}

/** What held when a read first reached a leader. */
interface Arrival {
  readonly round: number;
  readonly configuration: MemberState['configuration'];
}

export class ReadChecker {
  /** What was committed when a follower first asked for a read, by member and context. */
  readonly #committed = new Map<string, number>();
  /** A key consists of the term, the member and the context. */
  readonly #arrivals = new Map<string, Arrival>();
  /** The keys are Raft terms. */
  readonly #rounds = new Map<number, Rounds>();

  /** Call before the member sees the message. */
  arrives(message: Message, { term, configuration }: MemberState): void {
    const rounds = this.#rounds.get(term);
    if (message.kind === 'heartbeatReply' && message.term === term && rounds !== undefined) {
      const before = rounds.answered.get(message.from) ?? 0;
      rounds.answered.set(message.from, Math.max(before, message.round));
    } else if (message.kind === 'readIndex') {
      const key = `${term} ${readKey(message.from, message)}`;
      if (!this.#arrivals.has(key)) {
        remember(this.#arrivals, key, { round: rounds?.sent ?? 0, configuration });
      }
    }
  }

  /**
   * @param committed the last entry that any member has committed
   * @returns the rule that was broken, if any
   */
  sends(message: Message, state: MemberState, committed: number): string | undefined {
    if (message.kind === 'heartbeat') {
      const answered = this.#rounds.get(message.term)?.answered ?? new Map<number, number>();
      remember(this.#rounds, message.term, { sent: message.round, answered });
    } else if (message.kind === 'readIndex') {
      const key = readKey(message.from, message);
      if (!this.#committed.has(key)) {
        remember(this.#committed, key, committed);
      }
    } else if (message.kind === 'readIndexReply') {
      return this.#checkIndex(message) ?? this.#checkRound(message, state);
    }
    return checkOwnTerm(state);
  }

  #checkIndex(reply: ReadReply): string | undefined {
    const committed = this.#committed.get(readKey(reply.to, reply)) ?? 0;
    if (reply.index >= committed) {
      return undefined;
    }
    return `member ${reply.from} allows a read at ${reply.index}, and ${committed} was committed`;
  }

  /** An answer to an earlier heartbeat only shows that the member led before the read. */
  #checkRound(reply: ReadReply, { configuration }: MemberState): string | undefined {
    const arrival = this.#arrivals.get(`${reply.term} ${readKey(reply.to, reply)}`);
    // The quorum is not known if the configuration has changed meanwhile.
    if (arrival?.configuration !== configuration) {
      return undefined;
    }
    const answered = this.#rounds.get(reply.term)?.answered;
    const confirms = (id: number) => id === reply.from || (answered?.get(id) ?? 0) > arrival.round;
    const { voters } = configuration;
    if (2 * voters.filter(confirms).length > voters.length) {
      return undefined;
    }
    return `the leader of term ${reply.term} allows a read before a majority has answered a later heartbeat`;
  }
}

/** A new leader does not know what is committed before it has committed an entry of its own. */
function checkOwnTerm({ role, term, log, pendingReads }: MemberState): string | undefined {
  if (role !== 'leader' || pendingReads.length === 0 || log.termAt(log.committed) === term) {
    return undefined;
  }
  return `the leader of term ${term} confirms a read before it has committed an entry of that term`;
}

const readKey = (member: number, { context }: ReadRequest | ReadReply): string => `${member} ${context}`;
