// Upstream: RateLimitedTimedQueue in pkg/controller/nodelifecycle/scheduler/rate_limited_queue.go.

/** Upstream's NodeEvictionPeriod: how often it tries to take a node from each zone's queue. */
const EVICTION_PERIOD_MS = 100;
/** The rate that client-go's limiter that never accepts reports. */
const STOPPED_RATE = 1;
/** Allows for rounding in the sum of a token's parts. */
const WHOLE_TOKEN = 1 - 1e-9;

/** Limits a zone's NoExecute taints: it holds one token and fills at the zone's rate. */
export interface Limiter {
  readonly ratePerSecond: number;
  /** A stopped limiter gives no token, even if it holds one. */
  readonly isStopped: boolean;
  /** A change of the rate has left it empty, and it has given no token since. */
  readonly isSwapped: boolean;
  readonly tokens: number;
  readonly atMs: number;
}

export function newLimiter(ratePerSecond: number, nowMs: number): Limiter {
  return { ratePerSecond, isStopped: false, isSwapped: false, tokens: 1, atMs: nowMs };
}

/**
 * Upstream's SwapLimiter. The new limiter starts empty unless the old one had a whole token, so the first taint after a
 * stop waits too. A stopped limiter seems to have the rate 1, and is therefore never replaced by one of that rate.
 */
export function swapLimiter(limiter: Limiter, ratePerSecond: number, nowMs: number): Limiter {
  if (ratePerSecond === (limiter.isStopped ? STOPPED_RATE : limiter.ratePerSecond)) {
    return limiter;
  }
  const tokens = hasToken(limiter, nowMs) ? 1 : 0;
  return { ratePerSecond, isStopped: ratePerSecond <= 0, isSwapped: tokens === 0, tokens, atMs: nowMs };
}

/** @returns the limiter without its token; undefined if it has none to give */
export function takeToken(limiter: Limiter, nowMs: number): Limiter | undefined {
  return hasToken(limiter, nowMs) ? { ...limiter, isSwapped: false, tokens: 0, atMs: nowMs } : undefined;
}

/** The time until the first try that finds a token; undefined if none will. */
export function untilTokenMs(limiter: Limiter, nowMs: number): number | undefined {
  if (limiter.isStopped || limiter.ratePerSecond <= 0) {
    return undefined;
  }
  const fillingMs = ((WHOLE_TOKEN - tokensAt(limiter, nowMs)) / limiter.ratePerSecond) * 1000;
  return Math.max(1, Math.ceil(fillingMs / EVICTION_PERIOD_MS)) * EVICTION_PERIOD_MS;
}

function hasToken(limiter: Limiter, nowMs: number): boolean {
  return !limiter.isStopped && tokensAt(limiter, nowMs) >= WHOLE_TOKEN;
}

function tokensAt({ tokens, atMs, ratePerSecond }: Limiter, nowMs: number): number {
  return Math.min(1, tokens + ((nowMs - atMs) / 1000) * ratePerSecond);
}
