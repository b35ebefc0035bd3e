import type { Timer } from '@wherry/daemon';
import { exponentialBackoffMs } from '@wherry/formats';
import { isStoreError, StoreError } from '../schema/errors.ts';
import type { MemberId } from '../schema/messages.ts';
import type { StoreConnection } from '../transport/connection.ts';
import { type Caller, dial, type Endpoints, type EndpointsParts, type RequestKind } from './endpoints.ts';
import { CONNECT_FAILED, connectFailure } from './failure-log.ts';
import { Standby } from './standby.ts';

/** Timeout for connecting to one endpoint and getting its status. */
const CONNECT_MS_MAX = 3_000;
/** After a follower has answered, how long to wait for the leader to answer. */
const OTHERS_MS_MAX = 250;
/** A member that ignores a ping for `SILENT_TICKS_MAX` ticks, about one election timeout, is abandoned. */
const TICK_MS = 400;
const SILENT_TICKS_MAX = 3;
const BACKOFF_MS_MIN = 10;
/** Short, because attempts are cheap and a returning member should be found quickly. */
const BACKOFF_MS_MAX = 250;
const RETRY_MS_MIN = 10;
const RETRY_MS_MAX = 500;

/**
 * The mitigation `leader-only`. Maintains one active connection, preferably to the leader, which saves writes a hop.
 * All callers share one connection attempt.
 */
export class LeaderOnly implements Endpoints {
  readonly #parts: EndpointsParts;
  readonly #stop = new AbortController();
  /** All open connections: the active one, standbys, and retired ones with requests in flight. */
  readonly #open = new Set<StoreConnection>();
  readonly #standby: Standby;
  /**
   * Member IDs by endpoint. `#lost` is the member abandoned last; reports that it is the leader are considered stale.
   */
  readonly #ids = new Map<string, MemberId>();
  #lost: MemberId = 0;
  /** Endpoints whose failure was logged and that have not answered since. */
  readonly #unusable = new Set<string>();
  #connection: StoreConnection | undefined;
  #connecting: Promise<StoreConnection> | undefined;

  constructor(parts: EndpointsParts) {
    this.#parts = parts;
    this.#standby = new Standby(parts.clock, this.#stop.signal, (endpoint) => this.#dial(endpoint, this.#stop.signal));
  }

  get closed(): boolean {
    return this.#stop.signal.aborted;
  }

