import type { Clock } from '@wherry/daemon';
import type { Handle } from '../request/exchange.ts';

/** Tell how far the start has come, and need nothing of what is stored. */
const openPaths = /^\/(healthz|livez|readyz|version)(\/|$)/;
/** So long a request waits before it is answered with what there is. */
const REQUEST_MS_MAX = 5_000;
/** A store that takes no writes, for it is full, must not keep a server closed: deletions would make room. */
const BOOTSTRAP_MS_MAX = 2_000;

/**
 * Requests that come while a server starts. Without the roles in the store it would forbid everything to everybody but
 * administrators, and clients would not come back for seconds; so they wait, a few hundred milliseconds as a rule.
 */
export class Opening {
  readonly #clock: Clock;
  readonly #open = Promise.withResolvers<void>();
  #isOpen = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** What is stored is known. What a new cluster begins with may yet have to be laid down. */
  loaded(): void {
    this.#clock.setTimer(BOOTSTRAP_MS_MAX, () => this.bootstrapped());
  }

  bootstrapped(): void {
    this.#isOpen = true;
    this.#open.resolve();
  }

  guard(handle: Handle): Handle {
    return async (request, signal) => {
      if (!this.#isOpen && !openPaths.test(request.path)) await this.#wait();
      return handle(request, signal);
    };
  }

  async #wait(): Promise<void> {
    const late = Promise.withResolvers<void>();
    const timer = this.#clock.setTimer(REQUEST_MS_MAX, late.resolve);
    await Promise.race([this.#open.promise, late.promise]);
    timer.cancel();
  }
}
