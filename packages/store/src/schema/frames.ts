import { type ByteWriter, MalformedBytes } from '@wherry/formats';

/**
 * The framed protocol. A frame is: u32 length of the rest, u8 kind, u32 id, payload. The client chooses one id per
 * request or watch; responses repeat it and may arrive in any order.
 */
const LENGTH_BYTES = 4;
const HEAD_BYTES = 5;

/** Frame kinds from client to store. */
export const requests = {
  range: 1,
  put: 2,
  deleteRange: 3,
  txn: 4,
  compact: 5,
  leaseGrant: 6,
  leaseRevoke: 7,
  leaseKeepAlive: 8,
  leaseTimeToLive: 9,
  status: 10,
  watch: 11,
  /** The frame's id is that of the watch. There is no response. */
  watchCancel: 12,
  watchProgress: 13,
  /** Flow control: the client has consumed a batch, so the store may send one more. */
  watchTaken: 14,
  /** Long poll: returns the status once a leader other than the given one is known, or after `LEADER_WAIT_MS`. */
  leader: 15,
} as const;

/** Frame kinds from store to client. */
export const responses = {
  ok: 129,
  error: 130,
  /** The watch was created. The payload is a batch without events. */
  watchCreated: 131,
  watchBatch: 132,
  /** The member is about to stop, and wants no new requests. The frame has the id 0 and no payload. */
  goAway: 133,
} as const;

export function beginFrame(writer: ByteWriter, kind: number, id: number): number {
  const start = writer.length;
  writer.u32(0);
  writer.u8(kind);
  writer.u32(id);
  return start;
}

export function endFrame(writer: ByteWriter, start: number): void {
  writer.u32At(start, writer.length - start - LENGTH_BYTES);
}

export type OnFrame = (kind: number, id: number, payload: Buffer) => void;

/** Splits a byte stream into frames. Payloads are views into the received data. */
export class FrameReader {
  readonly #bytesMax: number;
  readonly #onFrame: OnFrame;
  #parts: Buffer[] = [];
  #length = 0;
  #needed = LENGTH_BYTES;

  /** @param bytesMax a longer frame is rejected before it is buffered */
  constructor(bytesMax: number, onFrame: OnFrame) {
    this.#bytesMax = bytesMax;
    this.#onFrame = onFrame;
  }

  /** @throws MalformedBytes if a frame is too long or too short; the stream is unusable afterwards */
  push(chunk: Buffer): void {
    this.#parts.push(chunk);
    this.#length += chunk.length;
    if (this.#length < this.#needed) {
      return;
    }
    let bytes = this.#parts.length === 1 ? chunk : Buffer.concat(this.#parts, this.#length);
    for (;;) {
      this.#needed = LENGTH_BYTES;
      if (bytes.length < LENGTH_BYTES) {
        break;
      }
      const length = bytes.readUInt32BE(0);
      if (length < HEAD_BYTES || length > this.#bytesMax) {
        throw new MalformedBytes(`Frame of ${length} bytes, allowed are ${HEAD_BYTES} to ${this.#bytesMax}`);
      }
      this.#needed = LENGTH_BYTES + length;
      if (bytes.length < this.#needed) {
        break;
      }
      const payload = bytes.subarray(LENGTH_BYTES + HEAD_BYTES, this.#needed);
      const rest = bytes.subarray(this.#needed);
      this.#onFrame(bytes[LENGTH_BYTES] ?? 0, bytes.readUInt32BE(LENGTH_BYTES + 1), payload);
      bytes = rest;
    }
    this.#parts = bytes.length === 0 ? [] : [bytes];
    this.#length = bytes.length;
  }
}
