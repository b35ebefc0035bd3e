import { type Clock, isMitigated, type Mitigated } from '@wherry/daemon';
import { keepServing, RetryThenReinitialize } from '../cache/recovery.ts';
import type { CacheRules, WatchCache } from '../cache/watch-cache.ts';
import { exitOnFailure, type Startup, waitForStore } from './startup.ts';
import { type Gate, noGate, StartupGate } from './startup-gate.ts';

/** The history that `history-at-start` loads, so that the clients of a failed server can resume their watches. */
export const PAST_REVISIONS = 5_000;

/** The parts in which the server can fail as upstream's does, or be gentler. */
export interface FailureParts {
  readonly cache: CacheRules;
  /** For the check `informer-sync` of /readyz. */
  isSynced(watchCache: WatchCache): boolean;
  readonly startup: Startup;
  readonly gate: Gate;
}

/** Picks upstream's part for each mitigation that is off; see docs/learn/lab/mitigations.md. */
export function failurePartsOf(host: Mitigated & { readonly clock: Clock }): FailureParts {
  const outlastsQuorum = isMitigated(host, 'cache-without-quorum');
  return {
    cache: {
      pastRevisions: isMitigated(host, 'history-at-start') ? PAST_REVISIONS : 0,
      recovery: outlastsQuorum ? keepServing : new RetryThenReinitialize(),
    },
    isSynced: outlastsQuorum ? ({ live }) => live : ({ hasLoaded }) => hasLoaded,
    startup: isMitigated(host, 'wait-for-store') ? waitForStore : exitOnFailure,
    gate: isMitigated(host, 'startup-gate') ? new StartupGate(host.clock) : noGate,
  };
}
