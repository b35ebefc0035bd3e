import { type RequestLimit, requestLimit } from '@wherry/client';
import { isMitigated, type Mitigated, promptLengths, upstreamLengths } from '@wherry/daemon';
import { type Flags, REQUEST_LIMIT } from './flags.ts';
import { batchMs, PARALLEL_MAX } from './runtime/batches.ts';
import type { ControllerContext } from './runtime/context.ts';

/** The values and parts of the controllers that depend on `--failures` and `--mitigation`. */
export type ControllerRules = Pick<ControllerContext, 'lengthOf'> & LoadRules;
type LoadRules = Pick<ControllerContext, 'retriesOf' | 'podRequestsMax' | 'workloadBatchMs'>;

/** The bucket that the retries of one work queue share in client-go: ten a second, after a burst of 100. */
const RETRY_RATE = { burst: 100, refillMs: 100 };

const upstreamLoad: LoadRules = {
  retriesOf: (own) => ({ retryRate: RETRY_RATE, ...own }),
  // BurstReplicas, which is the most pods that any controller changes in one sync. A whole batch asks the request limit
  // for its tokens at once, so the requests for the controller's other objects wait behind all of it.
  podRequestsMax: 500,
  workloadBatchMs: () => 0,
};

/** Without a request limit, fewer requests at a time and collected updates protect the API server. */
const unlimitedLoad: LoadRules = {
  retriesOf: (own) => ({ ...own, retryRate: undefined, retriesMax: undefined }),
  podRequestsMax: PARALLEL_MAX,
  workloadBatchMs: batchMs,
};

export function controllerRules(host: Mitigated): ControllerRules {
  return {
    ...(isMitigated(host, 'no-request-limit') ? unlimitedLoad : upstreamLoad),
    lengthOf: isMitigated(host, 'prompt-controllers') ? promptLengths : upstreamLengths,
  };
}

export interface FailureChoices {
  readonly rules: ControllerRules;
  readonly limit: RequestLimit | undefined;
  /** Upstream's manager does not handle SIGTERM, so its Lease has to expire. */
  readonly releasesLease: boolean;
}

export function failureChoices(flags: Flags, host: Mitigated): FailureChoices {
  const isUnlimited = isMitigated(host, 'no-request-limit');
  return {
    rules: controllerRules(host),
    limit: requestLimit({ qps: flags['kube-api-qps'], burst: flags['kube-api-burst'] }, REQUEST_LIMIT, isUnlimited),
    releasesLease: isMitigated(host, 'release-lease'),
  };
}
