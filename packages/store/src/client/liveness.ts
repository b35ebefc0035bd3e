// Upstream: the keepalive of gRPC's HTTP/2 client, with the values of
// k8s.io/apiserver/pkg/storage/storagebackend/factory/etcd3.go.
import { declareWait, logDifference, logWait, routineClock, type Timer } from '@wherry/daemon';
import type { StoreConnection } from '../transport/connection.ts';
import type { EndpointsParts } from './endpoints.ts';
import { UserTimeout } from './user-timeout.ts';

/** Silence is counted in ticks, not elapsed time, so that a pause of this process is not blamed on the member. */
const TICK_MS = 1_000;
export const KEEPALIVE_TIME_MS = 30_000;
export const KEEPALIVE_TIMEOUT_MS = 10_000;
const PING_AFTER_TICKS = KEEPALIVE_TIME_MS / TICK_MS;
const TIMEOUT_TICKS = KEEPALIVE_TIMEOUT_MS / TICK_MS;
export const PING_FAILED = 'keepalive ping failed to receive ACK within timeout';

const KEEPALIVE = declareWait({
  id: 'store-client-keepalive',
  kind: 'silence',
  awaits: 'store',
  reason: 'a connection to the store was silent until it timed out',
  upstream: {
    source:
      'staging/src/k8s.io/apiserver/pkg/storage/storagebackend/factory/etcd3.go, keepaliveTime and keepaliveTimeout',
    length: '30 s, then 10 s; 10 s for data that is not acknowledged',
  },
  standing: { kind: 'checked', experiment: 'store-keepalive' },
});

const SHARED_WATCH = declareWait({
  id: 'store-watch-of-each-resource',
  reason: 'one of several members of the store was silent',
  upstream: {
    source: 'staging/src/k8s.io/apiserver/pkg/storage/storagebackend/factory/etcd3.go, newETCD3Storage',
    length: 'up to 40 s for each resource whose watch is on the silent member',
  },
  standing: {
    kind: 'differs',
    why: "Upstream watches each resource on a member of its own choice, so a silent member hides the changes of some resources for up to 40 s. Wherry's API server has one watch, so it hides those of all or of none.",
  },
});

/** The cause of a `connectionLost` when the client gave the member up. The message is gRPC's. */
export class MemberSilent extends Error {
  override readonly name = 'MemberSilent';
}

/**
 * Closes a connection whose member is silent. One tick drives two checks:
 *
 * - After 30 s without data it pings, and allows 10 s for the answer. That finds a paused member.
 * - `UserTimeout` allows the member's kernel 10 s to acknowledge a request. That finds a partition sooner.
 */
export class Liveness {
  readonly #parts: EndpointsParts;
  readonly #connection: StoreConnection;
  readonly #userTimeout: UserTimeout;
  #timer: Timer;
  /** The connection's `received` at the last tick. */
  #received: number;
  #silentTicks = 0;

  constructor(parts: EndpointsParts, connection: StoreConnection) {
    this.#parts = parts;
    this.#connection = connection;
    this.#userTimeout = new UserTimeout(parts.connector, connection);
    this.#received = connection.received;
    this.#timer = routineClock(parts.clock).setTimer(TICK_MS, () => this.#tick());
  }

  /** Whether the connection has been silent for so long that a timeout, also the kernel's, may have closed it. */
  get mayHaveTimedOut(): boolean {
    return this.#silentTicks >= TIMEOUT_TICKS / 2;
  }

  /** A request is about to be sent. */
  sending(): void {
    this.#userTimeout.sending();
  }

  stop(): void {
    this.#timer.cancel();
    this.#userTimeout.acknowledged();
  }

  #tick(): void {
    const { received } = this.#connection;
    this.#timer = routineClock(this.#parts.clock).setTimer(TICK_MS, () => this.#tick());
    if (received !== this.#received) {
      this.#received = received;
      this.#silentTicks = 0;
      this.#userTimeout.restart();
      return;
    }
    this.#silentTicks++;
    if (this.#silentTicks === PING_AFTER_TICKS) {
      this.#connection.ping();
    }
    if (this.#silentTicks >= PING_AFTER_TICKS + TIMEOUT_TICKS) {
      this.#logSharedWatch();
      this.#giveUp(PING_FAILED);
      return;
    }
    if (this.#userTimeout.isWaiting) {
      this.#tickUserTimeout();
    }
  }

  #tickUserTimeout(): void {
    const ticks = this.#userTimeout.tick();
    // The kernel may close the connection before the last tick.
    if (ticks === TIMEOUT_TICKS / 2) {
      this.#logSharedWatch();
    }
    if (ticks >= TIMEOUT_TICKS) {
      this.#giveUp('error reading from server: read: connection timed out');
      return;
    }
    // The member logs each probe as a rejected connection, and at the first tick the request may be only just sent.
    if (ticks > 1) {
      this.#userTimeout.probe();
    }
  }

  #logSharedWatch(): void {
    if (this.#parts.endpoints.length > 1) {
      logDifference(this.#parts.logger, SHARED_WATCH);
    }
  }

  #giveUp(reason: string): void {
    const ms = this.#silentTicks * TICK_MS;
    logWait(this.#parts.logger, { ...KEEPALIVE, ms });
    this.#parts.logger.warn({ endpoint: this.#connection.endpoint, reason }, 'store endpoint went silent');
    this.#connection.close(new MemberSilent(reason));
  }
}
