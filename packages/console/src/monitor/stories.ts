import { leadingEvent, listed, overlapping, tellObserved } from '@wherry/lab';
import type { SeenOutage } from '../history/outage-log.ts';
import { countWhile } from '../history/sorted.ts';
import { subjectOf } from '../objects/journal.ts';
import type { StoryView } from '../view/view.ts';
import type { DaemonWatcher } from './daemon-watcher.ts';
import type { ObjectWatcher } from './object-watcher.ts';
import type { TrafficWatcher } from './traffic-watcher.ts';

const STORIES_MAX = 5;
/** A story goes on for this long after its last fault has ended. */
const RECOVERY_MS = 120_000;
/** Of more events, or more changes to pods or nodes, a story is told from the first and the last. */
const EVENTS_MAX = 1_000;
const CHANGES_MAX = 200;

/** At most `max` items: the first half and the last half of them. */
function bothEnds<T>(all: readonly T[], max: number): readonly T[] {
  if (all.length <= max) return all;
  return [...all.slice(0, max / 2), ...all.slice(-max / 2)];
}

interface Watchers {
  readonly objects: ObjectWatcher;
  readonly daemons: DaemonWatcher;
  readonly traffic: TrafficWatcher;
}

/** Gives the lab's storyteller what the console has seen. */
export class Stories {
  readonly #watchers: Watchers;
  /** The stories that can no longer change, by their first outage. */
  readonly #ended = new WeakMap<SeenOutage, { readonly endedMs: number; readonly story: StoryView }>();

  constructor(watchers: Watchers) {
    this.#watchers = watchers;
  }

  /** As they would have been told at a time, newest first. */
  until(untilMs: number): readonly StoryView[] {
    const { outages, logsReadMs } = this.#watchers.daemons;
    const groups = overlapping(outages.all.filter(({ fromMs }) => fromMs <= untilMs)).slice(-STORIES_MAX);
    const stories = groups.map((group, index) => {
      const first = group[0] as SeenOutage;
      const nextMs = groups[index + 1]?.[0]?.fromMs ?? untilMs;
      const endedMs = Math.min(nextMs, Math.max(...group.map(({ toMs }) => toMs)) + RECOVERY_MS);
      const known = this.#ended.get(first);
      if (known?.endedMs === endedMs) return known.story;
      const story = this.#tell(group, first.fromMs, endedMs);
      if (endedMs < Math.min(untilMs, logsReadMs)) this.#ended.set(first, { endedMs, story });
      return story;
    });
    return stories.reverse();
  }

  #tell(outages: readonly SeenOutage[], fromMs: number, endedMs: number): StoryView {
    const { objects, daemons, traffic } = this.#watchers;
    const startedMs = fromMs - 1;
    const leaders = (daemons.samples.at(startedMs) ?? []).flatMap(({ name, leader, raft }) =>
      leader ? leadingEvent(name, startedMs, raft?.term) : [],
    );
    const statements = tellObserved({
      startedMs,
      endedMs,
      outages,
      events: [...leaders, ...bothEnds(daemons.activity.between(startedMs, endedMs), EVENTS_MAX)],
      failedReads: objects.outages,
      traffic: traffic.outcomes,
      pods: this.#versions('pods/', startedMs, endedMs),
      nodes: this.#versions('nodes/', startedMs, endedMs),
    });
    // A daemon that is down without a fault may have exited by itself.
    const unasked = outages.filter(({ fault }) => fault === undefined);
    const lines = statements.map(({ phase, atMs, lane, text }) => {
      const isUnasked =
        phase === 'fault' && unasked.some(({ members, fromMs }) => fromMs === atMs && members.includes(lane));
      return { phase: isUnasked ? 'outage' : phase, atMs, lane, text };
    });
    return { title: listed(outages.map(({ what }) => what)), fromMs, lines };
  }

  /** The changes of some objects' status in a time, each object's first after the version that it had before. */
  #versions(prefix: string, startedMs: number, endedMs: number) {
    const { journal, times } = this.#watchers.objects;
    const indexAt = (atMs: number) => countWhile(journal.changes, ({ revision }) => revision <= times.revisionAt(atMs));
    const changes = journal.changes
      .slice(indexAt(startedMs), indexAt(endedMs))
      .filter(({ before, after }) => before?.item.status !== after?.item.status)
      .filter((change) => subjectOf(change).item.key.startsWith(prefix));
    const seen = new Set<string>();
    return bothEnds(changes, CHANGES_MAX).flatMap((change) => {
      const { before, after, revision } = change;
      const { item, json } = subjectOf(change);
      const type = after === undefined ? ('DELETED' as const) : ('MODIFIED' as const);
      const atMs = times.firstTimeOf(revision) ?? endedMs;
      const version = { type, key: item.key, revision: BigInt(revision), object: JSON.parse(json), atMs };
      if (seen.has(item.key)) return [version];
      seen.add(item.key);
      if (before === undefined || after === undefined) return [version];
      return [{ ...version, object: JSON.parse(before.json), atMs: startedMs }, version];
    });
  }
}
