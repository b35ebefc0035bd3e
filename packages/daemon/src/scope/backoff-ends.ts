/**
 * The signal with which `wherry up` tells a daemon that the API is back. Upstream's programs must be restarted for that,
 * which here would also interrupt DNS and Ingresses. A process without a handler ignores this signal.
 */
export const END_BACKOFFS_SIGNAL = 'SIGURG';

/** Lets an administrator end the back-offs that are running. Later ones are not shortened. */
export class BackoffEnds {
  #next = new AbortController();

  /** Aborts at the next end. */
  get signal(): AbortSignal {
    return this.#next.signal;
  }

  end(): void {
    const ended = this.#next;
    this.#next = new AbortController();
    ended.abort();
  }
}
