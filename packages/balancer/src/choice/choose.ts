import type { Random } from '@wherry/daemon';
import type { BackendState } from '../health/backend-health.ts';

/** The properties of a backend that the choice depends on. */
export interface Candidate {
  readonly state: BackendState;
  /** Open connections, those being dialed included. */
  readonly connections: number;
}

/**
 * Chooses the ready backend with the fewest connections; ties are broken at random. If none is ready and
 * `unreadyFallback` is set, it chooses one that is alive. API servers without a store are not ready but still serve
 * watches and health checks, and their error tells a client more than a reset would.
 * @returns undefined when no backend is usable
 */
export function choose<T extends Candidate>(
  candidates: readonly T[],
  unreadyFallback: boolean,
  random: Pick<Random, 'integer'>,
): T | undefined {
  const ready = candidates.filter(({ state }) => state === 'ready');
  const usable =
    ready.length > 0 || !unreadyFallback
      ? ready
      : candidates.filter(({ state }) => state === 'unready' || state === 'unknown');
  let fewest = Number.POSITIVE_INFINITY;
  for (const { connections } of usable) {
    fewest = Math.min(fewest, connections);
  }
  const best = usable.filter(({ connections }) => connections === fewest);
  return best[random.integer(best.length)];
}
