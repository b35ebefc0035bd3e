import { isMitigated, type Mitigated } from '@wherry/daemon';
import type { StoreClientOptions } from '@wherry/store/client';
import { errorsByOutcome, etcdErrors, type TranslateError } from './store-errors.ts';

/** Ends the calls that no request's deadline ends. It is longer than the longest of those, 60 s. */
const WAIT_MS_MAX = 65_000;
const FAIL_FAST_MS = 10_000;

/** How the server treats a store that fails. */
export interface StoreFailureParts extends Required<Pick<StoreClientOptions, 'balancing' | 'requestTimeoutMs'>> {
  readonly translate: TranslateError;
  /** Whether a call is given up with the request that it belongs to. A write that was not sent by then never is. */
  readonly endsWithRequest: boolean;
  /**
   * Whether concurrent reads share one request for the revision. If requests go to all members in turn, one silent
   * member would stall all of those reads.
   */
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
