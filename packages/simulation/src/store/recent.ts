/** Of the requests or entries that a checker notes, this many are kept. */
const ENTRIES_MAX = 10_000;

/** Sets a key, and drops the oldest entry of a map that is full. */
export function remember<Key, Value>(map: Map<Key, Value>, key: Key, value: Value): void {
  map.set(key, value);
  if (map.size > ENTRIES_MAX) {
    map.delete(map.keys().next().value as Key);
  }
}
