import {
  type Clock,
  isMitigated,
  type Mitigated,
  promptLengths,
  upstreamLengths,
  type WaitLengths,
} from '@wherry/daemon';
import { ROLE_DELAY } from '../auth/role-delay.ts';
import { keepServing, RetryThenReinitialize } from '../cache/recovery.ts';
import { RingRetention, retentionByAge } from '../cache/retention.ts';
import { CloseSlowWatchers, keepSlowWatchers } from '../cache/slow-watchers.ts';
import type { CacheRules } from '../cache/watch-cache.ts';
import { PROGRESS_PERIOD } from '../cache/watch-progress.ts';
import { type EstimateWrite, freeWatchers, seatsForWatchers } from '../flowcontrol/fairness/write-seats.ts';
import type { OwnWriteAdmission } from '../registry/context.ts';
import { admitOwnWrites, skipAdmission } from '../registry/own-writes.ts';
import { type CacheReadiness, whenWhole, whileWatching } from '../startup/informer-sync.ts';
import { exitOnFailure, type Startup, waitForStore } from '../startup/startup.ts';
import { type Gate, noGate, StartupGate } from '../startup/startup-gate.ts';
import { gracefulShutdown, quickShutdown, type Shutdown } from '../transport/shutdown.ts';

/** The history that `history-at-start` loads, so that the clients of a failed server can resume their watches. */
const PAST_REVISIONS = 5_000;

/** The parts in which the server can fail as upstream's does, or be gentler. */
export interface FailureParts {
  readonly cache: CacheRules;
  readonly cacheReadiness: CacheReadiness;
  readonly estimateWrite: EstimateWrite;
  readonly ownWrites: OwnWriteAdmission;
  readonly startup: Startup;
  readonly gate: Gate;
  /** The time from listening until the server authorizes by roles. */
  readonly roleDelayMs: number;
  readonly lengthOf: WaitLengths;
}

/**
 * Picks upstream's part for each mitigation that is off; see docs/learn/lab/mitigations.md.
 * @param startupWaitMsMax --max-startup-wait
 */
export function failurePartsOf(
  host: Mitigated & { readonly clock: Clock },
  startupWaitMsMax: number = Number.POSITIVE_INFINITY,
): FailureParts {
  const outlastsQuorum = isMitigated(host, 'cache-without-quorum');
  const isPatient = isMitigated(host, 'patient-watchers');
  const hasHistory = isMitigated(host, 'history-at-start');
  const hasGate = isMitigated(host, 'startup-gate');
  const lengthOf = isMitigated(host, 'prompt-controllers') ? promptLengths : upstreamLengths;
  return {
    cache: {
      pastRevisions: hasHistory ? PAST_REVISIONS : 0,
      progressPeriodMs: lengthOf(PROGRESS_PERIOD),
      recovery: outlastsQuorum ? keepServing : new RetryThenReinitialize(),
      slowWatchers: isPatient ? keepSlowWatchers : new CloseSlowWatchers(host.clock),
      newRetention: isPatient ? () => retentionByAge : () => new RingRetention(),
    },
    cacheReadiness: outlastsQuorum ? whileWatching : whenWhole,
    estimateWrite: isMitigated(host, 'free-watchers') ? freeWatchers : seatsForWatchers,
    ownWrites: isMitigated(host, 'own-writes-skip-admission') ? skipAdmission : admitOwnWrites,
    startup: isMitigated(host, 'wait-for-store') ? waitForStore : exitOnFailure(startupWaitMsMax),
    gate: hasGate ? new StartupGate(host.clock) : noGate,
    // A client whose watch gets 403 lists again, so the history would be of no use to it.
    roleDelayMs: hasGate || hasHistory ? 0 : Math.min(ROLE_DELAY.ms, startupWaitMsMax),
    lengthOf,
  };
}

/** @param watchGraceMs --shutdown-watch-termination-grace-period, if it is given */
export function shutdownOf(host: Mitigated, watchGraceMs: number | undefined): Shutdown {
  if (watchGraceMs === undefined && isMitigated(host, 'quick-shutdown')) {
    return quickShutdown;
  }
  return gracefulShutdown(watchGraceMs ?? 0);
}
