// Upstream: k8s.io/apiserver/pkg/server/filters/maxinflight.go.
import { groups, type UserInfo } from '../auth/user.ts';
import { isLongRunning, isMutating, type RequestInfo } from '../request/request-info.ts';

/** The result of asking the limiter to run a request. */
export interface Permit {
  readonly admitted: boolean;
  /** Response headers, also for a rejection. */
  readonly headers: Readonly<Record<string, string>>;
  /** The Retry-After of a rejected request. The default is 1. */
  readonly retryAfterSeconds?: number;
  /** Releases the permit; call it once when an admitted request is done. */
  leave(): void;
}

/** Limits concurrent requests. `MaxInFlight` counts and rejects; `FlowControl` queues. */
export interface RequestLimiter {
  enter(
    user: UserInfo,
    info: RequestInfo,
    query: URLSearchParams,
    signal: AbortSignal,
    timeoutMs: number,
  ): Permit | Promise<Permit>;
}

/** Upstream's --max-requests-inflight and --max-mutating-requests-inflight; 0 for no limit. */
export interface InflightLimits {
  readonly readOnly: number;
  readonly mutating: number;
}

/** The permit of a request that is exempt from limits. */
export const unlimited: Permit = { admitted: true, headers: {}, leave: () => undefined };
const rejected: Permit = { ...unlimited, admitted: false };

/** Rejects requests beyond the limits. Used with --enable-priority-and-fairness=false. */
export class MaxInFlight implements RequestLimiter {
  readonly #limits: InflightLimits;
  readonly #inFlight = { readOnly: 0, mutating: 0 };
  readonly #permits = {
    readOnly: {
      ...unlimited,
      leave: () => {
        this.#inFlight.readOnly -= 1;
      },
    },
    mutating: {
      ...unlimited,
      leave: () => {
        this.#inFlight.mutating -= 1;
      },
    },
  };

  constructor(limits: InflightLimits) {
    this.#limits = limits;
  }

  enter(user: UserInfo, info: RequestInfo): Permit {
    // Administrators must be able to reach an overloaded server.
    if (isLongRunning(info.verb, info.subresource) || user.groups.includes(groups.masters)) {
      return unlimited;
    }
    const kind = isMutating(info.verb) ? 'mutating' : 'readOnly';
    if (this.#limits[kind] > 0 && this.#inFlight[kind] >= this.#limits[kind]) {
      return rejected;
    }
    this.#inFlight[kind]++;
    return this.#permits[kind];
  }
}
