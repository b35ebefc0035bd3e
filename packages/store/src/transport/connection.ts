import type { StoreError } from '../schema/errors.ts';
import type { MemberId, Revision, StatusResponse, WatchBatch, WatchRequest } from '../schema/messages.ts';
import type { Method } from './methods.ts';

/**
 * One multiplexed connection to a member, over the framed protocol or gRPC. Failures are `StoreError`s: `unavailable`
 * if the request was certainly not sent, `connectionLost` if its outcome is unknown.
 */
export interface StoreConnection {
  readonly endpoint: string;
  /** No new requests can be sent. */
  readonly closed: boolean;
  /** Increases whenever data arrives from the member. */
  readonly received: number;
  /** Connection attempts without a leader after which a follower is accepted. */
  readonly followerFromAttempt: number;
  /** Provokes a response, so that `received` increases if the member is alive. */
  ping(): void;
  call<Q, A>(method: Method<Q, A>, request: Q, signal: AbortSignal): Promise<A>;
  /** The member's status, once it knows a leader other than `not` or after `LEADER_WAIT_MS`. */
  leader(not: MemberId, signal: AbortSignal): Promise<StatusResponse>;
  /**
   * Opens a watch.
   * @returns its id for the methods below
   */
  watch(request: WatchRequest, events: WatchEvents): number;
  /** Acknowledges a batch, so that the member may send one more. */
  watchTaken(id: number): void;
  /** @param key see `WatchOptions.progressKey` */
  watchProgress(id: number, key: string | undefined): void;
  watchCancel(id: number): void;
  /** Closes the connection. Requests in flight have an unknown outcome. */
  close(cause: unknown): void;
  /** Ends the watches, so that they reopen elsewhere, and closes the connection after the last response. */
  retire(): void;
}

export interface WatchEvents {
  /** The watch exists and delivers every change after `revision`. */
  created(revision: Revision): void;
  batch(batch: WatchBatch): void;
  /** The watch has ended: refused, compacted or `connectionLost`. */
  ended(error: StoreError): void;
}
