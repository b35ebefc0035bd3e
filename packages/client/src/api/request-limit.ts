import type { FlagSpec } from '@wherry/daemon';
import type { RequestLimit } from './client-throttle.ts';

/** What client-go takes for a rate of 0. */
const CLIENT_GO_DEFAULTS: RequestLimit = { qps: 5, burst: 10 };

/** The flags have no default of their own, because the mitigation `no-request-limit` changes it. */
export const requestLimitFlags = (upstream: RequestLimit) =>
  ({
    'kube-api-qps': {
      kind: 'string',
      optional: true,
      help: `requests a second to the API server; negative for no limit (default ${upstream.qps}, or no limit with the mitigation no-request-limit)`,
    },
    'kube-api-burst': {
      kind: 'integer',
      optional: true,
      min: 0,
      help: `requests that may be sent at once above --kube-api-qps (default ${upstream.burst})`,
    },
  }) as const satisfies FlagSpec;

/**
 * The limit that flags or a configuration file ask for.
 * @param upstream the daemon's defaults in Kubernetes
 * @param isUnlimitedByDefault whether `no-request-limit` is on
 * @returns undefined for no limit
 * @throws Error for a rate that is no number, or a limit without a burst
 */
export function requestLimit(
  given: { readonly qps: string | number | undefined; readonly burst: number | undefined },
  upstream: RequestLimit,
  isUnlimitedByDefault: boolean,
): RequestLimit | undefined {
  if (given.qps === undefined && isUnlimitedByDefault) {
    return undefined;
  }
  const qps = Number(given.qps ?? upstream.qps);
  if (given.qps === '' || !Number.isFinite(qps)) {
    throw new Error(`--kube-api-qps is "${given.qps}", must be a number`);
  }
  if (qps < 0) {
    return undefined;
  }
  const burst = given.burst ?? upstream.burst;
  if (qps === 0) {
    return { qps: CLIENT_GO_DEFAULTS.qps, burst: burst > 0 ? burst : CLIENT_GO_DEFAULTS.burst };
  }
  if (burst <= 0) {
    throw new Error(`The burst of requests is ${burst}, must be greater than 0 with a limit of ${qps}`);
  }
  return { qps, burst };
}
