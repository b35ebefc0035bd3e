// When a pod is synced again if nothing wakes it.
// Upstream: pkg/kubelet/pod_workers.go, completeWork; pkg/kubelet/kubelet.go, syncLoop.
import { type Clock, jitter, type Random, type WaitLengths } from '@wherry/daemon';
import { FAILED_SYNC, SYNC_TICK } from '../waits/syncs.ts';

const JITTER_FACTOR = 0.5;

export interface SyncPacingOptions {
  readonly lengthOf: WaitLengths;
  readonly clock: Clock;
  readonly random: Random;
}

/** Each method returns the milliseconds from now until the sync. */
export class SyncPacing {
  readonly #options: SyncPacingOptions;
  readonly #startedAtMs: number;

  constructor(options: SyncPacingOptions) {
    this.#options = options;
    this.#startedAtMs = options.clock.monotonicMs();
  }

  /** Returns the delay for something that is due in `dueMs`. */
  atDeadline(dueMs: number): number {
    const { clock, lengthOf } = this.#options;
    const ageMs = clock.monotonicMs() - this.#startedAtMs;
    const tickMs = Math.ceil((ageMs + dueMs) / SYNC_TICK.ms) * SYNC_TICK.ms - ageMs;
    return Math.min(tickMs, dueMs + lengthOf(SYNC_TICK));
  }

  /** The delay after a sync that succeeded or met a crash back-off. The period is at least a tick, or infinite. */
  afterPeriod(periodMs: number): number {
    if (!Number.isFinite(periodMs)) {
      return periodMs;
    }
    return this.atDeadline(jitter(this.#options.random, Math.max(SYNC_TICK.ms, periodMs), JITTER_FACTOR));
  }

  /** The delay after a sync that has failed. It does not depend on when another attempt could succeed. */
  afterError(backoffMs: number = FAILED_SYNC.ms): number {
    return this.#options.lengthOf(FAILED_SYNC, this.afterPeriod(backoffMs));
  }
}
