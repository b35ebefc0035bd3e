// The recommendations and scale events that an autoscaler keeps between reconciles. Immutable: each plan returns a new
// one.

interface Recommendation {
  readonly replicas: number;
  readonly atMs: number;
}
interface ScaleEvent {
  /** Replicas added or removed. */
  readonly change: number;
  readonly atMs: number;
}

export interface History {
  readonly recommendations: readonly Recommendation[];
  readonly ups: readonly ScaleEvent[];
  readonly downs: readonly ScaleEvent[];
}

/**
 * Starts with the current replicas as a recommendation, so that a controller restart causes no immediate scale-down.
 */
export function newHistory(currentReplicas: number, nowMs: number): History {
  return { recommendations: [{ replicas: currentReplicas, atMs: nowMs }], ups: [], downs: [] };
}

export function recommend(history: History, replicas: number, windowMs: number, nowMs: number): History {
  const kept = history.recommendations.filter(({ atMs }) => atMs >= nowMs - windowMs);
  return { ...history, recommendations: [...kept, { replicas, atMs: nowMs }] };
}

/**
 * Records a scale event.
 * @param periodMs the longest policy period; older events are dropped
 */
export function scaled(history: History, from: number, to: number, periodMs: number, nowMs: number): History {
  const add = (events: readonly ScaleEvent[]) => [
    ...events.filter(({ atMs }) => atMs >= nowMs - periodMs),
    { change: Math.abs(to - from), atMs: nowMs },
  ];
  return to > from ? { ...history, ups: add(history.ups) } : { ...history, downs: add(history.downs) };
}

export function changeWithin(events: readonly ScaleEvent[], periodMs: number, nowMs: number): number {
  return events.filter(({ atMs }) => atMs > nowMs - periodMs).reduce((sum, { change }) => sum + change, 0);
}
