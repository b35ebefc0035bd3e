import type { StoreConnection } from '../transport/connection.ts';
import type { EndpointsParts } from './endpoints.ts';

/**
 * Counts for how long the member's kernel has not acknowledged a request. gRPC sets TCP_USER_TIMEOUT for this, which
 * Node.js cannot. So the kernel is asked with a new connection: if it answers that, it has the request too.
 */
export class UserTimeout {
  readonly #probeHost: EndpointsParts['connector']['probeHost'];
  readonly #connection: StoreConnection;
  /** The connection's `received` when the last request was sent; undefined once the kernel has answered. */
  #receivedAtRequest: number | undefined;
  #ticks = 0;
  #probes: AbortController | undefined;

  constructor({ probeHost }: EndpointsParts['connector'], connection: StoreConnection) {
    this.#probeHost = probeHost;
    this.#connection = connection;
  }

  /** Whether nothing has arrived since the last request. Never true where the kernel cannot be asked. */
  get isWaiting(): boolean {
    return this.#probeHost !== undefined && this.#receivedAtRequest === this.#connection.received;
  }

  sending(): void {
    this.#receivedAtRequest = this.#connection.received;
  }

  /** @returns the ticks that it has waited */
  tick(): number {
    this.#ticks++;
    return this.#ticks;
  }

  probe(): void {
    this.#probes ??= new AbortController();
    void this.#probeHost?.(this.#connection.endpoint, this.#probes.signal).then((answered) => {
      if (answered) {
        this.acknowledged();
      }
    });
  }

  acknowledged(): void {
    this.#receivedAtRequest = undefined;
    this.restart();
  }

  /** Data has arrived. A request that was sent after it is still waited for. */
  restart(): void {
    this.#ticks = 0;
    this.#probes?.abort();
    this.#probes = undefined;
  }
}
