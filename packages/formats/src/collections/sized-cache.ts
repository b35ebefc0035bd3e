/** What an entry costs besides its texts: the slot in the map, and the headers of key and value. */
const ENTRY_BYTES = 100;
/** A full cache drops this share at once, because finding a map's oldest entry is slow after many deletions. */
const DROPPED_SHARE = 0.25;
/** One entry may take this share, so that it does not displace all others. */
const ENTRY_SHARE_MAX = 0.1;

/** A cache that is bounded in bytes, for keys or values whose size clients choose. It drops its oldest entries first. */
export class SizedCache<V> {
  readonly #bytesMax: number;
  readonly #entries = new Map<string, { readonly value: V; readonly sizeBytes: number }>();
  #sizeBytes = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  get(key: string): V | undefined {
    return this.#entries.get(key)?.value;
  }

  /**
   * Does not keep an entry that is too large.
   * @param valueBytes an estimate of the memory that the value holds
   */
  set(key: string, value: V, valueBytes: number): void {
    this.delete(key);
    const sizeBytes = ENTRY_BYTES + key.length + valueBytes;
    if (sizeBytes > this.#bytesMax * ENTRY_SHARE_MAX) {
      return;
    }
    this.#entries.set(key, { value, sizeBytes });
    this.#sizeBytes += sizeBytes;
    if (this.#sizeBytes <= this.#bytesMax) {
      return;
    }
    for (const oldest of this.#entries.keys()) {
      if (this.#sizeBytes <= this.#bytesMax * (1 - DROPPED_SHARE)) {
        return;
      }
      this.delete(oldest);
    }
  }

  delete(key: string): void {
    this.#sizeBytes -= this.#entries.get(key)?.sizeBytes ?? 0;
    this.#entries.delete(key);
  }
}
