// When the probe of one container runs next.
// Upstream: pkg/kubelet/prober/worker.go, run and doProbe.
import { type Clock, pause } from '@wherry/daemon';
import type { Ticker } from './probe-tickers.ts';

/** Upstream's syncs of one pod are at least one relist apart. */
const SYNC_GAP_MS = 1_000;

export interface ProbeScheduleOptions {
  readonly clock: Clock;
  readonly periodMs: number;
  /** The end of the initial delay, on the monotonic clock. */
  readonly firstAtMs: number;
  /** Without one, a probe runs as soon as it is due. */
  readonly ticker: Ticker | undefined;
  /** Whether `trigger` may be called. */
  readonly hasTriggers: boolean;
}

export class ProbeSchedule {
  readonly #options: ProbeScheduleOptions;
  /** When the last run began. */
  #ranAtMs: number | undefined;
  #isTriggered = false;
  #interrupt: AbortController | undefined;

  constructor(options: ProbeScheduleOptions) {
    this.#options = options;
  }

  /** Asks for a run outside the period, and starts the period again. It does not shorten the initial delay. */
  trigger(): void {
    const { clock, ticker, firstAtMs } = this.#options;
    const mayRun = ticker === undefined ? this.#ranAtMs !== undefined : ticker.reset();
    this.#isTriggered ||= mayRun && clock.monotonicMs() >= firstAtMs;
    this.#interrupt?.abort();
  }

  /**
   * Waits until the probe is to run.
   * @param waitMs until it is due, which is whole periods after the last run
   * @returns false if the signal has aborted
   */
  async turn(waitMs: number, signal: AbortSignal): Promise<boolean> {
    const { clock, hasTriggers } = this.#options;
    const dueMs = clock.monotonicMs() + waitMs;
    let isDue = false;
    while (!isDue && !signal.aborted) {
      const leftMs = this.#leftMs(dueMs, waitMs);
      isDue = await (hasTriggers ? this.#pauseUntilTrigger(leftMs, signal) : pause(clock, leftMs, signal));
    }
    this.#isTriggered = false;
    this.#ranAtMs = clock.monotonicMs();
    return isDue;
  }

  #leftMs(dueMs: number, waitMs: number): number {
    const { clock, ticker, periodMs, firstAtMs, hasTriggers } = this.#options;
    const nowMs = clock.monotonicMs();
    if (ticker === undefined) {
      const triggeredMs = this.#isTriggered ? (this.#ranAtMs ?? nowMs) + SYNC_GAP_MS : dueMs;
      return hasTriggers ? Math.max(0, Math.min(dueMs, triggeredMs) - nowMs) : waitMs;
    }
    if (this.#isTriggered) {
      return 0;
    }
    // Runs begin a little before or after their ticks, so the next one is at the tick that is nearest to its due time.
    const earliestMs = this.#ranAtMs === undefined ? dueMs : dueMs - periodMs / 2;
    return Math.max(0, ticker.tickFrom(Math.max(earliestMs, firstAtMs)) - nowMs);
  }

  /** @returns whether the whole time has passed */
  async #pauseUntilTrigger(ms: number, signal: AbortSignal): Promise<boolean> {
    const interrupt = new AbortController();
    const stop = () => interrupt.abort();
    this.#interrupt = interrupt;
    signal.addEventListener('abort', stop);
    const hasPassed = await pause(this.#options.clock, ms, interrupt.signal);
    signal.removeEventListener('abort', stop);
    this.#interrupt = undefined;
    return hasPassed;
  }
}
