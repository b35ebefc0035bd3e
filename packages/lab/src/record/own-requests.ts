import { isOfUser, type TimelineEvent } from './event.ts';

/** A plan is logged after all its actions, so its first request may have completed up to this much earlier. */
const PLAN_MS_MAX = 60_000;

/**
 * Drops the audit events of requests that a logged plan already describes. Responses to deletes and bindings carry no
 * revision, so a plan takes it from the first such request on that object after the revisions it read.
 */
export function withoutOwnRequests(events: readonly TimelineEvent[]): readonly TimelineEvent[] {
  const daemonRequests = events.filter((event) => event.kind === 'request' && event.acts && !isOfUser(event));
  const requests = Map.groupBy(daemonRequests, ({ acts }) => acts?.[0]);
  const completed = events.map((event) => {
    const { kind, acts, read = [], wrote = [], atMs } = event;
    if (kind !== 'plan' || acts === undefined) {
      return event;
    }
    const seen = Math.max(0, ...read.map(Number));
    const revisions = acts.flatMap((act) =>
      (requests.get(act) ?? [])
        .flatMap((request) => (Math.abs(atMs - request.atMs) < PLAN_MS_MAX ? (request.wrote ?? []) : []))
        .filter((revision) => Number(revision) > seen)
        .sort((a, b) => Number(a) - Number(b))
        .slice(0, 1),
    );
    return { ...event, wrote: [...wrote, ...revisions] };
  });
  const planned = new Set(completed.flatMap(({ kind, wrote = [] }) => (kind === 'plan' ? wrote : [])));
  return completed.filter(
    ({ kind, wrote = [] }) => kind !== 'request' || !wrote.some((revision) => planned.has(revision)),
  );
}
