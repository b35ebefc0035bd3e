// When a pod is synced again if nothing wakes it.
// Upstream: pkg/kubelet/pod_workers.go, completeWork; pkg/kubelet/kubelet.go, syncLoop.
import { type Clock, jitter, type Random } from '@wherry/daemon';

/** Upstream's backOffPeriod. */
export const ERROR_BACKOFF_MS = 10_000;
const JITTER_FACTOR = 0.5;
/** The sync loop looks this often for pods that are due. */
const TICK_MS = 1_000;

export interface SyncPacingOptions {
  /** The mitigation `prompt-kubelet`. */
  readonly isPrompt: boolean;
  readonly clock: Clock;
  readonly random: Random;
}

/** Each method returns the milliseconds from now until the sync. */
export class SyncPacing {
  readonly isPrompt: boolean;
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #startedAtMs: number;

  constructor({ isPrompt, clock, random }: SyncPacingOptions) {
    this.isPrompt = isPrompt;
    this.#clock = clock;
    this.#random = random;
    this.#startedAtMs = clock.monotonicMs();
  }

  /** For something that is due in `dueMs`. */
  atDeadline(dueMs: number): number {
    if (this.isPrompt) {
      return dueMs;
    }
    const ageMs = this.#clock.monotonicMs() - this.#startedAtMs;
    return Math.ceil((ageMs + dueMs) / TICK_MS) * TICK_MS - ageMs;
  }

  /** After a sync that has succeeded. The period is at least one tick, and may be infinite. */
  afterPeriod(periodMs: number): number {
    const ms = Math.max(TICK_MS, periodMs);
    if (this.isPrompt || !Number.isFinite(ms)) {
      return ms;
    }
    return this.atDeadline(jitter(this.#random, ms, JITTER_FACTOR));
  }

  /**
   * After a sync that has failed. Upstream's delay does not depend on when another attempt could succeed.
   * @param promptMs the delay with the mitigation
   */
  afterError(promptMs: number, backoffMs = ERROR_BACKOFF_MS): number {
    return this.isPrompt ? promptMs : this.afterPeriod(backoffMs);
  }
}
