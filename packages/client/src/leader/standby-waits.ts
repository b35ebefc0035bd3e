// The log's record of what a candidate waits for until it leads.
import { type Clock, Countdowns, declareWait, type Logger, logWait, logWaitFromNow, type Wait } from '@wherry/daemon';

const RUNS_OUT = declareWait({
  id: 'lease-duration',
  kind: 'silence',
  awaits: 'peer',
  reason: "the leader's Lease was not renewed",
  setting: '--leader-elect-lease-duration',
  countdown: { beside: 'daemon', outcome: 'may take the Lease' },
  upstream: {
    source: 'staging/src/k8s.io/client-go/tools/leaderelection/leaderelection.go, isLeaseValid',
    length: '15 s (--leader-elect-lease-duration)',
  },
  standing: { kind: 'checked', experiment: 'lease-takeover' },
});

const NEXT_ATTEMPT = declareWait({
  id: 'lease-standby-period',
  kind: 'period',
  reason: 'until the next attempt to take the Lease',
  setting: '--leader-elect-retry-period',
  upstream: {
    source: 'staging/src/k8s.io/client-go/tools/leaderelection/leaderelection.go, acquire',
    length: '2 to 4.4 s (--leader-elect-retry-period)',
  },
  standing: { kind: 'checked', experiment: 'lease-sigterm' },
});

const LAST_RENEWAL = declareWait({
  id: 'lease-standby-read',
  setting: NEXT_ATTEMPT.setting,
  kind: 'silence',
  awaits: 'peer',
  reason: "until the standby read the leader's last renewal",
  upstream: {
    source: 'staging/src/k8s.io/client-go/tools/leaderelection/leaderelection.go, acquire',
    length: '2 to 4.4 s (--leader-elect-retry-period)',
  },
  standing: { kind: 'checked', experiment: 'lease-sigterm' },
});

const UNANSWERED = declareWait({
  id: 'lease-request-timeout',
  kind: 'timeout',
  reason: 'a request for the Lease had no answer',
  setting: '--leader-elect-renew-deadline',
  upstream: {
    source: 'staging/src/k8s.io/client-go/tools/leaderelection/resourcelock/interface.go, NewFromKubeconfig',
    length: '5 s (half of --leader-elect-renew-deadline)',
  },
  standing: { kind: 'checked', experiment: 'lease-store-away' },
});

/** A holder that is well renews its Lease within this many of its retry periods. */
const OVERDUE_AFTER_PERIODS = 2;

/** Another process's hold on the Lease, from when this one read its last renewal, on the monotonic clock. */
export interface Hold {
  readonly fromMs: number;
  readonly durationMs: number;
}

export class StandbyWaits {
  readonly #logger: Logger;
  readonly #clock: Clock;
  readonly #retryPeriodMs: number;
  readonly #expiry: Countdowns;
  #hold: Hold | undefined;
  /** The pause before the attempt that read that renewal. */
  #readAfterMs = 0;
  /** The latest pause, unless it followed a failure and has been logged for that. */
  #pausedMs = 0;
  #attemptMs: number;

  constructor(logger: Logger, clock: Clock, retryPeriodMs: number) {
    this.#logger = logger;
    this.#clock = clock;
    this.#retryPeriodMs = retryPeriodMs;
    this.#expiry = new Countdowns(logger, clock);
    this.#attemptMs = clock.monotonicMs();
  }

  /**
   * An attempt has not got the Lease.
   * @param hasFailed whether one of its requests failed
   * @param pauseMs until the next one
   */
  missed(hold: Hold | undefined, hasFailed: boolean, pauseMs: number): void {
    const nowMs = this.#clock.monotonicMs();
    if (hold === undefined || hold.fromMs !== this.#hold?.fromMs) {
      this.#expiry.stop();
      this.#readAfterMs = this.#pausedMs;
    } else if (nowMs - hold.fromMs > OVERDUE_AFTER_PERIODS * this.#retryPeriodMs) {
      this.#expiry.start(this.#runsOut(hold));
    }
    if (hasFailed) {
      logWait(this.#logger, { ...UNANSWERED, ms: nowMs - this.#attemptMs });
      logWaitFromNow(this.#logger, { ...NEXT_ATTEMPT, kind: 'retry', awaits: 'api', ms: pauseMs });
    }
    this.#hold = hold;
    this.#pausedMs = hasFailed ? 0 : pauseMs;
    this.#attemptMs = nowMs + pauseMs;
  }

  acquired(): void {
    const nowMs = this.#clock.monotonicMs();
    const hold = this.#hold;
    this.#expiry.stop();
    if (hold !== undefined && hold.fromMs + hold.durationMs <= nowMs) {
      logWait(this.#logger, { ...LAST_RENEWAL, ms: this.#readAfterMs, leftMs: hold.fromMs - nowMs });
      logWait(this.#logger, this.#runsOut(hold));
    }
    logWait(this.#logger, { ...NEXT_ATTEMPT, ms: this.#pausedMs, leftMs: this.#attemptMs - nowMs });
  }

  #runsOut({ fromMs, durationMs }: Hold): Wait {
    return { ...RUNS_OUT, ms: durationMs, leftMs: fromMs + durationMs - this.#clock.monotonicMs() };
  }
}
