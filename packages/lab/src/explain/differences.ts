// The known differences from Kubernetes that a measured time has met.
import type { TimelineEvent } from '../record/event.ts';
import { NAMESPACE } from '../run/invariant-checker.ts';
import type { MeasuredPeriod } from '../run/played-run.ts';

/**
 * A daemon logs a wait of no length where upstream would wait and it does not, so no part of the time can show that.
 * @returns the ids of those waits, apart from the ones that only the lab's own objects met
 */
export function differencesIn(events: readonly TimelineEvent[], { fromMs, toMs }: MeasuredPeriod): readonly string[] {
  const ids = events.flatMap(({ wait, atMs }) => {
    const isMet = wait?.ms === 0 && atMs >= fromMs && atMs <= toMs;
    return isMet && wait.key?.split('/').includes(NAMESPACE) !== true ? (wait.id ?? []) : [];
  });
  return [...new Set(ids)];
}
