// Checks each message of a member against the rules of Raft (figures 2 and 3 of the paper). It reads the member's log
// and role, and shares no decision with it. So a mistake shows when it is made, and not only if it goes on to lose a write.
import type { Message } from '@wherry/store/member';
import { type MemberState, ReadChecker } from './read-checker.ts';
import { remember } from './recent.ts';

/** What a member has told others, and so must still know after a restart. */
interface Promises {
  term: number;
  vote?: { readonly term: number; readonly candidate: number };
  /** The member's last acknowledgement of a leader's entries. */
  match?: { readonly term: number; readonly index: number };
}

/** Each method returns the rule that was broken, if any. */
export class RaftChecker {
  /** Maps each term to its leader. */
  readonly #leaders = new Map<number, number>();
  /** The last entry that any member has committed, and the term in which that was seen. */
  #committed = { index: 0, term: 0, inTerm: 0 };
  /** The keys are the IDs of the members. */
  readonly #promises = new Map<number, Promises>();
  /** The configuration of each process at its previous message. */
  readonly #configurations = new WeakMap<MemberState, MemberState['configuration']>();
  /** Whether a candidate's log was as new as its voter's, by `voteKey`. */
  readonly #wasUpToDate = new Map<string, boolean>();
  /** The terms of the latest committed entries, by index. */
  readonly #committedTerms = new Map<number, number>();
  readonly #reads = new ReadChecker();

  /** A member has read its disk. */
  started({ config: { id }, term, vote, log }: MemberState): string | undefined {
    const promised = this.#promises.get(id);
    if (promised === undefined) {
      return undefined;
    }
    if (term < promised.term) {
      return `member ${id} restarts in term ${term}, and has answered in term ${promised.term}`;
    }
    if (promised.vote?.term === term && promised.vote.candidate !== vote) {
      return `member ${id} restarts without its vote of term ${term}`;
    }
    if (promised.match?.term === term && log.lastIndex < promised.match.index) {
      return `member ${id} restarts with entries up to ${log.lastIndex}, and has acknowledged ${promised.match.index}`;
    }
    for (let index = log.firstIndex; index <= log.committed; index++) {
      const committedTerm = this.#committedTerms.get(index);
      if (committedTerm !== undefined && committedTerm !== log.termAt(index)) {
        return `member ${id} restarts with another entry ${index} than the one that was committed`;
      }
    }
    return undefined;
  }

  /** A member's disk was replaced. */
  forget(id: number): void {
    this.#promises.delete(id);
  }

  /** Call before the member sees the message. */
  arrives(message: Message, state: MemberState): void {
    this.#reads.arrives(message, state);
    if (message.kind !== 'preVote' && message.kind !== 'requestVote') {
      return;
    }
    const { log } = state;
    const lastTerm = log.termAt(log.lastIndex) ?? 0;
    const isUpToDate = message.lastTerm === lastTerm ? message.lastIndex >= log.lastIndex : message.lastTerm > lastTerm;
    const key = voteKey(message.kind, message.from, message.to, message.term);
    remember(this.#wasUpToDate, key, isUpToDate || this.#wasUpToDate.get(key) === true);
  }

  sends(message: Message, state: MemberState): string | undefined {
    const problem =
      this.#checkLeader(message, state) ??
      this.#checkCommit(state) ??
      this.#checkAnswer(message, state) ??
      this.#reads.sends(message, state, this.#committed.index);
    this.#configurations.set(state, state.configuration);
    return problem;
  }

  #checkLeader({ kind, from, term }: Message, state: MemberState): string | undefined {
    if (kind !== 'appendEntries' && kind !== 'heartbeat') {
      return undefined;
    }
    const known = this.#leaders.get(term);
    if (known !== undefined) {
      return known === from ? undefined : `members ${known} and ${from} both lead term ${term}`;
    }
    this.#leaders.set(term, from);
    const { index, inTerm } = this.#committed;
    if (term <= inTerm || this.#hasCommitted(state)) {
      return undefined;
    }
    return `member ${from} leads term ${term} without the committed entry ${index}`;
  }

  #hasCommitted({ log }: MemberState): boolean {
    const { index, term } = this.#committed;
    return index < log.firstIndex || log.termAt(index) === term;
  }

  #checkCommit(state: MemberState): string | undefined {
    const { config, log, role, term, configuration } = state;
    const before = this.#committed;
    if (log.committed < before.index) {
      return undefined;
    }
    if (!this.#hasCommitted(state)) {
      return `member ${config.id} has committed another entry ${before.index} than the others`;
    }
    if (log.committed === before.index) {
      return undefined;
    }
    const entryTerm = log.termAt(log.committed) ?? 0;
    this.#committed = { index: log.committed, term: entryTerm, inTerm: term };
    for (let index = Math.max(before.index + 1, log.firstIndex); index <= log.committed; index++) {
      remember(this.#committedTerms, index, log.termAt(index) ?? 0);
    }
    // The quorum of a commit is not known if the configuration has just changed, or if this is the first that was seen.
    if (role !== 'leader' || before.index === 0 || this.#configurations.get(state) !== configuration) {
      return undefined;
    }
    if (entryTerm !== term) {
      return `the leader of term ${term} has committed entry ${log.committed} of term ${entryTerm}`;
    }
    const hasEntry = (id: number) => {
      const match = this.#promises.get(id)?.match;
      if (id === config.id) {
        return log.persisted >= log.committed;
      }
      return match === undefined || match.term > term || (match.term === term && match.index >= log.committed);
    };
    const { voters } = configuration;
    if (2 * voters.filter(hasEntry).length > voters.length) {
      return undefined;
    }
    return `the leader of term ${term} has committed an entry that no majority has on disk`;
  }

  #checkAnswer(message: Message, { log }: MemberState): string | undefined {
    const { from, to, term } = message;
    const promised = this.#promises.get(from) ?? { term: 0 };
    this.#promises.set(from, promised);
    switch (message.kind) {
      case 'preVoteReply':
        return message.granted ? this.#checkGrant('preVote', message) : undefined;
      case 'requestVoteReply': {
        if (!message.granted) {
          return undefined;
        }
        const earlier = promised.vote;
        promised.term = Math.max(promised.term, term);
        promised.vote = { term, candidate: to };
        if (earlier?.term === term && earlier.candidate !== to) {
          return `member ${from} votes twice in term ${term}`;
        }
        return this.#checkGrant('requestVote', message);
      }
      case 'appendEntriesReply': {
        const index = Math.max(message.match, promised.match?.term === term ? promised.match.index : 0);
        promised.term = Math.max(promised.term, term);
        promised.match = { term, index };
        return undefined;
      }
      case 'appendEntries':
        return message.commit <= log.committed ? undefined : `member ${from} announces a commit that it has not made`;
      default:
        return undefined;
    }
  }

  #checkGrant(request: 'preVote' | 'requestVote', { from, to, term }: Message): string | undefined {
    if (this.#wasUpToDate.get(voteKey(request, to, from, term)) !== false) {
      return undefined;
    }
    return `member ${from} grants a ${request} of term ${term} to member ${to}, whose log is older than its own`;
  }
}

const voteKey = (kind: string, candidate: number, voter: number, term: number): string =>
  `${kind} ${candidate} ${voter} ${term}`;
