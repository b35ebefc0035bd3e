import type { TimelineEvent } from './event.ts';

/** A plan is logged when all of it is done; so much earlier its first request may have been answered. */
const PLAN_MS_MAX = 60_000;

/**
 * A daemon's decision says more than the requests that carry it out, so it takes their place. Answers to deletions and
 * bindings name no revision: a plan gets it from the first such request on that object after the revisions it had read.
 */
export function withoutOwnRequests(events: readonly TimelineEvent[]): readonly TimelineEvent[] {
  const ofDaemons = events.filter(({ kind, text, acts }) => kind === 'request' && acts && text.startsWith('system:'));
  const requests = Map.groupBy(ofDaemons, ({ acts }) => acts?.[0]);
  const completed = events.map((event) => {
    const { kind, acts, read = [], wrote = [], atMs } = event;
    if (kind !== 'plan' || acts === undefined) return event;
    const seen = Math.max(0, ...read.map(Number));
    const made = acts.flatMap((act) =>
      (requests.get(act) ?? [])
        .flatMap((request) => (Math.abs(atMs - request.atMs) < PLAN_MS_MAX ? (request.wrote ?? []) : []))
        .filter((revision) => Number(revision) > seen)
        .sort((a, b) => Number(a) - Number(b))
        .slice(0, 1),
    );
    return { ...event, wrote: [...wrote, ...made] };
  });
  const planned = new Set(completed.flatMap(({ kind, wrote = [] }) => (kind === 'plan' ? wrote : [])));
  return completed.filter(
    ({ kind, wrote = [] }) => kind !== 'request' || !wrote.some((revision) => planned.has(revision)),
  );
}
