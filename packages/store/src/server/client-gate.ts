import type { Logger } from '@wherry/daemon';
import type { ByteStream } from '../transport/byte-stream.ts';

/** The server's side of one client's connection. */
export interface ClientSession {
  /** Tells the client to send no new requests, as HTTP/2's GOAWAY does. Open ones are still served. */
  goAway(): void;
}

/** Holds client connections, unread, until the member serves, and drains them at its end. The listener limits their number. */
export class ClientGate {
  readonly #logger: Logger;
  readonly #held = new Map<ByteStream, () => ClientSession>();
  readonly #served = new Set<ClientSession>();
  #isOpen = false;
  #onDrained: (() => void) | undefined;

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  admit(stream: ByteStream, serve: () => ClientSession): void {
    if (this.#isOpen) {
      this.#serve(stream, serve);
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
      this.#serve(stream, serve);
      stream.resume();
    }
    this.#held.clear();
  }

  /** Serves no new connection and no new request. Resolves when the last served connection has closed. */
  drain(): Promise<void> {
    this.#isOpen = false;
    if (this.#served.size === 0) {
      return Promise.resolve();
    }
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#onDrained = resolve;
    for (const session of this.#served) {
      session.goAway();
    }
    return promise;
  }

  #serve(stream: ByteStream, serve: () => ClientSession): void {
    const session = serve();
    this.#served.add(session);
    stream.on('close', () => {
      this.#served.delete(session);
      if (this.#served.size === 0) {
        this.#onDrained?.();
      }
    });
  }
}
