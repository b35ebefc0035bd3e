import type { Clock } from '@wherry/daemon';

const FAST_MS_MAX = 2;
const FAST_WRITES_MIN = 16;

/**
 * Decides whether a write of the WAL may block the event loop, which saves two wake-ups: 73 µs of CPU instead of 217,
 * and 0.15 ms instead of 0.33. Only the sole member of a cluster may, because it sends no heartbeats, and only while
 * the disk is fast, because reads wait meanwhile.
 */
export class BlockingWrites {
  readonly #clock: Clock;
  readonly #isSoleMember: () => boolean;
  #fastInARow = 0;

  constructor(clock: Clock, isSoleMember: () => boolean) {
    this.#clock = clock;
    this.#isSoleMember = isSoleMember;
  }

  get allowed(): boolean {
    return this.#fastInARow >= FAST_WRITES_MIN && this.#isSoleMember();
  }

  /** Resolves once the event loop has read its sockets. No request can join a batch while its write blocks. */
  gather(): Promise<void> {
    return new Promise((resolve) => this.#clock.setTimer(0, resolve));
  }

  /** Every write must pass through here, blocking or not. */
  async measure(write: () => Promise<void>): Promise<void> {
    const startedMs = this.#clock.monotonicMs();
    await write();
    this.#fastInARow = this.#clock.monotonicMs() - startedMs <= FAST_MS_MAX ? this.#fastInARow + 1 : 0;
  }
}
