// A semaphore: runs at most so many calls at once, in order of arrival.

export class Gate {
  readonly #max: number;
  #running = 0;
  readonly #waiting = new Set<() => void>();

  constructor(max: number) {
    this.#max = max;
  }

  /** @param signal takes the call out of the queue and rejects with its reason; work that has begun runs to its end */
  async run<T>(work: () => Promise<T>, signal?: AbortSignal): Promise<T> {
    signal?.throwIfAborted();
    if (this.#running < this.#max) this.#running++;
    else await this.#wait(signal);
    try {
      return await work();
    } finally {
      // The slot passes straight to the next call, so that no later one overtakes it.
      const [next] = this.#waiting;
      if (next === undefined) this.#running--;
      else next();
    }
  }

  #wait(signal: AbortSignal | undefined): Promise<void> {
    return new Promise((resolve, reject) => {
      const leave = () => {
        this.#waiting.delete(leave);
        signal?.removeEventListener('abort', cancel);
        resolve();
      };
      const cancel = () => {
        this.#waiting.delete(leave);
        reject(signal?.reason);
      };
      this.#waiting.add(leave);
      signal?.addEventListener('abort', cancel, { once: true });
    });
  }
}
