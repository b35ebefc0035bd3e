import type { FrameWriter } from './frame-writer.ts';
import { errorCodes, FRAME_BYTES_MAX, frameTypes } from './frames.ts';
import type { Headers } from './hpack.ts';

interface Connection {
  readonly out: FrameWriter;
  sendWindow: number;
  forget(stream: Stream): void;
}

/** Callbacks of the code that serves a stream. */
export interface StreamEvents {
  /** @returns the bytes now buffered for an incomplete message */
  data(chunk: Buffer): number;
  /** The client sent END_STREAM. */
  ended(): void;
  /** Buffered data has been sent. */
  drained(): void;
  /** The stream is closed, from either side. */
  closed(): void;
}

/** One HTTP/2 stream. Sending obeys the flow control windows of both stream and connection. */
export class Stream {
  readonly id: number;
  readonly headers: Headers;
  events: StreamEvents | undefined;
  /** The flow control windows, in bytes. */
  sendWindow: number;
  receiveWindow: number;
  remoteEnded: boolean;
  /** Bytes received and not yet returned with WINDOW_UPDATE. */
  unacknowledged = 0;
  /** Bytes of an incomplete message. */
  heldBytes = 0;
  readonly #connection: Connection;
  /** Data that waits for a send window. */
  #waiting: Buffer[] = [];
  #waitingBytes = 0;
  #trailers: Buffer | undefined;
  #closed = false;

  constructor(
    connection: Connection,
    id: number,
    headers: Headers,
    windows: { readonly send: number; readonly receive: number },
    remoteEnded: boolean,
  ) {
    this.#connection = connection;
    this.id = id;
    this.headers = headers;
    this.sendWindow = windows.send;
    this.receiveWindow = windows.receive;
    this.remoteEnded = remoteEnded;
  }

  get closed(): boolean {
    return this.#closed;
  }

  /** Bytes held back by flow control or by the socket. */
  get waitingBytes(): number {
    return this.#waitingBytes + this.#connection.out.waitingBytes;
  }

  /** @param block from `encodeHeaders` @param end sets END_STREAM */
  sendHeaders(block: Buffer, end: boolean): void {
    if (this.#closed) return;
    this.#connection.out.headers(this.id, block, end);
    if (end) this.#finish();
  }

  sendData(bytes: Buffer): void {
    if (this.#closed) return;
    this.#waiting.push(bytes);
    this.#waitingBytes += bytes.length;
    this.flush();
  }

  /** Sends the trailers and ends the stream once all data is sent. */
  sendTrailers(block: Buffer): void {
    if (this.#closed) return;
    this.#trailers = block;
    this.flush();
  }

  /** Sends what the windows allow. @returns true if no data is left */
  flush(): boolean {
    for (let next = this.#waiting[0]; next !== undefined; next = this.#waiting[0]) {
      const sendable = Math.min(this.sendWindow, this.#connection.sendWindow, FRAME_BYTES_MAX);
      if (sendable <= 0) return false;
      const part = next.length <= sendable ? next : next.subarray(0, sendable);
      if (part === next) this.#waiting.shift();
      else this.#waiting[0] = next.subarray(sendable);
      this.#waitingBytes -= part.length;
      this.sendWindow -= part.length;
      this.#connection.sendWindow -= part.length;
      this.#connection.out.frame(frameTypes.data, 0, this.id, part);
    }
    if (this.#trailers !== undefined) {
      const block = this.#trailers;
      this.#trailers = undefined;
      this.#connection.out.headers(this.id, block, true);
      this.#finish();
    }
    return true;
  }

  /** Ends the response. A client that is still sending gets RST_STREAM with NO_ERROR (RFC 9113 §8.1). */
  #finish(): void {
    if (!this.remoteEnded) this.#connection.out.reset(this.id, errorCodes.none);
    this.close();
  }

  /** Sends RST_STREAM and closes the stream. */
  reset(code: number): void {
    if (this.#closed) return;
    this.#connection.out.reset(this.id, code);
    this.close();
  }

  /** Closes the stream without sending anything. */
  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#waiting = [];
    this.#waitingBytes = 0;
    this.#connection.forget(this);
    this.events?.closed();
  }
}
