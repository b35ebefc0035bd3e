import type { Clock } from '@wherry/daemon';
import type { ApiRequest, ApiResponse, Transport } from './transport.ts';
import { type ServerConnection, undiciTransport } from './undici-transport.ts';

/** Grace period for requests in flight. Only watches last longer, and they resume on the new connection. */
const DRAIN_MS = 5_000;

/**
 * A transport whose credentials can be replaced while it is in use. New requests use new connections, and the old
 * connections are closed after a grace period. A server checks a client certificate only in the TLS handshake, so a
 * watch would otherwise keep using the old one.
 */
export class SwitchingTransport implements Transport {
  readonly #clock: Clock;
  readonly #connect: (connection: ServerConnection) => Transport;
  readonly #draining = new Set<Transport>();
  #current: Transport;

  constructor(connection: ServerConnection, clock: Clock, connect = undiciTransport) {
    this.#clock = clock;
    this.#connect = connect;
    this.#current = connect(connection);
  }

  /** @throws when the credentials are invalid; the current ones then stay in use */
  use(connection: ServerConnection): void {
    const next = this.#connect(connection);
    const old = this.#current;
    this.#current = next;
    this.#draining.add(old);
    this.#clock.setTimer(DRAIN_MS, () => {
      if (this.#draining.delete(old)) {
        void old.close();
      }
    });
  }

  request(request: ApiRequest): Promise<ApiResponse> {
    return this.#current.request(request);
  }

  closeIdleConnections(): void {
    this.#current.closeIdleConnections?.();
  }

  async close(): Promise<void> {
    const all = [...this.#draining, this.#current];
    this.#draining.clear();
    await Promise.all(all.map((transport) => transport.close()));
  }
}
