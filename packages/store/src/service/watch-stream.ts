import { type Clock, routineClock, type Timer } from '@wherry/daemon';
import { isRefusal, type Refusal } from '../mvcc/refusal.ts';
import type { Watcher } from '../mvcc/watch-hub.ts';
import type { Replica } from '../replica/replica.ts';
import { PROGRESS_INTERVAL_MS, PROGRESS_RETRY_MS, WATCH_WINDOW_BATCHES } from '../schema/limits.ts';
import type { Revision, WatchBatch, WatchRequest } from '../schema/messages.ts';

export interface WatchStreamEvents {
  batch(batch: WatchBatch): void;
  /** The watch has ended with an error. */
  refused(refusal: Refusal): void;
  /** False while the connection's buffer is full. The watch then waits for the next `pump`. */
  mayBatch(): boolean;
  /** All events up to the current revision have been sent. */
  current?(): void;
}

/** Sends the events of one watch to a connection, within the flow control limits of both. */
export class WatchStream {
  readonly #replica: Replica;
  readonly #clock: Clock;
  readonly #events: WatchStreamEvents;
  readonly #watcher: Watcher;
  readonly #progressNotify: boolean;
  readonly created: Revision;
  #window: number;
  #progressAsked = false;
  #progressTimer: Timer | undefined;
  #retryTimer: Timer | undefined;
  #pumpDue = false;
  #closed = false;

  /** @param windowBatches how many batches may be unacknowledged */
  constructor(
    replica: Replica,
    clock: Clock,
    request: WatchRequest,
    events: WatchStreamEvents,
    windowBatches = WATCH_WINDOW_BATCHES,
  ) {
    this.#window = windowBatches;
    this.#replica = replica;
    this.#clock = clock;
    this.#events = events;
    this.#progressNotify = request.progressNotify === true;
    this.created = replica.mvcc.revision;
    this.#watcher = replica.mvcc.watches.add(request, () => this.#schedule());
    this.#armProgress();
    this.#schedule();
  }

  /** Whether all events up to the current revision are sent. False while the start revision is in the future. */
  get current(): boolean {
    const { state, pending, nextRevision } = this.#watcher;
    return state === 'synced' && pending.length === 0 && nextRevision <= this.#replica.mvcc.revision + 1;
  }

  /** The client has acknowledged a batch. */
  taken(): void {
    this.#window++;
    this.pump();
  }

  askProgress(): void {
    this.#progressAsked = true;
    this.pump();
  }

  /** Sends the available events, as far as flow control allows. */
  pump(): void {
    this.#pumpDue = false;
    while (!this.#closed && this.#window > 0 && this.#events.mayBatch()) {
      const taken = this.#replica.mvcc.watches.take(this.#watcher);
      if (taken === undefined) {
        if (this.#progressAsked) {
          this.#progress();
        }
        this.#events.current?.();
        return;
      }
      if (isRefusal(taken)) {
        this.close();
        this.#events.refused(taken);
        return;
      }
      if (taken.events.length > 0) {
        this.#send(taken);
      }
      if (this.#watcher.state === 'behind') {
        // Still catching up: yield to the event loop.
        this.#schedule();
        return;
      }
    }
  }

  close(): void {
    if (this.#closed) {
      return;
    }
    this.#closed = true;
    this.#progressTimer?.cancel();
    this.#retryTimer?.cancel();
    this.#replica.mvcc.watches.remove(this.#watcher);
  }

  #schedule(): void {
    if (this.#pumpDue || this.#closed) {
      return;
    }
    this.#pumpDue = true;
    if (this.#watcher?.state === 'behind') {
      this.#replica.tasks.add(() => this.pump());
    } else {
      queueMicrotask(() => this.pump());
    }
  }

  #send(batch: WatchBatch): void {
    this.#window--;
    this.#armProgress();
    this.#events.batch(batch);
  }

  #progress(): void {
    if (!this.current) {
      // The watch starts at a future revision.
      this.#retryTimer ??= this.#clock.setTimer(PROGRESS_RETRY_MS, () => {
        this.#retryTimer = undefined;
        this.pump();
      });
      return;
    }
    this.#progressAsked = false;
    this.#send({ revision: this.#replica.mvcc.revision, events: [], progress: true });
  }

  #armProgress(): void {
    this.#progressTimer?.cancel();
    if (!this.#progressNotify || this.#closed) {
      return;
    }
    const { progressMs = PROGRESS_INTERVAL_MS } = this.#replica.options;
    this.#progressTimer = routineClock(this.#clock).setTimer(progressMs, () => this.askProgress());
  }
}
