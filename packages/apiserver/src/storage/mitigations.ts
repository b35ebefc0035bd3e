import { isMitigated, type Mitigated } from '@wherry/daemon';
import type { StoreClientOptions } from '@wherry/store/client';
import { errorsByOutcome, etcdErrors, type TranslateError } from './store-errors.ts';

/** Ends the calls that no request's deadline ends. It is longer than the longest of those, 60 s. */
const WAIT_MS_MAX = 65_000;
const FAIL_FAST_MS = 10_000;

/** How the server treats a store that fails. */
export interface StoreFailureParts extends Required<Pick<StoreClientOptions, 'balancing' | 'requestTimeoutMs'>> {
  readonly translate: TranslateError;
}

export function storeFailureParts(host: Mitigated): StoreFailureParts {
  const failFast = isMitigated(host, 'fail-fast');
  return {
    balancing: isMitigated(host, 'leader-only') ? 'leaderOnly' : 'roundRobin',
    requestTimeoutMs: failFast ? FAIL_FAST_MS : WAIT_MS_MAX,
    translate: failFast ? errorsByOutcome : etcdErrors,
  };
}
