import type { Limits } from '@wherry/lab';

const STATES_MAX = 3_000_000;

export function within(timeoutMs: number): Limits {
  const deadlineMs = performance.now() + timeoutMs;
  return { isOver: () => performance.now() > deadlineMs, statesMax: STATES_MAX };
}
