import { ByteWriter } from '@wherry/formats';
import { beginFrame, endFrame } from '../schema/frames.ts';
import type { ByteStream } from './byte-stream.ts';

/** Coalesces the frames of one event loop iteration into one write, so that they share a TLS record. */
export class OutBuffer {
  readonly #stream: ByteStream;
  #writer: ByteWriter | undefined;

  constructor(stream: ByteStream) {
    this.#stream = stream;
  }

  /** Bytes not yet sent. */
  get waitingBytes(): number {
    return this.#stream.writableLength + (this.#writer?.length ?? 0);
  }

  frame(kind: number, id: number, write?: (writer: ByteWriter) => void): void {
    if (this.#writer === undefined) {
      this.#writer = new ByteWriter(4096);
      queueMicrotask(() => this.#flush());
    }
    const start = beginFrame(this.#writer, kind, id);
    write?.(this.#writer);
    endFrame(this.#writer, start);
  }

  #flush(): void {
    const writer = this.#writer;
    this.#writer = undefined;
    if (writer !== undefined && this.#stream.writable) {
      this.#stream.write(writer.finish());
    }
  }
}
