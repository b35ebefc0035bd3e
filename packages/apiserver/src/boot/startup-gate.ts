import type { Clock } from '@wherry/daemon';
import type { Handle } from '../request/exchange.ts';

/** Paths that report startup progress and need no stored data. */
const openPaths = /^\/(healthz|livez|readyz|version)(\/|$)/;
/** How long a request is held before it is served anyway. */
const REQUEST_MS_MAX = 5_000;
/** A full store rejects the bootstrap writes. The gate opens anyway, so that deletions can free space. */
const BOOTSTRAP_MS_MAX = 2_000;

/**
 * Holds requests while the server starts, usually for a few hundred milliseconds. Before the RBAC objects are loaded,
 * all users but administrators would get 403, and their clients would back off for seconds.
 */
export class StartupGate {
  readonly #clock: Clock;
  readonly #open = Promise.withResolvers<void>();
  #isOpen = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** The watch cache is filled; the bootstrap objects may still be missing. */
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
    const timeout = Promise.withResolvers<void>();
    const timer = this.#clock.setTimer(REQUEST_MS_MAX, timeout.resolve);
    await Promise.race([this.#open.promise, timeout.promise]);
    timer.cancel();
  }
}
