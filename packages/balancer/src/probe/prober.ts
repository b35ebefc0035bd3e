import type { Clock, Scope, Timer } from '@wherry/daemon';
import type { CheckResult } from '../health/backend-health.ts';

/** The least time between the starts of two checks, however often `suspect` is called. */
const INTERVAL_MS_MIN = 50;
/** Like HAProxy's `fastinter` and `downinter`, this limit gets a starting backend used soon, whatever the interval. */
const UNHEALTHY_INTERVAL_MS_MAX = 250;

export interface ProberOptions {
  readonly name: string;
  readonly clock: Clock;
  readonly intervalMs: number;
  /** Whether the backend is ready and passed its latest check. */
  readonly isHealthy: () => boolean;
  readonly check: (signal: AbortSignal) => Promise<CheckResult>;
  readonly onResult: (result: CheckResult) => void;
}

/** Checks one backend periodically, and early when a connection to it fails. */
export class Prober {
  readonly #options: ProberOptions;
  #startedMs = Number.NEGATIVE_INFINITY;
  #suspected = false;
  #wait: { timer: Timer; readonly end: () => void } | undefined;

  constructor(options: ProberOptions) {
    this.#options = options;
  }

  run(scope: Scope): void {
    const { name, clock, check, onResult } = this.#options;
    scope.run(`checks of ${name}`, async (signal) => {
      const onAbort = () => this.#wait?.end();
      signal.addEventListener('abort', onAbort, { once: true });
      while (!signal.aborted) {
        this.#startedMs = clock.monotonicMs();
        this.#suspected = false;
        const result = await check(signal);
        if (signal.aborted) {
          return;
        }
        onResult(result);
        await this.#untilDue();
      }
    });
  }

  /** Requests a check now. A check in progress may have started too early, so another follows it. */
  suspect(): void {
    if (this.#suspected) {
      return;
    }
    this.#suspected = true;
    if (this.#wait === undefined) {
      return;
    }
    this.#wait.timer.cancel();
    this.#wait.timer = this.#options.clock.setTimer(this.#remainingMs(), this.#wait.end);
  }

  #remainingMs(): number {
    const { clock, intervalMs, isHealthy } = this.#options;
    const usualMs = isHealthy() ? intervalMs : Math.min(UNHEALTHY_INTERVAL_MS_MAX, intervalMs);
    const gapMs = this.#suspected ? Math.min(INTERVAL_MS_MIN, usualMs) : usualMs;
    return Math.max(0, this.#startedMs + gapMs - clock.monotonicMs());
  }

  #untilDue(): Promise<void> {
    return new Promise((resolve) => {
      const end = () => {
        this.#wait?.timer.cancel();
        this.#wait = undefined;
        resolve();
      };
      this.#wait = { end, timer: this.#options.clock.setTimer(this.#remainingMs(), end) };
    });
  }
}
