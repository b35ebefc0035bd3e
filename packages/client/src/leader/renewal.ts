// How long a leader goes on when it cannot renew its Lease.
//
// Upstream: renew in k8s.io/client-go/tools/leaderelection/leaderelection.go.
import { type Clock, Countdowns, type Logger, logWait, pause } from '@wherry/daemon';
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

const RENEW_DEADLINE = {
  reason: 'the leader tried in vain to renew its Lease',
  setting: '--leader-elect-renew-deadline',
  countdown: { beside: 'daemon', outcome: 'gives up the Lease' },
} as const;

/** @returns what became of the Lease; undefined when `closed` aborted first */
export type RenewUntilLost = (lease: HeldLease, closed: AbortSignal) => Promise<string | undefined>;

/**
 * client-go's way. Each renewal has the whole deadline, counted from its first attempt, and nothing else ends the
 * leadership. So a leader that was paused works on for that long, even when it reads that another one leads.
 */
export const renewUntilDeadline: RenewUntilLost = async (lease, closed) => {
  const { clock, logger, retryPeriodMs, renewDeadlineMs } = lease;
  const deadline = new Countdowns(logger, clock);
  const renew = async (signal: AbortSignal): Promise<boolean> => {
    const startedMs = clock.monotonicMs();
    for (let isFirst = true; ; isFirst = false) {
      const nextMs = clock.monotonicMs() + retryPeriodMs;
      if (await lease.renew(signal)) {
        deadline.stop();
        return true;
      }
      if (isFirst && !closed.aborted) logFailedRenewal(lease, deadline, clock.monotonicMs() - startedMs);
      const waitMs = Math.max(0, nextMs - clock.monotonicMs());
      if (!(await pause(clock, waitMs, signal))) return false;
    }
  };
  while (await pause(clock, retryPeriodMs, closed)) {
    const isRenewed = await withTimeout(clock, renewDeadlineMs, renew, closed);
    if (!isRenewed && !closed.aborted) return `was not renewed for ${retryPeriodMs + renewDeadlineMs} ms`;
  }
  return undefined;
};

/** @param agoMs when the renewal began */
function logFailedRenewal(lease: HeldLease, deadline: Countdowns, agoMs: number): void {
  const { logger, retryPeriodMs, renewDeadlineMs } = lease;
  const reason = 'until the next renewal of the Lease';
  logWait(logger, {
    kind: 'silence',
    reason,
    setting: '--leader-elect-retry-period',
    ms: retryPeriodMs,
    leftMs: -agoMs,
  });
  deadline.start({ ...RENEW_DEADLINE, kind: 'delay', ms: renewDeadlineMs, leftMs: renewDeadlineMs - agoMs });
}

/** The mitigation `step-down-at-once`: the deadline counts from the last renewal, and another holder ends it early. */
export const renewUntilInDoubt: RenewUntilLost = async (lease, closed) => {
  const { clock, logger, retryPeriodMs, renewDeadlineMs } = lease;
  const deadline = new Countdowns(logger, clock);
  let renewedMs = clock.monotonicMs();
  const leftMs = () => Math.max(0, renewedMs + retryPeriodMs + renewDeadlineMs - clock.monotonicMs());
  while (await pause(clock, Math.min(retryPeriodMs, leftMs()), closed)) {
    if (leftMs() === 0) return `was not renewed for ${retryPeriodMs + renewDeadlineMs} ms`;
    const isRenewed = await withTimeout(clock, leftMs(), lease.renew, closed);
    if (isRenewed) {
      renewedMs = clock.monotonicMs();
      deadline.stop();
    } else if (!closed.aborted) {
      deadline.start({ ...RENEW_DEADLINE, kind: 'silence', ms: retryPeriodMs + renewDeadlineMs, leftMs: leftMs() });
    }
    const holder = lease.otherHolder();
    if (!closed.aborted && holder !== undefined) return `is held by ${holder}`;
  }
  return undefined;
};
