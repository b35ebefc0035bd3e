// Runs at most `max` calls at once, in order of arrival.

export class Semaphore {
  readonly #max: number;
  #running = 0;
  readonly #waiting = new Set<() => void>();

  constructor(max: number) {
    this.#max = max;
  }

  /**
   * @param signal removes a waiting call from the queue and rejects with its reason; a running call is not interrupted
   */
  async run<T>(work: () => Promise<T>, signal?: AbortSignal): Promise<T> {
    signal?.throwIfAborted();
    if (this.#running < this.#max) {
      this.#running++;
    } else {
      await this.#wait(signal);
    }
    try {
      return await work();
    } finally {
      // The slot passes straight to the next call, so that no later one overtakes it.
      const [next] = this.#waiting;
      if (next === undefined) {
        this.#running--;
      } else {
        next();
      }
    }
  }

  #wait(signal: AbortSignal | undefined): Promise<void> {
    return new Promise((resolve, reject) => {
      const proceed = () => {
        this.#waiting.delete(proceed);
        signal?.removeEventListener('abort', cancel);
        resolve();
      };
      const cancel = () => {
        this.#waiting.delete(proceed);
        reject(signal?.reason);
      };
      this.#waiting.add(proceed);
      signal?.addEventListener('abort', cancel, { once: true });
    });
  }
}
