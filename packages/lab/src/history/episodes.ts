// Groups what happened to an object, and to the objects that it owns, by first cause.

import { actorOf, isOfUser, type TimelineEvent } from '../record/event.ts';
import { actionsOf, meaningOf } from '../record/meanings.ts';

/** A change, by a client or by a daemon on its own, and what followed from it. */
export interface Episode {
  readonly first: TimelineEvent;
  /** Causes come before their effects. */
  readonly followed: readonly TimelineEvent[];
}

type OpenEpisode = Episode & { readonly followed: TimelineEvent[] };

/** A controller that meets its own write later than this has acted on a timer. */
const REACTION_MS_MAX = 1_000;

/** Whether a daemon only reports a state: a write of a status, or a kubelet's removal of a pod that has ended. */
export function isStatusChange(event: TimelineEvent): boolean {
  if (event.request === undefined) {
    return actionsOf(event).every(({ verb }) => verb === 'update-status');
  }
  const { user, verb, path } = event.request;
  const removesPod = user.startsWith('system:node:') && verb === 'delete' && path.startsWith('pods/');
  return !isOfUser(event) && (path.endsWith('/status') || removesPod);
}

const objectsOf = ({ objects = [] }: TimelineEvent): readonly string[] =>
  objects.map((key) => key.split('/', 3).join('/'));

/**
 * @param events as returned by `withCauses`
 * @param changes those of the events that wrote the object
 * @returns oldest first
 */
export function episodesOf(
  events: readonly TimelineEvent[],
  key: string,
  changes: readonly TimelineEvent[],
): readonly Episode[] {
  const causes = directCauses(events);
  const episodes: OpenEpisode[] = [];
  const episodeOf = new Map<TimelineEvent, OpenEpisode | undefined>();
  /** The causes of an event that have not been visited, the earliest first, and the episode before them. */
  const newCauses = (event: TimelineEvent): { chain: readonly TimelineEvent[]; before: OpenEpisode | undefined } => {
    const chain = new Set<TimelineEvent>();
    let next: TimelineEvent | undefined = event;
    while (next !== undefined && !episodeOf.has(next) && !chain.has(next)) {
      chain.add(next);
      next = causes.get(next);
    }
    return { chain: [...chain].reverse(), before: next && episodeOf.get(next) };
  };
  const related = relatedEvents(events, key, changes);
  for (const event of related.filter((each) => !isStatusChange(each))) {
    const { chain, before } = newCauses(event);
    let episode = before;
    for (const each of chain) {
      if (!isStatusChange(each)) {
        if (episode === undefined) {
          episode = { first: each, followed: [] };
          episodes.push(episode);
        } else {
          episode.followed.push(each);
        }
      }
      episodeOf.set(each, episode);
    }
  }
  episodes.sort((a, b) => a.first.atMs - b.first.atMs);
  // A status sums up all that has happened, so it belongs to the latest episode: the one that caused it, or a later one.
  for (const event of related.filter(isStatusChange)) {
    const { chain, before: cause } = newCauses(event);
    for (const each of chain) {
      episodeOf.set(each, cause);
    }
    const latest = episodes.findLast((episode) => episode === cause || episode.first.atMs <= event.atMs);
    if (latest === undefined) {
      episodes.unshift({ first: event, followed: [] });
    } else {
      latest.followed.push(event);
    }
  }
  return episodes;
}

/** The changes of the object and of all that its controller created; if that is nothing, their effects on other objects. */
function relatedEvents(
  events: readonly TimelineEvent[],
  key: string,
  changes: readonly TimelineEvent[],
): readonly TimelineEvent[] {
  const related = new Set(changes);
  const sinceMs = changes.reduce((earliest, { atMs }) => Math.min(earliest, atMs), Number.POSITIVE_INFINITY);
  const plans = events.filter(({ kind, atMs }) => kind === 'plan' && atMs >= sinceMs);
  // "deployment-controller default/web" is about deployments/default/web. The controllers of endpoints work on Services.
  const plansAbout = Map.groupBy(plans, (plan) =>
    actorOf(plan)
      .replace(/^endpoints(lice)?(?=-controller )/, 'service')
      .replace('-controller ', 's/'),
  );
  const owned = new Set([key]);
  // Both loops also visit the members that they add.
  for (const owner of owned) {
    const actions = (plansAbout.get(owner) ?? []).flatMap(actionsOf);
    for (const action of actions) {
      if (action.verb === 'create') {
        owned.add(action.key);
      }
    }
  }
  if (owned.size === 1) {
    const effects = Map.groupBy(plans, ({ cause = -1 }) => events[cause]);
    for (const event of related) {
      if (isStatusChange(event)) {
        continue;
      }
      for (const effect of effects.get(event) ?? []) {
        if (!isStatusChange(effect)) {
          related.add(effect);
        }
      }
    }
  }
  // The object's own changes are known already, but not those of its containers.
  const touches = (event: TimelineEvent): boolean =>
    objectsOf(event).some((each) => owned.has(each) && (each !== key || !event.objects?.includes(key)));
  return events.filter((event) => related.has(event) || (event.atMs >= sinceMs && touches(event)));
}

function directCauses(events: readonly TimelineEvent[]): ReadonlyMap<TimelineEvent, TimelineEvent | undefined> {
  const causes = new Map<TimelineEvent, TimelineEvent | undefined>();
  const latest = new Map<string, TimelineEvent>();
  for (const event of events) {
    const pods = objectsOf(event).filter((key) => key.startsWith('pods/'));
    const isStatus = isStatusChange(event);
    // A request names no cause. A kubelet's report follows from what was last done to the pod.
    causes.set(event, isStatus && event.kind === 'request' ? latest.get(pods[0] ?? '') : causeOf(events, event));
    if (isStatus) {
      continue;
    }
    for (const pod of pods) {
      latest.set(pod, event);
    }
  }
  return causes;
}

/** A timer is a cause of its own, though the plan has read earlier writes. */
function causeOf(events: readonly TimelineEvent[], event: TimelineEvent): TimelineEvent | undefined {
  const cause = events[event.cause ?? -1];
  if (cause === undefined || meaningOf(event)?.kind === 'heartbeat-missed') {
    return undefined;
  }
  return actorOf(cause) === actorOf(event) && event.atMs - cause.atMs > REACTION_MS_MAX ? undefined : cause;
}
