// The work queue of the pod workers. `wake` marks a pod as needing a sync. A pod is never synced twice at once: a wake
// during a sync causes one more. Idle pods take no memory here, since a process may have many thousands.

import { type Clock, type Logger, logWaitFromNow, type Scope, type Timer } from '@wherry/daemon';
import { assert, Fifo, rethrowBrokenInvariant } from '@wherry/formats';
import { FAILED_SYNC } from '../waits/syncs.ts';

export interface SyncQueueOptions {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly scope: Scope;
  /** Maximum of concurrent syncs; further pods wait in order. */
  readonly concurrencyMax: number;
  /** The delay after a sync that has thrown. */
  readonly retryMs: () => number;
  /**
   * Syncs a pod, and is retried if it throws.
   * @returns milliseconds until the next sync; undefined or Infinity to wait for a wake
   */
  readonly sync: (podUid: string, signal: AbortSignal) => Promise<number | undefined>;
}

interface QueueEntry {
  state: 'idle' | 'queued' | 'syncing';
  /** The pod was woken during its sync. */
  dirty: boolean;
  timer: Timer | undefined;
}

export class SyncQueue {
  readonly #options: SyncQueueOptions;
  readonly #entries = new Map<string, QueueEntry>();
  readonly #waiting = new Fifo<string, string>();
  #running = 0;
  #started = false;

  constructor(options: SyncQueueOptions) {
    this.#options = options;
    options.scope.signal.addEventListener('abort', () => this.#stop(), { once: true });
  }

  /** Starts syncing, first the pods that were woken so far. */
  start(): void {
    this.#started = true;
    this.#next();
  }

  wake(podUid: string): void {
    if (this.#options.scope.signal.aborted) {
      return;
    }
    const entry = this.#entries.get(podUid) ?? { state: 'idle', dirty: false, timer: undefined };
    this.#entries.set(podUid, entry);
    if (entry.state === 'syncing') {
      entry.dirty = true;
    }
    if (entry.state !== 'idle') {
      return;
    }
    entry.state = 'queued';
    this.#waiting.set(podUid, podUid);
    this.#next();
  }

  #next(): void {
    if (!this.#started) {
      return;
    }
    while (this.#running < this.#options.concurrencyMax) {
      const uid = this.#waiting.shift();
      if (uid === undefined) {
        return;
      }
      const entry = this.#entries.get(uid);
      assert(entry?.state === 'queued', () => `Pod ${uid} is next to be synced, but is ${entry?.state}`);
      this.#running++;
      entry.state = 'syncing';
      // The result of this sync replaces the pending timer.
      entry.timer?.cancel();
      entry.timer = undefined;
      this.#options.scope.run('sync a pod', (signal) => this.#sync(uid, entry, signal));
    }
  }

  async #sync(uid: string, entry: QueueEntry, signal: AbortSignal): Promise<void> {
    let afterMs: number | undefined;
    try {
      // Yields to the caller of `wake`, which may be in the middle of a state change.
      await Promise.resolve();
      afterMs = await this.#options.sync(uid, signal);
    } catch (error) {
      rethrowBrokenInvariant(error);
      afterMs = this.#options.retryMs();
      if (!signal.aborted) {
        const { logger } = this.#options;
        logger.warn({ podUid: uid, err: error, waitMs: afterMs }, 'Error syncing pod, skipping');
        logWaitFromNow(logger, { ...FAILED_SYNC, awaits: 'runtime', ms: afterMs });
      }
    } finally {
      this.#running--;
      entry.state = 'idle';
      this.#scheduleNext(uid, entry, afterMs);
      this.#next();
    }
  }

  #scheduleNext(uid: string, entry: QueueEntry, afterMs: number | undefined): void {
    if (this.#options.scope.signal.aborted) {
      return;
    }
    const soon = entry.dirty || (afterMs !== undefined && afterMs <= 0);
    entry.dirty = false;
    if (soon) {
      this.wake(uid);
      return;
    }
    if (afterMs !== undefined && Number.isFinite(afterMs)) {
      entry.timer = this.#options.clock.setTimer(afterMs, () => {
        entry.timer = undefined;
        this.wake(uid);
      });
    } else {
      this.#entries.delete(uid);
    }
  }

  #stop(): void {
    for (const { timer } of this.#entries.values()) {
      timer?.cancel();
    }
    this.#entries.clear();
    this.#waiting.clear();
  }
}
