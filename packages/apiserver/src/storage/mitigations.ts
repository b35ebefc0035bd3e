import { isMitigated, type Mitigated } from '@wherry/daemon';
import type { StoreClientOptions } from '@wherry/store/client';
import { errorsByOutcome, etcdErrors, type TranslateError } from './store-errors.ts';

/** Upstream's --request-timeout. It ends the calls that belong to no client's request. */
const WAIT_MS_MAX = 60_000;
const FAIL_FAST_MS = 10_000;

/** How the server treats a store that fails. */
export interface StoreFailureParts extends Required<Pick<StoreClientOptions, 'balancing' | 'requestTimeoutMs'>> {
  readonly translate: TranslateError;
  /** Whether a write is given up with the request that it belongs to. One that was not sent by then never is. */
  readonly endsWithRequest: boolean;
  /** Whether concurrent reads share one request for the revision. Among members in turn, a silent one would stall them all. */
  readonly sharesRevisionReads: boolean;
}

export function storeFailureParts(host: Mitigated): StoreFailureParts {
  const leaderOnly = isMitigated(host, 'leader-only');
  const failFast = isMitigated(host, 'fail-fast');
  return {
    balancing: leaderOnly ? 'leaderOnly' : 'roundRobin',
    sharesRevisionReads: leaderOnly,
    requestTimeoutMs: failFast ? FAIL_FAST_MS : WAIT_MS_MAX,
    endsWithRequest: !failFast,
    translate: failFast ? errorsByOutcome : etcdErrors,
  };
}
