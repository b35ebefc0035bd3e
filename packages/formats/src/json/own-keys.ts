// Objects as maps whose keys come from users. `constructor` and `toString` are valid label keys, and `__proto__` is a
// valid key of a ConfigMap; plain indexing finds all three on Object.prototype.

/** `map[key]`, but never an inherited value. */
export function ownValue<V>(map: Readonly<Record<string, V>> | undefined, key: string): V | undefined {
  return map !== undefined && Object.hasOwn(map, key) ? map[key] : undefined;
}

/** `map[key] = value`, but `__proto__` becomes a key instead of the prototype. */
export function setOwn<V>(map: Record<string, V>, key: string, value: V): void {
  if (key === '__proto__') {
    Object.defineProperty(map, key, { value, enumerable: true, configurable: true, writable: true });
  } else {
    map[key] = value;
  }
}
