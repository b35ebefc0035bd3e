/** A Map or a WeakMap. */
interface Keyed<K, V> {
  get(key: K): V | undefined;
  set(key: K, value: V): unknown;
}

/** The value of a key; a missing one is computed and stored. Node 24 lacks `Map.prototype.getOrInsertComputed`. */
export function getOrInsert<K, V>(map: Keyed<K, V>, key: K, compute: () => NoInfer<V>): V {
  let value = map.get(key);
  if (value === undefined) {
    value = compute();
    map.set(key, value);
  }
  return value;
}

/** Sets a key as the map's newest, and evicts the oldest if the map then has more than `sizeMax` entries. */
export function setNewest<K, V>(map: Map<K, V>, key: K, value: V, sizeMax: number): void {
  map.delete(key);
  map.set(key, value);
  if (map.size > sizeMax) map.delete(map.keys().next().value as K);
}

/** A Map or a Set. */
interface Ordered<K, V> {
  entries(): Iterator<[K, V], undefined>;
  delete(key: K): unknown;
}

/**
 * For a Map or Set that serves as a long queue: returns a function that removes its oldest value and returns it.
 * It keeps its iterator, because a new one walks past all deleted entries, which takes seconds for 150,000 values.
 * Entries that others delete can take memory until the next call, so it does not suit a queue that is seldom read.
 */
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
