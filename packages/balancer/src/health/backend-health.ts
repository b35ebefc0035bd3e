/** The result of one health check or connection attempt. */
export type CheckResult =
  | { readonly kind: 'ready' }
  /** The backend responds but is not ready: it is starting, draining, or has lost its store. */
  | { readonly kind: 'unready'; readonly why: string }
  /** The connection was refused. */
  | { readonly kind: 'refused'; readonly why: string }
  /** No response in time: the backend is paused, hung or unreachable. */
  | { readonly kind: 'silent'; readonly why: string }
  /** A reset, a wrong certificate or no route. This may be transient, so the threshold applies. */
  | { readonly kind: 'failed'; readonly why: string };

/** `unknown` until the first result that is not a timeout, or the threshold of timeouts. */
export type BackendState = 'unknown' | 'down' | 'unready' | 'ready';

export interface BackendHealth {
  readonly state: BackendState;
  /** Consecutive results that differ from `state` in the same direction. */
  readonly run:
    | { readonly direction: 'better' | 'worse'; readonly count: number; readonly best: BackendState }
    | undefined;
  /** Why it is not ready; empty when it is. */
  readonly why: string;
}

export interface Thresholds {
  /** Consecutive results needed to move to a better state; at least 1. */
  readonly healthy: number;
  /** Consecutive results needed to move to a worse state; at least 1. A refusal takes effect at once. */
  readonly unhealthy: number;
}

export const unknownHealth: BackendHealth = { state: 'unknown', run: undefined, why: 'not checked yet' };

const stateOf = {
  ready: 'ready',
  unready: 'unready',
  refused: 'down',
  silent: 'down',
  failed: 'down',
} as const satisfies Record<CheckResult['kind'], BackendState>;

const rank: Readonly<Record<BackendState, number>> = { unknown: 0, down: 0, unready: 1, ready: 2 };

/**
 * The health after one more result. The first result takes effect unless it is a timeout, so that a start does not
 * wait for thresholds.
 */
export function nextHealth(health: BackendHealth, result: CheckResult, thresholds: Thresholds): BackendHealth {
  const state = stateOf[result.kind];
  const why = result.kind === 'ready' ? '' : result.why;
  const settled: BackendHealth = { state, run: undefined, why };
  if (health.state === state || result.kind === 'refused') {
    return settled;
  }
  if (health.state === 'unknown' && result.kind !== 'silent') {
    return settled;
  }
  const direction = rank[state] > rank[health.state] ? 'better' : 'worse';
  const run = health.run?.direction === direction ? health.run : { count: 0, best: state };
  // A backend that responded to one of these checks is not down.
  const best = rank[run.best] > rank[state] ? run.best : state;
  const count = run.count + 1;
  const threshold = direction === 'better' ? thresholds.healthy : thresholds.unhealthy;
  if (count < threshold) {
    return { ...health, run: { direction, count, best } };
  }
  return direction === 'better' ? settled : { ...settled, state: best };
}
