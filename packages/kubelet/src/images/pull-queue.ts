// Limits the pulls of a node: how many run at once, and how many begin in a second.
// Upstream: pkg/kubelet/images/puller.go and helpers.go.
import { type Clock, TokenBucket } from '@wherry/daemon';
import { Semaphore } from '../concurrency/semaphore.ts';

export interface PullLimits {
  /** Further pulls wait, in the order of their arrival. */
  readonly concurrentMax: number;
  /** 0 for no limit. */
  readonly perSecond: number;
  readonly burst: number;
}

export class PullQueue {
  readonly #semaphore: Semaphore;
  readonly #bucket: TokenBucket | undefined;
  readonly #clock: Clock;

  constructor({ concurrentMax, perSecond, burst }: PullLimits, clock: Clock) {
    this.#semaphore = new Semaphore(concurrentMax);
    this.#bucket = perSecond === 0 ? undefined : new TokenBucket({ burst, refillMs: 1000 / perSecond });
    this.#clock = clock;
  }

  /** @throws Error if the pull is above the rate when its turn comes; it then backs off like any that has failed */
  run<T>(pull: () => Promise<T>, signal: AbortSignal): Promise<T> {
    return this.#semaphore.run(async () => {
      const hasToken = this.#bucket?.take(this.#clock.monotonicMs()) ?? true;
      if (!hasToken) {
        throw new Error('pull QPS exceeded');
      }
      return pull();
    }, signal);
  }
}
