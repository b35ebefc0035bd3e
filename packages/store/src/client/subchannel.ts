// Upstream: gRPC, clientconn.go (addrConn) and its default backoff.

import { declareWait, logWait, pause } from '@wherry/daemon';
import { hasCode } from '@wherry/formats';
import { StoreError } from '../schema/errors.ts';
import type { StoreConnection } from '../transport/connection.ts';
import { methods } from '../transport/methods.ts';
import { dial, type EndpointsParts } from './endpoints.ts';
import { CONNECT_FAILED, connectFailure } from './failure-log.ts';
import { Liveness } from './liveness.ts';

export const BACKOFF_MS_MIN = 1_000;
const BACKOFF_MS_MAX = 120_000;
const BACKOFF_FACTOR = 1.6;
const BACKOFF_JITTER = 0.2;
/** An attempt to connect may take this long, or as long as its backoff. */
const CONNECT_TIMEOUT = declareWait({
  id: 'store-client-connect-timeout',
  ms: 20_000,
  upstream: { source: 'vendor/google.golang.org/grpc/clientconn.go, minConnectTimeout', length: '20 s' },
  standing: {
    kind: 'unchecked',
    why: 'A member that answers within the timeout is used at once, so the timeout shows only together with the back-off.',
  },
});

const BACKOFF = declareWait({
  id: 'store-client-back-off',
  kind: 'retry',
  awaits: 'store',
  reason: 'the API server backed off before it reconnected to the store',
  upstream: {
    source: 'vendor/google.golang.org/grpc/backoff/backoff.go, DefaultConfig',
    length: '1 s, growing by 1.6 up to 2 min, with a jitter of a fifth',
  },
  standing: { kind: 'checked', experiment: 'store-reconnect' },
});

/** What a subchannel tells its balancer, and asks it. */
export interface Balancer {
  onReady(): void;
  isAnyReady(): boolean;
  /** The pause after a failed connection, if it is to be that and not a back-off. */
  fixedPauseMs(): number | undefined;
}

/** Keeps a connection to one member open. */
export class Subchannel {
  readonly endpoint: string;
  /** When the latest connection was made, on the monotonic clock. */
  connectedMs = 0;
  /** The latest connection has timed out, and no later one was made or refused. An idle one would still be open. */
  isSilent = false;
  readonly #parts: EndpointsParts;
  readonly #balancer: Balancer;
  #ready: StoreConnection | undefined;
  #liveness: Liveness | undefined;

  constructor(parts: EndpointsParts, endpoint: string, balancer: Balancer) {
    this.#parts = parts;
    this.endpoint = endpoint;
    this.#balancer = balancer;
  }

  /** Whether the member has answered on a connection that is still open. */
  get isReady(): boolean {
    return this.#ready?.closed === false;
  }

  /** The latest connection, open or closed. */
  get latest(): StoreConnection | undefined {
    return this.#ready;
  }

  /** A further connection, which the caller closes. */
  connectOnce(timeoutMs: number, signal: AbortSignal): Promise<StoreConnection> {
    return this.#connect(timeoutMs, signal, () => undefined);
  }

  /** The connection of a subchannel that is ready, for one request. */
  use(): StoreConnection | undefined {
    this.#liveness?.sending();
    return this.#ready;
  }

  /**
   * Reconnects at once when the connection closes or the member sends GOAWAY, and backs off while that fails. Ends when
   * the signal aborts.
   */
  async run(signal: AbortSignal): Promise<void> {
    const { clock, logger } = this.#parts;
    const endpoint = this.endpoint;
    let failures = 0;
    let paused = { ms: 0, untilMs: 0 };
    while (!signal.aborted) {
      const fixedMs = this.#balancer.fixedPauseMs();
      const backoffMs = fixedMs ?? this.#backoffMs(failures);
      const closed = Promise.withResolvers<void>();
      const goneAway = Promise.withResolvers<void>();
      const timeoutMs = Math.max(CONNECT_TIMEOUT.ms, backoffMs);
      try {
        this.#ready = await this.#connect(
          timeoutMs,
          signal,
          () => closed.resolve(),
          () => goneAway.resolve(),
        );
      } catch (error) {
        if (signal.aborted) {
          return;
        }
        if (error instanceof Error && hasCode(error.cause, 'ECONNREFUSED')) {
          this.isSilent = false;
        }
        logger.warn({ ...connectFailure(endpoint, error), backoffMs: Math.round(backoffMs) }, CONNECT_FAILED);
        if (fixedMs === undefined) {
          failures++;
        }
        await pause(clock, backoffMs, signal);
        // While another member is connected, the back-off holds up no request.
        paused = { ms: this.#balancer.isAnyReady() ? 0 : backoffMs, untilMs: clock.monotonicMs() };
        continue;
      }
      if (failures > 0) {
        logger.info({ endpoint }, 'store endpoint is usable again');
        const leftMs = paused.untilMs - clock.monotonicMs();
        logWait(logger, { ...BACKOFF, ms: paused.ms, leftMs });
      }
      failures = 0;
      this.isSilent = false;
      this.connectedMs = clock.monotonicMs();
      const liveness = this.#keepAlive(this.#ready, closed.promise, signal);
      this.#liveness = liveness;
      this.#balancer.onReady();
      const isClosed = await Promise.race([closed.promise.then(() => true), goneAway.promise]);
      this.isSilent = isClosed === true && liveness.mayHaveTimedOut;
    }
  }

  /** Watches over the connection until it closes, also after GOAWAY. */
  #keepAlive(connection: StoreConnection, closed: Promise<void>, signal: AbortSignal): Liveness {
    const close = (): void => connection.close(signal.reason);
    if (signal.aborted) {
      close();
    }
    signal.addEventListener('abort', close, { once: true });
    const liveness = new Liveness(this.#parts, connection);
    void closed.then(() => {
      signal.removeEventListener('abort', close);
      liveness.stop();
    });
    return liveness;
  }

  #backoffMs(failures: number): number {
    if (failures === 0) {
      return BACKOFF_MS_MIN;
    }
    const jitter = BACKOFF_JITTER * (2 * this.#parts.random.next() - 1);
    return Math.min(BACKOFF_MS_MAX, BACKOFF_MS_MIN * BACKOFF_FACTOR ** failures) * (1 + jitter);
  }

  async #connect(
    timeoutMs: number,
    stop: AbortSignal,
    onClose: () => void,
    onGoAway?: () => void,
  ): Promise<StoreConnection> {
    const timeout = new AbortController();
    const signal = AbortSignal.any([timeout.signal, stop]);
    const expire = () => timeout.abort(new StoreError('timeout', { detail: this.endpoint }));
    const timer = this.#parts.clock.setTimer(timeoutMs, expire);
    let connection: StoreConnection | undefined;
    try {
      connection = await dial(this.#parts, this.endpoint, signal, onClose, onGoAway);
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
}
