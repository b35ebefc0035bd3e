import type { Clock } from '@wherry/daemon';
import { isStoreError, type StoreError } from '../schema/errors.ts';
import type { Revision, WatchBatch, WatchRequest } from '../schema/messages.ts';
import type { StoreConnection } from '../transport/connection.ts';
import { BatchQueue } from './batch-queue.ts';
import type { Endpoints } from './endpoints.ts';
import type { StoreWatch } from './types.ts';

/** Delay before reopening a watch that the member ended. */
const REOPEN_MS = 50;

/**
 * A watch that survives reconnects by resuming after the last delivered revision, on any member. It ends only on errors
 * that a retry cannot fix, and on `noLeader` if it requires a leader.
 */
export class RemoteWatch implements StoreWatch {
  readonly #endpoints: Endpoints;
  readonly #clock: Clock;
  readonly #request: WatchRequest;
  readonly #progressKey: string | undefined;
  readonly #queue: BatchQueue;
  readonly #stop = new AbortController();
  readonly #onClose: () => void;
  /** The first revision not yet delivered. 0 means "from now" until a member reports its revision. */
  #next: number;
  #attached: { readonly connection: StoreConnection; readonly id: number } | undefined;
  #progressAsked = false;
  #openedMs = 0;

  constructor(
    endpoints: Endpoints,
    clock: Clock,
    request: WatchRequest,
    progressKey: string | undefined,
    onClose: () => void,
  ) {
    this.#progressKey = progressKey;
    this.#endpoints = endpoints;
    this.#clock = clock;
    this.#request = request;
    this.#next = request.startRevision ?? 0;
    this.#onClose = onClose;
    this.#queue = new BatchQueue(
      () => this.#taken(),
      () => this.close(),
    );
    void this.#open();
  }

  requestProgress(): void {
    if (this.#attached === undefined) {
      this.#progressAsked = true;
    } else {
      this.#attached.connection.watchProgress(this.#attached.id, this.#progressKey);
    }
  }

  close(): void {
    if (this.#stop.signal.aborted) {
      return;
    }
    this.#stop.abort();
    this.#attached?.connection.watchCancel(this.#attached.id);
    this.#queue.end();
    this.#onClose();
  }

  [Symbol.dispose](): void {
    this.close();
  }

  [Symbol.asyncIterator](): AsyncIterator<WatchBatch, undefined> {
    return this.#queue;
  }

  async #open(): Promise<void> {
    const { signal } = this.#stop;
    try {
      const connection = await this.#endpoints.connection(signal);
      if (signal.aborted) {
        return;
      }
      const request = this.#next > 0 ? { ...this.#request, startRevision: this.#next } : this.#request;
      const id = connection.watch(request, {
        created: (revision) => this.#created(revision),
        batch: (batch) => this.#batch(batch),
        ended: (error) => {
          void this.#ended(error);
        },
      });
      this.#attached = { connection, id };
      this.#openedMs = this.#clock.monotonicMs();
    } catch (error) {
      if (!signal.aborted) {
        this.#fail(error);
      }
    }
  }

  #created(revision: Revision): void {
    if (this.#next === 0) {
      this.#next = revision + 1;
    }
    if (!this.#progressAsked) {
      return;
    }
    this.#progressAsked = false;
    this.requestProgress();
  }

  #batch(batch: WatchBatch): void {
    // A member that lags behind the previous one may report an outdated revision.
    if (batch.progress && batch.revision < this.#next - 1) {
      this.#taken();
      return;
    }
    this.#next = Math.max(this.#next, batch.revision + 1);
    this.#queue.push(batch);
  }

  /** Acknowledges a batch, so that the member may send another. */
  #taken(): void {
    this.#attached?.connection.watchTaken(this.#attached.id);
  }

  async #ended(error: StoreError): Promise<void> {
    const attached = this.#attached;
    this.#attached = undefined;
    if (this.#stop.signal.aborted) {
      return;
    }
    if (isStoreError(error, 'noLeader') && attached !== undefined) {
      this.#endpoints.notLeader(attached.connection);
    }
    if (!this.#mayReopen(error)) {
      this.#fail(error);
      return;
    }
    try {
      // Reconnecting already waits for a leader, so delay only after a refusal or a connection that broke quickly.
      const nowMs = this.#clock.monotonicMs();
      const retryNow = isStoreError(error, 'connectionLost') && nowMs - this.#openedMs > REOPEN_MS;
      if (!retryNow) {
        await this.#clock.sleep(REOPEN_MS, this.#stop.signal);
      }
    } catch {
      // Closed during the delay; `close` has ended the queue.
      return;
    }
    await this.#open();
  }

  #mayReopen(error: StoreError): boolean {
    if (error.kind === 'noLeader') {
      return this.#request.requireLeader !== true;
    }
    return isStoreError(error, 'connectionLost', 'unavailable', 'tooManyRequests');
  }

  #fail(error: unknown): void {
    this.#queue.end(error);
    this.close();
  }
}
