import type { Clock, Logger, Random } from '@wherry/daemon';
import { limitedWarnings, type Warn } from '../diagnostics/warnings.ts';
import { isStoreError, StoreError } from '../schema/errors.ts';
import type {
  DeleteRangeRequest,
  LeaseGrantRequest,
  PutRequest,
  RangeRequest,
  TxnRequest,
  WatchRequest,
} from '../schema/messages.ts';
import { type Method, methods } from '../transport/methods.ts';
import type { StoreConnector } from './connector.ts';
import type { Caller, Endpoints, EndpointsParts, RequestKind } from './endpoints.ts';
import { CALL_FAILED, callFailure } from './failure-log.ts';
import { LeaderOnly } from './leader-only.ts';
import { RemoteWatch } from './remote-watch.ts';
import { RoundRobin } from './round-robin.ts';
import type { CallOptions, StoreClient, StoreWatch, WatchOptions } from './types.ts';

const REQUEST_TIMEOUT_MS = 10_000;

export interface StoreClientOptions extends Pick<EndpointsParts, 'firstBackoffMsMax'> {
  /** The members' client URLs, as `https://host:port`. */
  readonly endpoints: readonly string[];
  /** Usually `networkConnector(…)`. */
  readonly connector: StoreConnector;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /** @default 10000 */
  readonly requestTimeoutMs?: number;
  /**
   * `roundRobin` sends requests to all members in turn, and retries what etcd's client retries.
   * `leaderOnly` is the mitigation `leader-only`.
   * @default 'roundRobin'
   */
  readonly balancing?: 'roundRobin' | 'leaderOnly';
}

/** Creates a client of this store or of etcd. It connects in the background. */
export function createStoreClient(options: StoreClientOptions): StoreClient {
  return new RemoteStore(options);
}

class RemoteStore implements StoreClient {
  readonly #options: StoreClientOptions;
  readonly #endpoints: Endpoints;
  readonly #warn: Warn;
  readonly #watches = new Set<RemoteWatch>();

  constructor(options: StoreClientOptions) {
    if (options.endpoints.length === 0) {
      throw new Error('Cannot make a store client without endpoints');
    }
    this.#options = options;
    this.#warn = limitedWarnings(options);
    this.#endpoints = options.balancing === 'leaderOnly' ? new LeaderOnly(options) : new RoundRobin(options);
  }

  range(request: RangeRequest, options?: CallOptions) {
    return this.#call(methods.range, request, options);
  }

  put(request: PutRequest, options?: CallOptions) {
    return this.#call(methods.put, request, options);
  }

  deleteRange(request: DeleteRangeRequest, options?: CallOptions) {
    return this.#call(methods.deleteRange, request, options);
  }

  txn(request: TxnRequest, options?: CallOptions) {
    return this.#call(methods.txn, request, options);
  }

  compact(revision: number, options?: CallOptions) {
    return this.#call(methods.compact, { revision }, options);
  }

  leaseGrant(request: LeaseGrantRequest, options?: CallOptions) {
    return this.#call(methods.leaseGrant, request, options);
  }

  leaseRevoke(id: number | bigint, options?: CallOptions) {
    return this.#call(methods.leaseRevoke, { id }, options);
  }

  leaseKeepAlive(id: number | bigint, options?: CallOptions) {
    return this.#call(methods.leaseKeepAlive, { id }, options);
  }

  leaseTimeToLive(id: number | bigint, options?: CallOptions & { readonly keys?: boolean }) {
    return this.#call(methods.leaseTimeToLive, { id, keys: options?.keys === true }, options);
  }

  status(options?: CallOptions) {
    return this.#call(methods.status, {}, options);
  }

  watch(request: WatchRequest, options: WatchOptions = {}): StoreWatch {
    const forget = () => this.#watches.delete(watch);
    const watch = new RemoteWatch(this.#endpoints, this.#options.clock, request, options.progressKey, forget);
    this.#watches.add(watch);
    if (options.signal?.aborted === true) {
      watch.close();
    }
    options.signal?.addEventListener('abort', () => watch.close(), { once: true });
    return watch;
  }

  async close(): Promise<void> {
    for (const watch of [...this.#watches]) {
      watch.close();
    }
    this.#endpoints.close();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  async #call<Q, A>(method: Method<Q, A>, request: Q, options: CallOptions | undefined): Promise<A> {
    options?.signal?.throwIfAborted();
    const { clock } = this.#options;
    const deadline = new AbortController();
    const timeoutMs = options?.timeoutMs ?? this.#options.requestTimeoutMs ?? REQUEST_TIMEOUT_MS;
    let lastFailure: unknown;
    let sent = false;
    const timer = clock.setTimer(timeoutMs, () => {
      // If nothing was sent, the outcome is known.
      // Of several members, some may be reachable but have no quorum.
      const missing = !sent && this.#options.endpoints.length > 1 ? 'no leader answered' : 'no answer';
      const detail = `${missing} within ${timeoutMs} ms`;
      deadline.abort(new StoreError(sent ? 'timeout' : 'unavailable', { detail, cause: lastFailure }));
    });
    const forward = () => deadline.abort(options?.signal?.reason);
    options?.signal?.addEventListener('abort', forward, { once: true });
    let attempt = 0;
    try {
      for (; ; attempt++) {
        const connection = await this.#endpoints.caller(deadline.signal, options?.resource);
        sent = true;
        try {
          return await connection.call(method, request, deadline.signal);
        } catch (error) {
          const delayMs = this.#retryDelayMs(method, connection, error, attempt);
          if (delayMs === undefined || options?.isOnce === true) {
            throw error;
          }
          this.#logFailure(method.path, attempt, error, deadline.signal);
          lastFailure = error;
          sent = false;
          if (delayMs > 0) {
            await clock.sleep(delayMs, deadline.signal);
          }
        }
      }
    } catch (error) {
      this.#logFailure(method.path, attempt, error, deadline.signal);
      throw error;
    } finally {
      timer.cancel();
      options?.signal?.removeEventListener('abort', forward);
    }
  }

  #logFailure(path: string, attempt: number, error: unknown, deadline: AbortSignal): void {
    if (this.#endpoints.closed) {
      return;
    }
    const method = `/etcdserverpb.${path}`;
    const target = this.#options.endpoints.join();
    this.#warn(
      { ...callFailure(error, deadline.aborted), logger: 'etcd-client', target, method, attempt },
      CALL_FAILED,
    );
  }

  #retryDelayMs(method: RequestKind, connection: Caller, error: unknown, attempt: number): number | undefined {
    if (!(error instanceof StoreError) || this.#endpoints.closed) {
      return undefined;
    }
    if (isStoreError(error, 'notLeader', 'noLeader', 'leaderChanged', 'proposalDropped')) {
      this.#endpoints.notLeader(connection);
    }
    return this.#endpoints.retryDelayMs(method, error, attempt);
  }
}
