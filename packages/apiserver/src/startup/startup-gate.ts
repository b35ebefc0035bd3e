import type { Clock } from '@wherry/daemon';
import type { Handle } from '../request/exchange.ts';

/** Paths that report startup progress and need no stored data. */
const openPaths = /^\/(healthz|livez|readyz|version)(\/|$)/;
/** How long a request is held before it is served anyway. */
const REQUEST_MS_MAX = 5_000;
/** A full store rejects the bootstrap writes. The gate opens anyway, so that deletions can free space. */
const BOOTSTRAP_MS_MAX = 2_000;

/** Decides when the requests to a starting server are served. */
export interface Gate {
  guard(handle: Handle): Handle;
  /** The watch cache is filled; the bootstrap objects may still be missing. */
  loaded(): void;
  bootstrapped(): void;
}

/** Upstream's way: a request is served at once, so that all users but administrators get 403 until RBAC is loaded. */
export const noGate: Gate = { guard: (handle) => handle, loaded: () => undefined, bootstrapped: () => undefined };

/**
 * The mitigation `startup-gate`: holds requests while the server starts, usually for a few hundred milliseconds.
 */
export class StartupGate implements Gate {
  readonly #clock: Clock;
  readonly #open = Promise.withResolvers<void>();
  #isOpen = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  loaded(): void {
    this.#clock.setTimer(BOOTSTRAP_MS_MAX, () => this.bootstrapped());
  }

  bootstrapped(): void {
    this.#isOpen = true;
    this.#open.resolve();
  }

  guard(handle: Handle): Handle {
    return async (request, signal) => {
      if (!this.#isOpen && !openPaths.test(request.path)) {
        await this.#wait();
      }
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
