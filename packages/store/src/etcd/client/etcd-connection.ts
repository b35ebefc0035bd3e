import type { Duplex } from 'node:stream';
import type { Clock, Timer } from '@wherry/daemon';
import { StoreError } from '../../schema/errors.ts';
import { LEADER_WAIT_MS } from '../../schema/limits.ts';
import type { MemberId, StatusResponse, WatchRequest } from '../../schema/messages.ts';
import type { StoreConnection, WatchEvents } from '../../transport/connection.ts';
import { type Method, methods } from '../../transport/methods.ts';
import { GrpcChannel } from './channel.ts';
import { CallFailed, toStoreError } from './errors.ts';
import { EtcdWatch } from './etcd-watch.ts';
import { reportsProgressInOrder } from './ordered-progress.ts';

/**
 * kube-apiserver's keepalive interval and timeout. Pings are sent only during calls, because etcd disconnects clients
 * that ping while idle.
 */
const PING_EVERY_MS = 30_000;
const PONG_MS_MAX = 10_000;
/** Interval for polling the leader, since etcd has no long poll for it. */
const LEADER_POLL_MS = 50;

/** A connection to an etcd member, or to this store, over etcd's v3 gRPC API. */
export class EtcdConnection implements StoreConnection {
  readonly endpoint: string;
  /**
   * An etcd election takes one to two seconds, but a write that a follower forwards to a dead leader fails only after
   * seven. So waiting for the new leader is faster.
   */
  readonly followerFromAttempt = 8;
  readonly #channel: GrpcChannel;
  readonly #clock: Clock;
  readonly #watches = new Map<number, EtcdWatch>();
  readonly #watchEvents = new Map<number, WatchEvents>();
  readonly #onClose: () => void;
  /** Derived from the member's version, which the client asks for before it uses the connection. */
  #reportsInOrder = false;
  #closeCause: unknown;
  #touching = false;
  #touchAgain = false;
  #calls = 0;
  #lastId = 0;
  #retired = false;
  #isChannelClosed = false;
  #keepAlive: Timer;

  constructor(endpoint: string, stream: Duplex, clock: Clock, onClose: () => void, onGoAway?: () => void) {
    this.endpoint = endpoint;
    this.#clock = clock;
    this.#onClose = onClose;
    this.#channel = new GrpcChannel(endpoint, { stream }, () => this.#onChannelClosed(), onGoAway);
    this.#keepAlive = clock.setTimer(PING_EVERY_MS, () => this.#sendKeepAlive());
  }

  get closed(): boolean {
    return this.#retired || this.#channel.closed;
  }

  get received(): number {
    return this.#channel.received;
  }

  /** Uses Status rather than an HTTP/2 PING, which etcd allows only every five seconds. */
  ping(): void {
    // Any response counts as a sign of life. A failed connection is reported through its other calls.
    this.#channel
      .unary(methods.status.path, methods.status.request, {}, methods.status.etcdResponse)
      .catch(() => undefined);
  }

  async call<Q, A>(method: Method<Q, A>, request: Q, signal: AbortSignal): Promise<A> {
    signal.throwIfAborted();
    this.#calls += 1;
    try {
      const response = method.etcdResponse ?? method.response;
      const answer = await this.#channel.unary(method.path, method.request, request, response, signal);
      const refused = method.etcdRefusal?.(answer);
      if (refused !== undefined) {
        throw new StoreError(refused);
      }
      if (method.kind === methods.status.kind) {
        this.#reportsInOrder = reportsProgressInOrder((answer as StatusResponse).version);
      }
      return answer;
    } catch (error) {
      throw error instanceof CallFailed ? toStoreError(error, this.#closeCause) : error;
    } finally {
      this.#calls -= 1;
    }
  }

  async leader(not: MemberId, signal: AbortSignal): Promise<StatusResponse> {
    const untilMs = this.#clock.monotonicMs() + LEADER_WAIT_MS;
    for (;;) {
      const status = await this.call(methods.status, {}, signal);
      const hasNewLeader = status.leader !== 0 && status.leader !== not;
      if (hasNewLeader || this.#clock.monotonicMs() >= untilMs) {
        return status;
      }
      await this.#clock.sleep(LEADER_POLL_MS, signal);
    }
  }

  watch(request: WatchRequest, events: WatchEvents): number {
    this.#lastId += 1;
    const id = this.#lastId;
    this.#watchEvents.set(id, events);
    this.#watches.set(id, new EtcdWatch(this.#channel, request, events, () => this.#forget(id)));
    return id;
  }

  watchTaken(id: number): void {
    this.#watches.get(id)?.taken();
  }

  watchProgress(id: number, key: string | undefined): void {
    if (this.#reportsInOrder) {
      this.#watches.get(id)?.askProgress();
    } else if (key !== undefined) {
      void this.#touch(key);
    }
  }

  watchCancel(id: number): void {
    this.#watches.get(id)?.cancel();
    this.#forget(id);
  }

  close(cause: unknown): void {
    this.#closeCause = cause;
    this.#channel.close();
  }

  retire(): void {
    if (this.#retired) {
      return;
    }
    this.#retired = true;
    const moved = new StoreError('connectionLost', { detail: `${this.endpoint} does not lead any more` });
    for (const [id, events] of [...this.#watchEvents]) {
      this.watchCancel(id);
      events.ended(moved);
    }
    this.#channel.retire();
  }

  /** Writes the progress key. Requests during a write trigger one more, because they need a later revision. */
  async #touch(key: string): Promise<void> {
    this.#touchAgain = this.#touching;
    if (this.#touching) {
      return;
    }
    this.#touching = true;
    try {
      do {
        this.#touchAgain = false;
        await this.#channel.unary(methods.put.path, methods.put.request, { key, value: '' }, methods.put.response);
      } while (this.#touchAgain);
    } catch (error) {
      // A failed write is harmless: the caller repeats its progress request.
      if (!(error instanceof CallFailed)) {
        throw error;
      }
    } finally {
      this.#touching = false;
    }
  }

  #forget(id: number): void {
    this.#watches.delete(id);
    this.#watchEvents.delete(id);
  }

  /** Without keepalives, a connection to a vanished host would look healthy for many minutes. */
  #sendKeepAlive(): void {
    if (this.#isChannelClosed) {
      return;
    }
    if (this.#calls + this.#watches.size === 0) {
      this.#keepAlive = this.#clock.setTimer(PING_EVERY_MS, () => this.#sendKeepAlive());
      return;
    }
    this.#keepAlive = this.#clock.setTimer(PONG_MS_MAX, () => this.#channel.close());
    this.#channel.ping(() => {
      this.#keepAlive.cancel();
      if (!this.#isChannelClosed) {
        this.#keepAlive = this.#clock.setTimer(PING_EVERY_MS, () => this.#sendKeepAlive());
      }
    });
  }

  #onChannelClosed(): void {
    this.#isChannelClosed = true;
    this.#keepAlive.cancel();
    this.#onClose();
  }
}
