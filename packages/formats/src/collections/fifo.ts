/**
 * A Map that serves as a queue: a key is in it once, and keeps its place when its value is replaced. Entries that are
 * deleted can take memory until the next `shift`, so it does not suit a queue that is seldom read.
 */
export class Fifo<K, V> extends Map<K, V> {
  /** Kept between calls, because a new iterator walks past all deleted entries, which takes seconds for 150,000. */
  #entries = this.entries();

  /** Removes the oldest value and returns it; undefined if there is none. */
  shift(): V | undefined {
    const { done, value } = this.#entries.next();
    if (done) {
      this.#entries = this.entries();
      return undefined;
    }
    this.delete(value[0]);
    return value[1];
  }
}
