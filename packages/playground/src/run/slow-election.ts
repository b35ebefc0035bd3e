import type { Run } from './run.ts';

/** A message is then on its way for a second. */
export const ELECTION_SPEED = 0.002;
/** An election takes about half of this. One that fails is not shown to its end. */
const SHOWN_US_MAX = 25_000;
/** The winner's first messages. */
const AFTER_WIN_US = 2_500;

/** Finds the first election that a visitor or a lesson causes. It takes milliseconds, and could not be seen in real time. */
export class SlowElection {
  /** The state is undefined until the election begins. */
  state: 'slow' | 'over' | undefined;
  #endUs = 0;
  readonly #oldLeader: string | undefined;

  /** @param oldLeader does not count as a leader, since one that is cut off believes for a while that it still is */
  constructor(oldLeader?: string) {
    this.#oldLeader = oldLeader;
  }

  /**
   * Lets time pass, but only until a member asks for votes.
   * @returns whether one has
   */
  async advance(run: Run, untilUs: number): Promise<boolean> {
    if (leaderOf(run, this.#oldLeader) !== undefined) {
      await run.advanceTo(untilUs);
      return false;
    }
    const asked = Promise.withResolvers<void>();
    run.inFlight.onSend = ({ open }) => {
      const { raftKind } = open();
      if (raftKind !== 'preVote' && raftKind !== 'requestVote') {
        return;
      }
      this.state = 'slow';
      asked.resolve();
    };
    await run.advanceUntil(asked.promise, untilUs);
    run.inFlight.onSend = () => undefined;
    this.#endUs = run.nowUs + SHOWN_US_MAX;
    return this.state === 'slow';
  }

  /** Ends the slow motion once all of the election has been shown. */
  endIfShown(run: Run): void {
    if (leaderOf(run, this.#oldLeader) !== undefined) {
      this.#endUs = Math.min(this.#endUs, run.nowUs + AFTER_WIN_US);
    }
    if (run.nowUs >= this.#endUs) {
      this.state = 'over';
    }
  }

  /** A skip or a replay may pass over all of it. */
  endIfMissed(run: Run): void {
    if (leaderOf(run, this.#oldLeader) !== undefined) {
      this.state = 'over';
    }
  }
}

export const leaderOf = ({ cluster: { store } }: Run, except?: string): string | undefined =>
  store.slots.find(({ name }) => name !== except && store.leads(name))?.name;
