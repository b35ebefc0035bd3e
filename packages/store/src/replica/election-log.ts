import { type Clock, type Logger, logWait, type WaitName } from '@wherry/daemon';
import { isVoter, type RaftState } from '../raft/state.ts';
import { NO_MEMBER } from '../raft/types.ts';
import type { ReplicaOptions } from './options.ts';
import { CHECK_QUORUM, ELECTION_TIMEOUT, FIRST_ELECTION, NEXT_CAMPAIGN } from './waits.ts';

/** Logs a member's election timeouts and votes. One that campaigns in vain all day logs only its first timeout. */
export class ElectionLog {
  readonly #logger: Logger;
  readonly #clock: Clock;
  readonly #options: ReplicaOptions;
  readonly #startedMs: number;
  /** The latest timeout without a leader, until an election follows from it. */
  #repeated: { readonly wait: WaitName; readonly ms: number; readonly atMs: number } | undefined;
  #nextWait: WaitName = FIRST_ELECTION;
  #votedInTerm: number | undefined;
  #ledInTerm: number | undefined;

  constructor(logger: Logger, clock: Clock, options: ReplicaOptions) {
    this.#logger = logger;
    this.#clock = clock;
    this.#options = options;
    this.#startedMs = clock.monotonicMs();
  }

  beforeTick(state: Readonly<RaftState>): void {
    const ticks = state.electionElapsed + 1;
    if (state.role === 'leader' || ticks < state.electionTimeout || !isVoter(state)) {
      return;
    }
    const atMs = this.#clock.monotonicMs();
    const ms = Math.min(ticks * this.#options.heartbeatMs, atMs - this.#startedMs);
    if (state.leader === NO_MEMBER) {
      this.#repeated = { wait: this.#nextWait, ms, atMs };
      this.#nextWait = NEXT_CAMPAIGN;
    } else {
      logWait(this.#logger, { ...ELECTION_TIMEOUT, ms });
    }
  }

  afterStep({ role, term, vote, leader, config }: Readonly<RaftState>): void {
    if (this.#ledInTerm === term && role !== 'leader') {
      // The check before the one that fails may still have counted an answer.
      const ms = 2 * this.#options.electionMs;
      logWait(this.#logger, { ...CHECK_QUORUM, ms });
    }
    this.#ledInTerm = role === 'leader' ? term : undefined;

    // The vote of the first term was read from the disk.
    this.#votedInTerm ??= term;
    if (vote !== NO_MEMBER && this.#votedInTerm !== term) {
      this.#votedInTerm = term;
      if (vote === config.id) {
        this.#logRepeatedTimeout();
      } else {
        this.#logger.info({}, `${config.id.toString(16)} cast MsgVote for ${vote.toString(16)} at term ${term}`);
      }
    }
    if (leader !== NO_MEMBER) {
      this.#repeated = undefined;
      this.#nextWait = NEXT_CAMPAIGN;
    }
  }

  #logRepeatedTimeout(): void {
    if (this.#repeated === undefined) {
      return;
    }
    const { wait, ms, atMs } = this.#repeated;
    this.#repeated = undefined;
    const leftMs = atMs - this.#clock.monotonicMs();
    logWait(this.#logger, { ...wait, ms, leftMs });
  }
}
