import { groups, type UserInfo } from '../auth/user.ts';
import type { RequestInfo } from '../request/request-info.ts';
import { isLongRunning, isMutating } from '../request/request-info.ts';

/** What limits made of a request. */
export interface Passage {
  readonly admitted: boolean;
  /** To be sent with the answer, also with a refusal. */
  readonly headers: Readonly<Record<string, string>>;
  /** To be called once when an admitted request is done. */
  leave(): void;
}

/**
 * Keeps a server from taking on more than it can do. Two ways: `MaxInFlight` counts and refuses, `FlowControl` makes
 * requests wait their turn.
 */
export interface RequestLimits {
  enter(user: UserInfo, info: RequestInfo, query: URLSearchParams, signal: AbortSignal): Passage | Promise<Passage>;
}

/** Upstream's --max-requests-inflight and --max-mutating-requests-inflight. */
export interface InflightLimits {
  readonly readOnly: number;
  readonly mutating: number;
}

/** Passes without being counted. */
export const unlimited: Passage = { admitted: true, headers: {}, leave: () => undefined };
const refused: Passage = { ...unlimited, admitted: false };

/** Counts requests in flight and says no beyond the limits: --enable-priority-and-fairness=false. */
export class MaxInFlight implements RequestLimits {
  readonly #readOnly: Counter;
  readonly #mutating: Counter;

  constructor({ readOnly, mutating }: InflightLimits) {
    this.#readOnly = new Counter(readOnly);
    this.#mutating = new Counter(mutating);
  }

  enter(user: UserInfo, info: RequestInfo): Passage {
    // Administrators must get through to a server that others keep busy.
    if (isLongRunning(info.verb, info.subresource) || user.groups.includes(groups.masters)) {
      return unlimited;
    }
    return (isMutating(info.verb) ? this.#mutating : this.#readOnly).enter();
  }
}

class Counter {
  readonly #max: number;
  readonly #passage: Passage;
  #now = 0;

  constructor(max: number) {
    this.#max = max;
    this.#passage = {
      ...unlimited,
      leave: () => {
        this.#now -= 1;
      },
    };
  }

  enter(): Passage {
    if (this.#now >= this.#max) {
      return refused;
    }
    this.#now += 1;
    return this.#passage;
  }
}
