/** Work on one thing at a time, in the order it was asked for; work on different things goes on side by side. */
export class KeyedTurns {
  readonly #last = new Map<string, Promise<unknown>>();

  async run<T>(key: string, work: () => Promise<T>): Promise<T> {
    const before = this.#last.get(key) ?? Promise.resolve();
    // Whatever became of it, it is over.
    const now = before.then(work, work);
    this.#last.set(key, now);
    try {
      return await now;
    } finally {
      if (this.#last.get(key) === now) this.#last.delete(key);
    }
  }
}
