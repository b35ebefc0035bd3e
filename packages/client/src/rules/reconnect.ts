// What a reflector does when its list fails or its watch ends: how long it waits, and whether it lists again.
//
// Upstream: k8s.io/client-go/tools/cache/reflector.go.
import { isExpired, isTooManyRequests, StatusError } from '@wherry/api';
import { declareWait, jitter, type Random } from '@wherry/daemon';
import { exponentialBackoffMs, hasCode } from '@wherry/formats';
import { isTimeout } from '../transport/transport.ts';

/** How one attempt to list or to watch ended. */
export interface Ending {
  /** `open` is the time until the server has accepted a watch, and `stream` the time after that. */
  readonly during: 'list' | 'open' | 'stream';
  /** Undefined if the server ended the watch in order. */
  readonly error?: unknown;
  /** Whether the attempt began with a list that succeeded. */
  readonly hasListed: boolean;
  readonly hadEvents: boolean;
  /** The start and the end are times of the monotonic clock. */
  readonly startedMs: number;
  readonly endedMs: number;
}

export interface NextAttempt {
  readonly lists: boolean;
  readonly waitMs: number;
}

/** Each reflector has its own, since it remembers the back-off. */
export interface Reconnect {
  /** The page size of the first list, and of a later one. Undefined asks for everything at once. */
  readonly pageLimits: { readonly first: number; readonly later: number | undefined };
  after(ending: Ending): NextAttempt;
  /** The next back-off is the shortest. */
  reset(): void;
}

/** A watch that ends sooner than this has probably not worked. */
const SHORT_WATCH_MS = 1_000;

export const REFLECTOR_BACKOFF = declareWait({
  id: 'reflector-back-off',
  kind: 'retry',
  awaits: 'api',
  reason: 'a watch backed off before it tried again',
  ms: 800,
  upstream: {
    source: 'staging/src/k8s.io/client-go/tools/cache/reflector.go, NewReflectorWithOptions',
    length: '0.8 to 1.6 s, doubling up to 30 to 60 s, and from the beginning every 2 min',
  },
  standing: { kind: 'checked', experiment: 'informer-back-off' },
});
const BACKOFF_MS_MAX = 30_000;
/** The back-off starts from the beginning this long after it last did, also in the middle of an outage. */
const BACKOFF_RESET_MS = 120_000;

/** client-go's rules. The jitter doubles a wait at most, so it grows to between 30 and 60 s. */
export class BackedOffReconnect implements Reconnect {
  readonly pageLimits = { first: 500, later: undefined };
  readonly #random: Random;
  #backoffs = 0;
  /** When the back-off last started from the beginning; at first, when the reflector did. */
  #resetMs: number | undefined;

  constructor(random: Random) {
    this.#random = random;
  }

  reset(): void {
    this.#backoffs = 0;
  }

  after(ending: Ending): NextAttempt {
    const { during, error, endedMs } = ending;
    this.#resetMs ??= ending.startedMs;
    if (during === 'list') {
      return { lists: true, waitMs: this.#backOff(endedMs) };
    }
    if (isTooManyRequests(error) || hasCode(error, 'ECONNREFUSED')) {
      return { lists: false, waitMs: this.#backOff(endedMs) };
    }
    // Every other error leads to a list: 410, but also 403, 500, and a server that stopped answering pings.
    const hasFailed = during === 'open' || error instanceof StatusError || isTimeout(error);
    const isVeryShort = !ending.hadEvents && endedMs - ending.startedMs < SHORT_WATCH_MS;
    if (hasFailed || isVeryShort) {
      return { lists: true, waitMs: this.#backOff(endedMs) };
    }
    return { lists: false, waitMs: 0 };
  }

  /**
   * Advances the back-off by one step.
   * @returns how long to wait, in milliseconds
   */
  #backOff(nowMs: number): number {
    if (nowMs - (this.#resetMs ?? nowMs) > BACKOFF_RESET_MS) {
      this.#backoffs = 0;
      this.#resetMs = nowMs;
    }
    const baseMs = exponentialBackoffMs(REFLECTOR_BACKOFF.ms, BACKOFF_MS_MAX, this.#backoffs);
    this.#backoffs++;
    return jitter(this.#random, baseMs, 1);
  }
}

const QUICK_BACKOFF_MS_MIN = 50;
const QUICK_BACKOFF_MS_MAX = 5_000;

/** The mitigation `quick-reconnect`: a server that is back is used at once, and only a 410 leads to another list. */
export class QuickReconnect implements Reconnect {
  readonly pageLimits = { first: 10_000, later: 10_000 };
  readonly #random: Random;
  #backoffs = 0;

  constructor(random: Random) {
    this.#random = random;
  }

  reset(): void {
    this.#backoffs = 0;
  }

  after({ during, error, hasListed, startedMs, endedMs }: Ending): NextAttempt {
    const hasLasted = endedMs - startedMs > SHORT_WATCH_MS;
    if (hasLasted || hasListed) {
      this.#backoffs = 0;
    }
    // Only a watch that lasted is renewed without a delay; otherwise this could become a busy loop.
    if (hasLasted && error === undefined) {
      return { lists: false, waitMs: 0 };
    }
    const baseMs = exponentialBackoffMs(QUICK_BACKOFF_MS_MIN, QUICK_BACKOFF_MS_MAX, this.#backoffs);
    this.#backoffs++;
    return { lists: during === 'list' || isExpired(error), waitMs: jitter(this.#random, baseMs, 0.5) };
  }
}
