// The known differences from Kubernetes that a measured time has met.
import type { TimelineEvent } from '../record/event.ts';
import { NAMESPACE } from '../run/invariant-checker.ts';
import type { MeasuredPeriod } from '../run/played-run.ts';
import type { Chain } from './parts.ts';

/**
 * A daemon logs a wait of no length where upstream would wait and it does not, so no part of the time can show that.
 * @returns the ids of those waits, apart from the ones that the time is known not to depend on
 */
export function differencesIn(
  events: readonly TimelineEvent[],
  { fromMs, toMs }: MeasuredPeriod,
  { parts, controllers }: Pick<Chain, 'parts' | 'controllers'>,
): readonly string[] {
  const isExplained = parts.every(({ reason }) => reason !== undefined);
  const ids = events.flatMap(({ wait, atMs }) => {
    if (wait?.ms !== 0 || atMs < fromMs || atMs > toMs) {
      return [];
    }
    const isOfLab = wait.key?.split('/').includes(NAMESPACE) === true;
    const isAside = isExplained && wait.controller !== undefined && !controllers.has(wait.controller);
    return isOfLab || isAside ? [] : wait.id;
  });
  return [...new Set(ids)];
}
