// Upstream: gRPC, clientconn.go (addrConn) and the keepalive of its HTTP/2 client, with the values of
// k8s.io/apiserver/pkg/storage/storagebackend/factory/etcd3.go.
import { pause } from '@wherry/daemon';
import { StoreError } from '../schema/errors.ts';
import type { StoreConnection } from '../transport/connection.ts';
import { methods } from '../transport/methods.ts';
import { dial, type EndpointsParts } from './endpoints.ts';

const BACKOFF_MS_MIN = 1_000;
const BACKOFF_MS_MAX = 120_000;
const BACKOFF_FACTOR = 1.6;
const BACKOFF_JITTER = 0.2;
/** An attempt to connect may take this long, or as long as its backoff. */
const CONNECT_MS_MIN = 20_000;
/** Silence is counted in ticks, not elapsed time, so that a pause of this process is not blamed on the member. */
const TICK_MS = 1_000;
const PING_AFTER_TICKS = 30;
const PONG_TICKS_MAX = 10;

/** Keeps a connection to one member open. */
export class Subchannel {
  readonly #parts: EndpointsParts;
  readonly #endpoint: string;
  readonly #onReady: () => void;
  #ready: StoreConnection | undefined;

  constructor(parts: EndpointsParts, endpoint: string, onReady: () => void) {
    this.#parts = parts;
    this.#endpoint = endpoint;
    this.#onReady = onReady;
  }

  /** The connection, if the member has answered on it and it is still open. */
  get ready(): StoreConnection | undefined {
    return this.#ready?.closed === false ? this.#ready : undefined;
  }

  /** Reconnects at once when the connection closes, and backs off while that fails. Ends when the signal aborts. */
  async run(signal: AbortSignal): Promise<void> {
    const { clock, logger } = this.#parts;
    const endpoint = this.#endpoint;
    signal.addEventListener('abort', () => this.#ready?.close(signal.reason), { once: true });
    let failures = 0;
    while (!signal.aborted) {
      const backoffMs = this.#backoffMs(failures);
      const closed = Promise.withResolvers<void>();
      try {
        this.#ready = await this.#connect(Math.max(CONNECT_MS_MIN, backoffMs), signal, () => closed.resolve());
      } catch (error) {
        if (signal.aborted) return;
        logger.warn({ err: error, endpoint, backoffMs: Math.round(backoffMs) }, 'store endpoint not usable');
        failures++;
        await pause(clock, backoffMs, signal);
        continue;
      }
      if (failures > 0) logger.info({ endpoint }, 'store endpoint is usable again');
      failures = 0;
      if (signal.aborted) this.#ready.close(signal.reason);
      const stopKeepalive = this.#keepAlive(this.#ready);
      this.#onReady();
      await closed.promise;
      stopKeepalive();
    }
  }

  #backoffMs(failures: number): number {
    if (failures === 0) return BACKOFF_MS_MIN;
    const jitter = BACKOFF_JITTER * (2 * this.#parts.random.next() - 1);
    return Math.min(BACKOFF_MS_MAX, BACKOFF_MS_MIN * BACKOFF_FACTOR ** failures) * (1 + jitter);
  }

  async #connect(timeoutMs: number, stop: AbortSignal, onClose: () => void): Promise<StoreConnection> {
    const timeout = new AbortController();
    const signal = AbortSignal.any([timeout.signal, stop]);
    const expire = () => timeout.abort(new StoreError('timeout', { detail: this.#endpoint }));
    const timer = this.#parts.clock.setTimer(timeoutMs, expire);
    let connection: StoreConnection | undefined;
    try {
      connection = await dial(this.#parts, this.#endpoint, signal, onClose);
      // The answer stands for gRPC's connection preface: it shows that the member serves, leader or not.
      await connection.call(methods.status, {}, signal);
      return connection;
    } catch (error) {
      connection?.close(error);
      throw error;
    } finally {
      timer.cancel();
    }
  }

  /**
   * Pings a member that has been silent for 30 s, and closes the connection if it stays so for 10 s more.
   * @returns a function that ends this
   */
  #keepAlive(connection: StoreConnection): () => void {
    const { clock, logger } = this.#parts;
    const endpoint = this.#endpoint;
    let silentTicks = 0;
    let { received } = connection;
    const tick = (): void => {
      silentTicks = connection.received === received ? silentTicks + 1 : 0;
      received = connection.received;
      if (silentTicks === PING_AFTER_TICKS) connection.ping();
      if (silentTicks < PING_AFTER_TICKS + PONG_TICKS_MAX) {
        timer = clock.setTimer(TICK_MS, tick);
        return;
      }
      logger.warn({ endpoint }, 'store endpoint went silent');
      connection.close(new Error('keepalive ping failed to receive ACK within timeout'));
    };
    let timer = clock.setTimer(TICK_MS, tick);
    return () => timer.cancel();
  }
}