  /** Returns the active connection, connecting if needed. Rejects with the signal's reason, or when closed. */
  async connection(signal: AbortSignal): Promise<StoreConnection> {
    if (this.#connection?.closed === false) {
      return this.#connection;
    }
    this.#stop.signal.throwIfAborted();
    this.#connecting ??= this.#connect();
    return orAborted(this.#connecting, signal);
  }

  caller(signal: AbortSignal): Promise<Caller> {
    return this.connection(signal);
  }

  /** The connected member is not the leader: reconnect, unless it is the only endpoint. */
  notLeader(caller: Caller): void {
    const connection = this.#connection;
    if (this.#parts.endpoints.length === 1 || connection === undefined || caller !== connection) {
      return;
    }
    this.#connection = undefined;
    this.#lost = this.#ids.get(connection.endpoint) ?? 0;
    connection.retire();
  }

  /** A request is retried if it was certainly not applied, or is idempotent. */
  retryDelayMs(method: RequestKind, error: StoreError, attempt: number): number | undefined {
    const notApplied = isStoreError(error, 'notLeader', 'noLeader', 'proposalDropped', 'unavailable');
    const interrupted = isStoreError(error, 'leaderChanged', 'connectionLost', 'stopped');
    if (!notApplied && !(method.repeatable && interrupted)) {
      return undefined;
    }
    // The first retry needs no backoff, because connecting waits for a leader.
    return attempt === 0 ? 0 : exponentialBackoffMs(RETRY_MS_MIN, RETRY_MS_MAX, attempt);
  }

  close(): void {
    this.#stop.abort(new StoreError('unavailable', { detail: 'the client is closed' }));
    for (const connection of [...this.#open]) {
      connection.close(this.#stop.signal.reason);
    }
  }

  async #connect(): Promise<StoreConnection> {
    const { clock, random, logger } = this.#parts;
    try {
      for (let attempt = 0; ; attempt++) {
        const connection = await this.#tryAll(attempt);
        this.#stop.signal.throwIfAborted();
        if (connection !== undefined) {
          this.#use(connection);
          logger.debug({ endpoint: connection.endpoint }, 'connected to the store');
          return connection;
        }
        const waitMs = exponentialBackoffMs(BACKOFF_MS_MIN, BACKOFF_MS_MAX, attempt);
        await clock.sleep(waitMs * (0.5 + random.next() / 2), this.#stop.signal);
      }
    } finally {
      this.#connecting = undefined;
    }
  }

  #use(connection: StoreConnection): void {
    this.#connection = connection;
    this.#standby.take(connection.endpoint);
    this.#monitor(connection);
    for (const endpoint of this.#parts.endpoints) {
      if (endpoint === connection.endpoint) {
        continue;
      }
      void this.#standby.maintain(endpoint, () => this.#connection?.endpoint !== endpoint);
    }
  }

  /**
   * Tries all endpoints in parallel, because a paused or partitioned one may hang. Returns the leader, or a follower
   * after several attempts without one.
   */
  async #tryAll(attempt: number): Promise<StoreConnection | undefined> {
    const { clock, endpoints } = this.#parts;
    const attemptDone = new AbortController();
    const found: Candidate[] = [];
    const chosen = await new Promise<StoreConnection | undefined>((resolve) => {
      let timer: Timer | undefined;
      const settle = (candidate: StoreConnection | undefined): void => {
        timer?.cancel();
        resolve(candidate);
      };
      const tries = endpoints.map(async (endpoint) => {
        const candidate = await this.#try(endpoint, attemptDone.signal);
        if (candidate === undefined) {
          return;
        }
        found.push(candidate);
        if (candidate.isLeader || endpoints.length === 1) {
          settle(candidate.connection);
        } else {
          timer ??= clock.setTimer(OTHERS_MS_MAX, () => settle(undefined));
        }
      });
      void Promise.all(tries).then(() => settle(undefined));
    });
    attemptDone.abort(new StoreError('unavailable', { detail: 'another member was chosen' }));
    // Without a leader, a follower can still serve serializable reads.
    return chosen ?? found.find(({ connection }) => attempt >= connection.followerFromAttempt)?.connection;
  }

  async #try(endpoint: string, attempt: AbortSignal): Promise<Candidate | undefined> {
    const { clock, logger } = this.#parts;
    const timeout = new AbortController();
    const signal = AbortSignal.any([timeout.signal, attempt, this.#stop.signal]);
    const timer = clock.setTimer(CONNECT_MS_MAX, () => timeout.abort(new StoreError('timeout', { detail: endpoint })));
    let connection = this.#standby.take(endpoint);
    try {
      connection ??= await this.#dial(endpoint, signal);
      // A long poll, which reports a new leader sooner and more cheaply than polling.
      const status = await connection.leader(this.#lost, signal);
      this.#ids.set(endpoint, status.memberId);
      this.#standby.put(connection);
      if (this.#unusable.delete(endpoint)) {
        logger.info({ endpoint }, 'store endpoint is usable again');
      }
      return { connection, isLeader: status.leader === status.memberId };
    } catch (error) {
      // Another member was chosen before this one answered. Keep the connection as a standby.
      if (attempt.aborted && connection !== undefined) {
        this.#standby.put(connection);
      } else {
        connection?.close(error);
      }
      if (!attempt.aborted) {
        this.#logFailure(endpoint, error);
      }
      return undefined;
    } finally {
      timer.cancel();
    }
  }

  /** Warns only once per outage, because an endpoint is retried several times a second. */
  #logFailure(endpoint: string, error: unknown): void {
    const { logger } = this.#parts;
    const level = this.#unusable.has(endpoint) ? 'debug' : 'warn';
    this.#unusable.add(endpoint);
    logger[level](connectFailure(endpoint, error), CONNECT_FAILED);
  }

  async #dial(endpoint: string, signal: AbortSignal): Promise<StoreConnection> {
    const connection = await dial(this.#parts, endpoint, signal, (closed) => {
      this.#open.delete(closed);
      if (closed === this.#connection) {
        this.#lost = this.#ids.get(endpoint) ?? 0;
      }
    });
    if (signal.aborted) {
      connection.close(signal.reason);
      throw signal.reason;
    }
    this.#open.add(connection);
    return connection;
  }

  /**
   * Closes the connection if the member goes silent, as a paused or partitioned one does. Silence is counted in ticks,
   * not elapsed time, so that a pause of this process is not blamed on the member.
   */
  #monitor(connection: StoreConnection): void {
    const { clock, endpoints, logger } = this.#parts;
    if (endpoints.length === 1) {
      return;
    }
    let silentTicks = 0;
    let received = connection.received;
    const tick = (): void => {
      if (connection.closed) {
        return;
      }
      silentTicks = connection.received === received ? silentTicks + 1 : 0;
      received = connection.received;
      if (silentTicks > SILENT_TICKS_MAX) {
        logger.warn({ endpoint: connection.endpoint }, 'store endpoint went silent');
        connection.close(new StoreError('timeout', { detail: `${connection.endpoint} went silent` }));
        return;
      }
      if (silentTicks === 1) {
        connection.ping();
      }
      clock.setTimer(TICK_MS, tick);
    };
    clock.setTimer(TICK_MS, tick);
  }
}

interface Candidate {
  readonly connection: StoreConnection;
  readonly isLeader: boolean;
}

async function orAborted<T>(work: Promise<T>, signal: AbortSignal): Promise<T> {
  signal.throwIfAborted();
  return new Promise<T>((resolve, reject) => {
    const abort = () => reject(signal.reason);
    signal.addEventListener('abort', abort, { once: true });
    work.then(resolve, reject).finally(() => signal.removeEventListener('abort', abort));
  });
}
