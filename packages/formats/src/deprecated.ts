// Names that a release exported, and that the source has stopped using.

/** A Map or a Set. */
interface Ordered<K, V> {
  entries(): Iterator<[K, V], undefined>;
  delete(key: K): unknown;
}

/** @deprecated Use `Fifo`. */
export function takerOfOldest<K, V>(queue: Ordered<K, V>): () => V | undefined {
  let entries = queue.entries();
  return () => {
    const { done, value } = entries.next();
    if (done) {
      entries = queue.entries();
      return undefined;
    }
    queue.delete(value[0]);
    return value[1];
  };
}
