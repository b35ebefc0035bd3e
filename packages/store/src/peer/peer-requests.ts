import type { Clock, Timer } from '@wherry/daemon';

/** Timeout of a forwarded request. */
const RESPONSE_MS_MAX = 5_000;
const REQUESTS_MAX = 10_000;

/** Requests to one peer that await a response, by id. */
export class PeerRequests {
  readonly #clock: Clock;
  readonly #waiting = new Map<number, { readonly timer: Timer; readonly resolve: (response?: Buffer) => void }>();
  #last = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * @param write sends the request under the given id
   * @returns undefined if no response came
   */
  send(write: (id: number) => void): Promise<Buffer | undefined> {
    if (this.#waiting.size >= REQUESTS_MAX) {
      return Promise.resolve(undefined);
    }
    this.#last = (this.#last + 1) % 2 ** 32;
    const id = this.#last;
    return new Promise((resolve) => {
      const timer = this.#clock.setTimer(RESPONSE_MS_MAX, () => this.#end(id));
      this.#waiting.set(id, { timer, resolve });
      write(id);
    });
  }

  resolve(id: number, response: Buffer): void {
    this.#end(id, response);
  }

  /** Fails all pending requests after the connection is lost. */
  failAll(): void {
    for (const id of [...this.#waiting.keys()]) {
      this.#end(id);
    }
  }

  #end(id: number, response?: Buffer): void {
    const waiting = this.#waiting.get(id);
    this.#waiting.delete(id);
    waiting?.timer.cancel();
    waiting?.resolve(response);
  }
}
