import type { Logger } from '@wherry/daemon';
import type { ByteStream } from '../transport/byte-stream.ts';

/** Holds client connections, unread, until the member serves. The listener limits their number. */
export class ClientGate {
  readonly #logger: Logger;
  readonly #held = new Map<ByteStream, () => void>();
  #isOpen = false;

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  admit(stream: ByteStream, serve: () => void): void {
    if (this.#isOpen) {
      serve();
      return;
    }
    stream.pause();
    stream.on('error', (error) => this.#logger.debug({ err: error }, 'client connection failed'));
    stream.on('close', () => this.#held.delete(stream));
    this.#held.set(stream, serve);
  }

  open(): void {
    this.#isOpen = true;
    this.#logger.info({}, 'ready to serve client requests');
    for (const [stream, serve] of this.#held) {
      if (stream.destroyed) {
        continue;
      }
      serve();
      stream.resume();
    }
    this.#held.clear();
  }
}
