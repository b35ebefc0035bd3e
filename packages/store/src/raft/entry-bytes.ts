const BLOCK_BYTES = 64 << 10;
/** Data larger than this fraction of a block gets its own allocation. */
const SHARED_FRACTION = 1 / 4;

/**
 * Copies the data of log entries into shared blocks, which works because entries are added and dropped in order.
 * Otherwise a small entry would pin a whole socket chunk or Buffer pool slab until the next snapshot.
 */
export class EntryBytes {
  #block = Buffer.alloc(0);
  #usedBytes = 0;

  /** @returns the same bytes, in memory that pins little else */
  keep(data: Buffer): Buffer {
    if (data.length > BLOCK_BYTES * SHARED_FRACTION) {
      return data.length >= data.buffer.byteLength / 2 ? data : copy(data, Buffer.allocUnsafeSlow(data.length));
    }
    if (this.#usedBytes + data.length > this.#block.length) {
      this.#block = Buffer.allocUnsafeSlow(BLOCK_BYTES);
      this.#usedBytes = 0;
    }
    const kept = copy(data, this.#block.subarray(this.#usedBytes, this.#usedBytes + data.length));
    this.#usedBytes += data.length;
    return kept;
  }
}

function copy(data: Buffer, target: Buffer): Buffer {
  target.set(data);
  return target;
}
