/** A checker keeps this many of the requests or entries that it notes. */
const ENTRIES_MAX = 10_000;

/** Sets a key, and drops the oldest entry of a map that is full. */
export function remember<Key, Value>(map: Map<Key, Value>, key: Key, value: Value): void {
  map.set(key, value);
  if (map.size > ENTRIES_MAX) {
    map.delete(map.keys().next().value as Key);
  }
}
