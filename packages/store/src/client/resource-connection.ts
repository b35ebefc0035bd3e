// kube-apiserver has an etcd client for each resource, and so a connection from each resource to each member. Here the
// resources share one connection to a member, and a `ResourceConnection` fails as that of one resource would.
//
// gRPC does not ping a connection that has no stream. So only a request finds a silent member, and each resource must
// find it for itself: its first request to that member waits 10 s, however long the member has been silent.
//
// Upstream: gRPC, internal/transport/http2_client.go, keepalive.
import { declareWait, logWait, type Timer } from '@wherry/daemon';
import { StoreError } from '../schema/errors.ts';
import type { StoreConnection } from '../transport/connection.ts';
import { type Method, methods } from '../transport/methods.ts';
import type { Caller, EndpointsParts } from './endpoints.ts';
import { KEEPALIVE_TIME_MS, KEEPALIVE_TIMEOUT_MS, MemberSilent, PING_FAILED } from './liveness.ts';
import type { Subchannel } from './subchannel.ts';

const IDLE_KEEPALIVE = declareWait({
  id: 'store-client-idle-keepalive',
  kind: 'timeout',
  reason: "a resource's connection to the store was silent until its ping timed out",
  upstream: {
    source: 'vendor/google.golang.org/grpc/internal/transport/http2_client.go, kpDormant',
    length: '10 s from the first request of each resource, and at least 40 s from its last answer',
  },
  standing: {
    kind: 'unchecked',
    why: 'Chance decides which resources have their watch on the silent member, and so do not wait.',
  },
});

/** Upstream pings with the request. Most are answered within this time, and need no ping. */
const PING_DELAY_MS = 1_000;

export interface ResourceConnectionOptions {
  readonly parts: EndpointsParts;
  readonly subchannel: Subchannel;
  /** Upstream's watch of the resource would be on this member, so the connection is pinged like the shared one. */
  readonly hasWatch: boolean;
  readonly onReady: () => void;
  /** Aborts when the client is closed. */
  readonly stop: AbortSignal;
}

export class ResourceConnection implements Caller {
  readonly #options: ResourceConnectionOptions;
  /** Fails the requests that have no answer yet. */
  readonly #pending = new Set<(error: unknown) => void>();
  #pendingSinceMs = 0;
  #answeredMs = Number.NEGATIVE_INFINITY;
  /** The shared connection at the time when the resource gave the member up. */
  #givenUp: StoreConnection | undefined;
  #timer: Timer | undefined;

  constructor(options: ResourceConnectionOptions) {
    this.#options = options;
  }

  /** Whether the resource takes its connection for open. */
  get isReady(): boolean {
    const { subchannel, hasWatch } = this.#options;
    if (subchannel.latest === this.#givenUp) {
      return false;
    }
    return subchannel.isReady || (subchannel.isSilent && !hasWatch);
  }

  call<Q, A>(method: Method<Q, A>, request: Q, signal: AbortSignal): Promise<A> {
    const { subchannel, hasWatch } = this.#options;
    const shared = subchannel.isReady ? subchannel.use() : undefined;
    if (shared === undefined) {
      return this.#callSilentMember(method, request, signal);
    }
    const answer = shared.call(method, request, signal);
    return hasWatch ? answer : this.#keptAlive(shared, answer);
  }

  close(): void {
    this.#timer?.cancel();
  }

  /** The shared connection has timed out, but the resource's own would still be open. A new one stands for it. */
  async #callSilentMember<Q, A>(method: Method<Q, A>, request: Q, signal: AbortSignal): Promise<A> {
    const { subchannel, parts, stop } = this.#options;
    const lost = subchannel.latest;
    const startedMs = parts.clock.monotonicMs();
    let connection: StoreConnection;
    try {
      connection = await subchannel.connectOnce(KEEPALIVE_TIMEOUT_MS, AbortSignal.any([signal, stop]));
    } catch (error) {
      signal.throwIfAborted();
      this.#givenUp = lost;
      const waitedMs = parts.clock.monotonicMs() - startedMs;
      if (waitedMs < KEEPALIVE_TIMEOUT_MS - PING_DELAY_MS) {
        throw new StoreError('unavailable', { cause: error });
      }
      throw this.#timedOut(waitedMs);
    }
    try {
      return await connection.call(method, request, signal);
    } finally {
      connection.close(undefined);
    }
  }

  #keptAlive<A>(shared: StoreConnection, answer: Promise<A>): Promise<A> {
    const { clock } = this.#options.parts;
    const { promise, resolve, reject } = Promise.withResolvers<A>();
    if (this.#pending.size === 0) {
      this.#pendingSinceMs = clock.monotonicMs();
    }
    this.#pending.add(reject);
    this.#timer ??= clock.setTimer(PING_DELAY_MS, () => this.#pingIfDue());
    answer.then(
      (value) => {
        this.#pending.delete(reject);
        this.#answeredMs = clock.monotonicMs();
        resolve(value);
      },
      (error: unknown) => {
        this.#pending.delete(reject);
        if (shared.closed) {
          this.#givenUp = shared;
        }
        reject(error);
      },
    );
    return promise;
  }

  #pingIfDue(): void {
    const { subchannel, parts } = this.#options;
    const { clock } = parts;
    const shared = subchannel.latest;
    this.#timer = undefined;
    if (this.#pending.size === 0 || shared === undefined || shared.closed) {
      return;
    }

    const heardMs = Math.max(this.#answeredMs, subchannel.connectedMs);
    const pingMs = Math.max(this.#pendingSinceMs, heardMs + KEEPALIVE_TIME_MS);
    if (clock.monotonicMs() < pingMs) {
      this.#timer = clock.setTimer(PING_DELAY_MS, () => this.#pingIfDue());
      return;
    }

    const { received } = shared;
    const sinceMs = this.#pendingSinceMs;
    const leftMs = KEEPALIVE_TIMEOUT_MS - Math.min(PING_DELAY_MS, clock.monotonicMs() - pingMs);
    shared.ping();
    this.#timer = clock.setTimer(leftMs, () => {
      this.#timer = undefined;
      if (shared.received === received && !shared.closed) {
        this.#giveUp(shared, clock.monotonicMs() - sinceMs);
      } else {
        this.#answeredMs = clock.monotonicMs();
        this.#pingIfDue();
      }
    });
  }

  #giveUp(shared: StoreConnection, waitedMs: number): void {
    const { onReady, stop } = this.#options;
    this.#givenUp = shared;
    const error = this.#timedOut(waitedMs);
    for (const reject of this.#pending) {
      reject(error);
    }
    this.#pending.clear();
    // This stands for the resource's reconnection. If the shared connection closes first, its successor does.
    const reconnected = (): void => {
      if (!shared.closed) {
        this.#givenUp = undefined;
        onReady();
      }
    };
    shared.call(methods.status, {}, stop).then(reconnected, reconnected);
  }

  #timedOut(waitedMs: number): StoreError {
    const { parts, subchannel } = this.#options;
    logWait(parts.logger, { ...IDLE_KEEPALIVE, ms: waitedMs });
    return new StoreError('connectionLost', { cause: new MemberSilent(PING_FAILED), detail: subchannel.endpoint });
  }
}
