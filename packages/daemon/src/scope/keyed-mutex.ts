/** Runs work for the same key one call at a time, in order of arrival. Different keys run concurrently. */
export class KeyedMutex {
  readonly #last = new Map<string, Promise<unknown>>();

  async run<T>(key: string, work: () => Promise<T>): Promise<T> {
    const before = this.#last.get(key) ?? Promise.resolve();
    // Runs after the previous call, whether that succeeded or failed.
    const now = before.then(work, work);
    this.#last.set(key, now);
    try {
      return await now;
    } finally {
      if (this.#last.get(key) === now) {
        this.#last.delete(key);
      }
    }
  }
}
