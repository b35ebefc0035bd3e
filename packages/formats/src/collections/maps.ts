/** A Map or a WeakMap. */
interface Keyed<K, V> {
  get(key: K): V | undefined;
  set(key: K, value: V): unknown;
}

/** The value of a key; a missing one is computed and stored. Not every browser that runs the playground has `Map.prototype.getOrInsertComputed`. */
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
  if (map.size > sizeMax) {
    map.delete(map.keys().next().value as K);
  }
}
