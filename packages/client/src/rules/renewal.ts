// How long a leader goes on when it cannot renew its Lease.
//
// Upstream: renew in k8s.io/client-go/tools/leaderelection/leaderelection.go.
import { type Clock, Countdowns, declareWait, type Logger, logWait, pause, type Timer } from '@wherry/daemon';
import { withTimeout } from '../transport/timeout.ts';

/** A Lease that this process has acquired. */
export interface HeldLease {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly retryPeriodMs: number;
  readonly renewDeadlineMs: number;
  /** One attempt, which ends when `signal` aborts. */
  renew(signal: AbortSignal): Promise<boolean>;
  /** Who held the Lease when it was last read, if that is not this process. */
  otherHolder(): string | undefined;
}

const NEXT_RENEWAL = declareWait({
  id: 'lease-renewal-period',
  kind: 'silence',
  awaits: 'api',
  reason: 'until the next renewal of the Lease',
  setting: '--leader-elect-retry-period',
  upstream: {
    source: 'staging/src/k8s.io/client-go/tools/leaderelection/leaderelection.go, renew',
    length: '2 s (--leader-elect-retry-period)',
  },
  standing: { kind: 'checked', experiment: 'lease-server-away' },
});

const RENEW_DEADLINE = declareWait({
  id: 'lease-renew-deadline',
  kind: 'delay',
  reason: 'the leader tried in vain to renew its Lease',
  setting: '--leader-elect-renew-deadline',
  countdown: { beside: 'daemon', outcome: 'gives up the Lease' },
  upstream: {
    source: 'staging/src/k8s.io/client-go/tools/leaderelection/leaderelection.go, renew',
    length: '10 s (--leader-elect-renew-deadline)',
  },
  standing: { kind: 'checked', experiment: 'lease-store-away' },
});

/** @returns what became of the Lease; undefined when `closed` aborted first */
export type RenewUntilLost = (lease: HeldLease, closed: AbortSignal) => Promise<string | undefined>;

/**
 * client-go's way. Each renewal has the whole deadline, counted from its first attempt, and nothing else ends the
 * leadership. So a leader that was paused works on for that long, even when it reads that another one leads.
 */
export const renewUntilDeadline: RenewUntilLost = async (lease, closed) => {
  const { clock, retryPeriodMs, renewDeadlineMs } = lease;
  const renew = async (signal: AbortSignal): Promise<boolean> => {
    for (;;) {
      const nextMs = clock.monotonicMs() + retryPeriodMs;
      if (await lease.renew(signal)) {
        return true;
      }
      const waitMs = Math.max(0, nextMs - clock.monotonicMs());
      if (!(await pause(clock, waitMs, signal))) {
        return false;
      }
    }
  };
  while (await pause(clock, retryPeriodMs, closed)) {
    const deadline = watchDeadline(lease);
    const isRenewed = await withTimeout(clock, renewDeadlineMs, renew, closed);
    deadline.cancel();
    if (!isRenewed && !closed.aborted) {
      return `was not renewed for ${retryPeriodMs + renewDeadlineMs} ms`;
    }
  }
  return undefined;
};

/** The mitigation `step-down-at-once`: the deadline counts from the last renewal, and another holder ends it early. */
export const renewUntilInDoubt: RenewUntilLost = async (lease, closed) => {
  const { clock, retryPeriodMs, renewDeadlineMs } = lease;
  let renewedMs = clock.monotonicMs();
  let deadline: Timer | undefined;
  const leftMs = () => Math.max(0, renewedMs + retryPeriodMs + renewDeadlineMs - clock.monotonicMs());
  try {
    while (await pause(clock, Math.min(retryPeriodMs, leftMs()), closed)) {
      if (leftMs() === 0) {
        return `was not renewed for ${retryPeriodMs + renewDeadlineMs} ms`;
      }
      deadline ??= watchDeadline(lease);
      const isRenewed = await withTimeout(clock, leftMs(), lease.renew, closed);
      if (isRenewed) {
        renewedMs = clock.monotonicMs();
        deadline.cancel();
        deadline = undefined;
      }
      const holder = lease.otherHolder();
      if (!closed.aborted && holder !== undefined) {
        return `is held by ${holder}`;
      }
    }
    return undefined;
  } finally {
    deadline?.cancel();
  }
};

/** Logs the deadline of the renewal that begins now, once a quarter of it has passed. */
function watchDeadline({ clock, logger, retryPeriodMs, renewDeadlineMs }: HeldLease): Timer {
  const startedMs = clock.monotonicMs();
  const countdown = new Countdowns(logger, clock);
  const timer = clock.setTimer(renewDeadlineMs / 4, () => {
    const agoMs = clock.monotonicMs() - startedMs;
    logWait(logger, { ...NEXT_RENEWAL, ms: retryPeriodMs, leftMs: -agoMs });
    countdown.start({ ...RENEW_DEADLINE, ms: renewDeadlineMs, leftMs: renewDeadlineMs - agoMs });
  });
  return {
    cancel() {
      timer.cancel();
      countdown.stop();
    },
  };
}
