import type { Clock } from '@wherry/daemon';
import type { StoreConnection } from '../transport/connection.ts';

/** Interval for reconnecting to an unreachable member. */
const RETRY_MS = 2_000;

/**
 * Idle connections to the members not in use. They save the TLS handshake, which would dominate a client's failover
 * time.
 */
export class Standby {
  readonly #clock: Clock;
  readonly #signal: AbortSignal;
  readonly #open: (endpoint: string) => Promise<StoreConnection>;
  readonly #connections = new Map<string, StoreConnection>();
  readonly #maintained = new Set<string>();

  /** @param open opens a connection, or rejects */
  constructor(clock: Clock, signal: AbortSignal, open: (endpoint: string) => Promise<StoreConnection>) {
    this.#clock = clock;
    this.#signal = signal;
    this.#open = open;
  }

  /** Removes and returns the connection to an endpoint. */
  take(endpoint: string): StoreConnection | undefined {
    const connection = this.#connections.get(endpoint);
    this.#connections.delete(endpoint);
    return connection?.closed === true ? undefined : connection;
  }

  /** Stores a connection. An older one to the same member is closed, because the new one may be about to be chosen. */
  put(connection: StoreConnection): void {
    const { endpoint } = connection;
    const present = this.#connections.get(endpoint);
    if (connection.closed || present === connection) {
      return;
    }
    if (this.#signal.aborted) {
      connection.close(undefined);
      return;
    }
    this.#connections.set(endpoint, connection);
    present?.close(undefined);
  }

  /** Keeps a connection to the endpoint open while `wanted` returns true. */
  async maintain(endpoint: string, wanted: () => boolean): Promise<void> {
    if (this.#maintained.has(endpoint)) {
      return;
    }
    this.#maintained.add(endpoint);
    try {
      while (wanted() && !this.#signal.aborted) {
        await this.#clock.sleep(RETRY_MS, this.#signal);
        if (this.#connections.get(endpoint)?.closed === false || !wanted()) {
          continue;
        }
        const connection = await this.#open(endpoint).catch(() => undefined);
        if (connection !== undefined) {
          this.put(connection);
        }
      }
    } catch (error) {
      if (!this.#signal.aborted) {
        throw error;
      }
    } finally {
      this.#maintained.delete(endpoint);
    }
  }
}
