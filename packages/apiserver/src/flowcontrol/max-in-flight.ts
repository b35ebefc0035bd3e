// Upstream: k8s.io/apiserver/pkg/server/filters/maxinflight.go.
import { groups, type UserInfo } from '../auth/user.ts';
import { isLongRunning, isMutating, type RequestInfo } from '../request/request-info.ts';

/** The result of asking the limiter to run a request. */
export interface Permit {
  readonly admitted: boolean;
  /** Response headers, also for a rejection. */
  readonly headers: Readonly<Record<string, string>>;
  /** Releases the permit; call it once when an admitted request is done. */
  leave(): void;
}

/** Limits concurrent requests. `MaxInFlight` counts and rejects; `FlowControl` queues. */
export interface RequestLimiter {
  enter(user: UserInfo, info: RequestInfo, query: URLSearchParams, signal: AbortSignal): Permit | Promise<Permit>;
}

/** Upstream's --max-requests-inflight and --max-mutating-requests-inflight. */
export interface InflightLimits {
  readonly readOnly: number;
  readonly mutating: number;
}

/** The permit of a request that is exempt from limits. */
export const unlimited: Permit = { admitted: true, headers: {}, leave: () => undefined };
const rejected: Permit = { ...unlimited, admitted: false };

/** Rejects requests beyond the limits. Used with --enable-priority-and-fairness=false. */
export class MaxInFlight implements RequestLimiter {
  readonly #readOnly: Counter;
  readonly #mutating: Counter;

  constructor({ readOnly, mutating }: InflightLimits) {
    this.#readOnly = new Counter(readOnly);
    this.#mutating = new Counter(mutating);
  }

  enter(user: UserInfo, info: RequestInfo): Permit {
    // Administrators must be able to reach an overloaded server.
    if (isLongRunning(info.verb, info.subresource) || user.groups.includes(groups.masters)) {
      return unlimited;
    }
    return (isMutating(info.verb) ? this.#mutating : this.#readOnly).enter();
  }
}

class Counter {
  readonly #max: number;
  readonly #permit: Permit;
  #inFlight = 0;

  constructor(max: number) {
    this.#max = max;
    this.#permit = {
      ...unlimited,
      leave: () => {
        this.#inFlight -= 1;
      },
    };
  }

  enter(): Permit {
    if (this.#inFlight >= this.#max) {
      return rejected;
    }
    this.#inFlight += 1;
    return this.#permit;
  }
}
