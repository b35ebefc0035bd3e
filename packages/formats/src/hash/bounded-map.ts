/** Stores an entry as the newest of a bounded cache. Beyond `sizeMax` the entry that was stored longest ago is dropped. */
export function setNewest<K, V>(map: Map<K, V>, key: K, value: V, sizeMax: number): void {
  map.delete(key);
  map.set(key, value);
  if (map.size > sizeMax) map.delete(map.keys().next().value as K);
}
