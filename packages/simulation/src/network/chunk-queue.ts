/** Unread bytes at which the writer should wait, like a socket's buffers. */
export const WINDOW_BYTES = 1 << 20;

/** The body of a streamed response: one side writes, the other iterates once. */
export class ChunkQueue implements AsyncIterable<Uint8Array> {
  readonly #chunks: Uint8Array[] = [];
  readonly #onReturn: () => void;
  #sizeBytes = 0;
  #end: { readonly error: unknown } | undefined;
  #wake: (() => void) | undefined;
  #onDrain: (() => void) | undefined;

  /** @param onReturn called when the reader stops, at the end or before */
  constructor(onReturn: () => void) {
    this.#onReturn = onReturn;
  }

  /** @returns false if the writer should wait for `onDrain` */
  write(chunk: Uint8Array): boolean {
    if (this.#end !== undefined) {
      return true;
    }
    this.#chunks.push(chunk);
    this.#sizeBytes += chunk.length;
    this.#wake?.();
    return this.#sizeBytes < WINDOW_BYTES;
  }

  /** The reader gets what was written, and then the error, if there is one. */
  end(error?: unknown): void {
    this.#end ??= { error };
    this.#wake?.();
  }

  /** Calls `listener` once, when the reader has taken everything. */
  onDrain(listener: () => void): void {
    if (this.#chunks.length === 0) {
      listener();
    } else {
      this.#onDrain = listener;
    }
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Uint8Array> {
    try {
      for (;;) {
        const chunk = this.#take();
        if (chunk !== undefined) {
          yield chunk;
        } else if (this.#end === undefined) {
          await this.#written();
        } else if (this.#end.error === undefined) {
          return;
        } else {
          throw this.#end.error;
        }
      }
    } finally {
      this.#onReturn();
    }
  }

  #written(): Promise<void> {
    return new Promise((resolve) => {
      this.#wake = resolve;
    });
  }

  #take(): Uint8Array | undefined {
    const chunk = this.#chunks.shift();
    this.#sizeBytes -= chunk?.length ?? 0;
    const drained = this.#chunks.length === 0 ? this.#onDrain : undefined;
    if (drained !== undefined) {
      this.#onDrain = undefined;
      drained();
    }
    return chunk;
  }
}
