// A kubelet has three clients on the same connections: one for events, one for heartbeats, and one for all the rest.
// Heartbeats are never limited, so a busy kubelet delays its pods but keeps its node.
// Upstream: cmd/kubelet/app/server.go, run.
import { type ApiClient, ClientThrottle, type RequestLimit, requestLimit } from '@wherry/client';
import type { FlagSpec, FlagValues, Host } from '@wherry/daemon';

export const upstreamLimit: RequestLimit = { qps: 50, burst: 100 };

export const apiLimitFlags = {
  'kube-api-qps': {
    kind: 'integer',
    optional: true,
    min: 0,
    help: 'requests a second of a node, apart from events and heartbeats; 0 means 5 (default 50, or no limit with the mitigation no-request-limit)',
  },
  'kube-api-burst': {
    kind: 'integer',
    default: upstreamLimit.burst,
    min: 1,
    help: 'requests that may be sent at once above --kube-api-qps',
  },
} as const satisfies FlagSpec;

export const eventLimitFlags = {
  'event-qps': {
    kind: 'integer',
    optional: true,
    min: 0,
    help: 'events a second; 0 means 5 (default 50, or no limit with the mitigation no-request-limit)',
  },
  'event-burst': {
    kind: 'integer',
    default: upstreamLimit.burst,
    min: 1,
    help: 'events that may be sent at once above --event-qps',
  },
} as const satisfies FlagSpec;

export interface KubeletClients {
  readonly client: ApiClient;
  readonly eventClient: ApiClient;
  readonly heartbeatClient: ApiClient;
}

/** @param qpsDefault undefined for no limit */
function limitOf(given: number | undefined, burst: number, qpsDefault: number | undefined): RequestLimit | undefined {
  const qps = given ?? qpsDefault;
  return qps === undefined ? undefined : requestLimit({ qps, burst }, upstreamLimit, false);
}

/** @returns undefined for no limit */
export function apiLimitOf(
  flags: FlagValues<typeof apiLimitFlags>,
  qpsDefault: number | undefined,
): RequestLimit | undefined {
  return limitOf(flags['kube-api-qps'], flags['kube-api-burst'], qpsDefault);
}

export function kubeletClients(
  unlimited: ApiClient,
  flags: FlagValues<typeof apiLimitFlags & typeof eventLimitFlags>,
  qpsDefault: number | undefined,
  host: Pick<Host, 'clock' | 'logger' | 'metrics'>,
): KubeletClients {
  const throttle = new ClientThrottle(host);
  return {
    client: throttle.limited(unlimited, apiLimitOf(flags, qpsDefault)),
    eventClient: throttle.limited(unlimited, limitOf(flags['event-qps'], flags['event-burst'], qpsDefault)),
    heartbeatClient: unlimited,
  };
}

/** The rates in force, for /configz. They are undefined where there is no limit. */
export function ratesInForce(
  flags: FlagValues<typeof apiLimitFlags & typeof eventLimitFlags>,
  qpsDefault: number | undefined,
) {
  return { 'kube-api-qps': flags['kube-api-qps'] ?? qpsDefault, 'event-qps': flags['event-qps'] ?? qpsDefault };
}
