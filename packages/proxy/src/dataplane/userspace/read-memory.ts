/** Read buffer of a connection with high throughput. */
const LARGE_BYTES = 1024 * 1024;
/** 32 MiB in all. Further connections keep their small buffer. */
const LARGE_MAX = 32;
/** Read buffer that every connection owns. */
const SMALL_BYTES = 16 * 1024;

/** A pool of large read buffers. Allocating a buffer for each read costs more than forwarding the data. */
export class ReadMemory {
  readonly #free: Buffer[] = [];
  #made = 0;

  forConnection(): ConnectionMemory {
    return new ConnectionMemory(this);
  }

  borrow(): Buffer | undefined {
    const buffer = this.#free.pop();
    if (buffer !== undefined || this.#made === LARGE_MAX) {
      return buffer;
    }
    this.#made++;
    return Buffer.allocUnsafeSlow(LARGE_BYTES);
  }

  giveBack(buffer: Buffer): void {
    this.#free.push(buffer);
  }
}

/** A connection's read buffer. While reads fill the small buffer, it borrows a large one from the pool. */
export class ConnectionMemory {
  readonly #shared: ReadMemory;
  readonly #small = Buffer.allocUnsafeSlow(SMALL_BYTES);
  #large: Buffer | undefined;

  constructor(shared: ReadMemory) {
    this.#shared = shared;
  }

  get buffer(): Buffer {
    return this.#large ?? this.#small;
  }

  /** Chooses the next buffer by the size of the last read. Call it only when that read's data has been written. */
  adapt(sizeBytes: number): void {
    if (sizeBytes < SMALL_BYTES) {
      this.release();
    } else {
      this.#large ??= this.#shared.borrow();
    }
  }

  /** Returns the borrowed buffer to the pool. */
  release(): void {
    if (this.#large !== undefined) {
      this.#shared.giveBack(this.#large);
    }
    this.#large = undefined;
  }
}
