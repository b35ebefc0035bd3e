// Upstream's channel protocols over a WebSocket. Each message starts with a channel number: a byte, or in the "base64"
// protocols a digit followed by base64 text.
import type { RawData, WebSocket } from 'ws';

/** Bytes buffered for a slow client before the sender has to wait. */
const BUFFERED_BYTES_MAX = 1 << 20;
const DIGIT_0 = 0x30;

export class ChannelSocket {
  readonly #socket: WebSocket;
  readonly #isText: boolean;

  /** @param protocol the negotiated subprotocol; empty if the client offered none, which means binary */
  constructor(socket: WebSocket, protocol: string) {
    this.#socket = socket;
    this.#isText = protocol.includes('base64.');
  }

  get open(): boolean {
    return this.#socket.readyState === this.#socket.OPEN;
  }

  /** Resolves when the client may be sent more. */
  send(channel: number, payload: Uint8Array): Promise<void> {
    return new Promise((resolve) => {
      if (!this.open) {
        resolve();
        return;
      }
      const held = this.#socket.bufferedAmount > BUFFERED_BYTES_MAX;
      const message = this.#isText ? encodeText(channel, payload) : encodeBinary(channel, payload);
      // The callback fires when the kernel has the bytes. Waiting for it after every message would cost an event loop
      // turn each.
      this.#socket.send(message, { binary: !this.#isText }, held ? () => resolve() : undefined);
      if (!held) {
        resolve();
      }
    });
  }

  listen(onMessage: (channel: number | undefined, payload: Buffer) => void, onClose: () => void): void {
    this.#socket.on('message', (data: RawData) => {
      const message = toBuffer(data);
      if (this.#isText) {
        onMessage((message[0] ?? 0) - DIGIT_0, Buffer.from(message.toString('latin1', 1), 'base64'));
      } else {
        onMessage(message[0], message.subarray(1));
      }
    });
    this.#socket.on('close', onClose);
  }

  pause(): void {
    this.#socket.pause();
  }

  resume(): void {
    this.#socket.resume();
  }

  close(): void {
    this.#socket.close(1000);
  }
}

function encodeText(channel: number, payload: Uint8Array): string {
  const bytes = Buffer.from(payload.buffer, payload.byteOffset, payload.byteLength);
  return `${String.fromCharCode(DIGIT_0 + channel)}${bytes.toString('base64')}`;
}

function encodeBinary(channel: number, payload: Uint8Array): Buffer {
  const message = Buffer.allocUnsafe(payload.length + 1);
  message[0] = channel;
  message.set(payload, 1);
  return message;
}

function toBuffer(data: RawData): Buffer {
  if (Array.isArray(data)) {
    return Buffer.concat(data);
  }
  return data instanceof ArrayBuffer ? Buffer.from(data) : data;
}
