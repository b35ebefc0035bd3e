import { type Clock, type Logger, logWait } from '@wherry/daemon';
import { isVoter, type RaftState } from '../raft/state.ts';
import { NO_MEMBER } from '../raft/types.ts';
import type { ReplicaOptions } from './options.ts';

const TIMEOUT = { awaits: 'peer', setting: '--election-timeout' } as const;

/** Logs a member's election timeouts and votes. One that campaigns in vain all day logs only its first timeout. */
export class ElectionLog {
  readonly #logger: Logger;
  readonly #clock: Clock;
  readonly #options: ReplicaOptions;
  readonly #startedMs: number;
  /** The latest timeout without a leader, until an election follows from it. */
  #repeated: { readonly ms: number; readonly atMs: number } | undefined;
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
      this.#repeated = { ms, atMs };
    } else {
      logWait(this.#logger, { ...TIMEOUT, kind: 'silence', reason: 'a member heard no Raft leader', ms });
    }
  }

  afterStep({ role, term, vote, leader, config }: Readonly<RaftState>): void {
    if (this.#ledInTerm === term && role !== 'leader') {
      // The check before the one that fails may still have counted an answer.
      const ms = 2 * this.#options.electionMs;
      logWait(this.#logger, { ...TIMEOUT, kind: 'silence', reason: 'the Raft leader heard no quorum', ms });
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
    }
  }

  #logRepeatedTimeout(): void {
    if (this.#repeated === undefined) {
      return;
    }
    const { ms, atMs } = this.#repeated;
    this.#repeated = undefined;
    const leftMs = atMs - this.#clock.monotonicMs();
    logWait(this.#logger, { ...TIMEOUT, kind: 'retry', reason: 'a member waited to campaign', ms, leftMs });
  }
}
