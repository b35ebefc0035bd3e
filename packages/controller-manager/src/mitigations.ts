import { type RequestLimit, requestLimit } from '@wherry/client';
import { isMitigated, type Mitigated } from '@wherry/daemon';
import { type Flags, REQUEST_LIMIT } from './flags.ts';
import type { ControllerContext } from './runtime/context.ts';

/** The bucket that the retries of one work queue share in client-go: ten a second, after a burst of 100. */
const RETRY_RATE = { burst: 100, refillMs: 100 };

/** What depends on `--failures` and `--mitigation`. */
export interface FailureChoices extends Pick<ControllerContext, 'retryRate' | 'limitsRetries' | 'discountsOutages'> {
  readonly limit: RequestLimit | undefined;
  /** Upstream's manager does not handle SIGTERM, so its Lease has to expire. */
  readonly releasesLease: boolean;
}

export function failureChoices(flags: Flags, host: Mitigated): FailureChoices {
  const isUnlimited = isMitigated(host, 'no-request-limit');
  return {
    limit: requestLimit({ qps: flags['kube-api-qps'], burst: flags['kube-api-burst'] }, REQUEST_LIMIT, isUnlimited),
    retryRate: isUnlimited ? undefined : RETRY_RATE,
    limitsRetries: !isUnlimited,
    releasesLease: isMitigated(host, 'release-lease'),
    discountsOutages: isMitigated(host, 'discount-outage'),
  };
}
