import { gapLines, leadingEvent, listed, overlapping, tellObserved } from '@wherry/lab';
import type { ConsoleHost } from '../cluster/console-host.ts';
import type { SeenOutage } from '../history/outage-log.ts';
import { countWhile } from '../history/sorted.ts';
import { type Change, subjectOf } from '../objects/journal.ts';
import type { StoryView } from '../view/view.ts';
import { type DaemonWatcher, LOGS_LATE_MS } from './daemon-watcher.ts';
import { type ObjectWatcher, toldTypes } from './object-watcher.ts';
import type { TrafficWatcher } from './traffic-watcher.ts';

const STORIES_MAX = 5;
/** A story goes on for this long after its last fault has ended. */
const RECOVERY_MS = 120_000;
/** If there are more events, or more changes to pods or nodes, a story uses only the first and the last ones. */
const EVENTS_MAX = 1_000;
const CHANGES_MAX = 200;

/** At most `max` items: the first half and the last half of them. */
function bothEnds<T>(all: readonly T[], max: number): readonly T[] {
  if (all.length <= max) {
    return all;
  }
  return [...all.slice(0, max / 2), ...all.slice(-max / 2)];
}

interface Watchers {
  readonly host: ConsoleHost;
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

  /** Returns the stories as they would have been told at `untilMs`, newest first. */
  until(untilMs: number): readonly StoryView[] {
    const { outages, logsReadMs } = this.#watchers.daemons;
    const groups = overlapping(outages.all.filter(({ fromMs }) => fromMs <= untilMs)).slice(-STORIES_MAX);
    const stories = groups.map((group, index) => {
      const first = group[0] as SeenOutage;
      const nextMs = groups[index + 1]?.[0]?.fromMs ?? untilMs;
      const endedMs = Math.min(nextMs, Math.max(...group.map(({ toMs }) => toMs)) + RECOVERY_MS);
      const known = this.#ended.get(first);
      if (known?.endedMs === endedMs) {
        return known.story;
      }
      const story = this.#tell(group, first.fromMs, endedMs);
      const isFinal = endedMs < Math.min(untilMs, logsReadMs) && this.#unread(endedMs).length === 0;
      if (isFinal) {
        this.#ended.set(first, { endedMs, story });
      }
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
    const events = daemons.activity.between(startedMs, endedMs);
    const pods = this.#changes('pods/', startedMs, endedMs);
    const nodes = this.#changes('nodes/', startedMs, endedMs);
    // If the console sent no reads at that time, the story cannot say that none failed.
    const tellsReads = this.#hasSeenStart(fromMs) || objects.outages.some((each) => each.fromMs < endedMs);
    const statements = tellObserved({
      startedMs,
      endedMs,
      outages,
      events: [...leaders, ...bothEnds(events, EVENTS_MAX)],
      ...(tellsReads && { failedReads: objects.outages }),
      traffic: traffic.outcomes,
      pods: this.#versions(pods, startedMs, endedMs),
      nodes: this.#versions(nodes, startedMs, endedMs),
    });
    // A daemon that is down without a fault may have exited by itself.
    const unasked = outages.filter(({ fault }) => fault === undefined);
    const lines = statements.map(({ phase, atMs, lane, text }) => {
      const isUnasked =
        phase === 'fault' && unasked.some(({ members, fromMs }) => fromMs === atMs && members.includes(lane));
      return { phase: isUnasked ? 'outage' : phase, atMs, lane, text };
    });
    const isCut = events.length > EVENTS_MAX || Math.max(pods.length, nodes.length) > CHANGES_MAX;
    const gaps = [
      ...this.#lost(fromMs, endedMs),
      ...this.#unread(endedMs),
      ...(isCut ? ['the middle of this story, because it has too many events to be told whole'] : []),
    ];
    const notKnown = gapLines(gaps.map((text) => ({ text })));
    return { title: listed(outages.map(({ what }) => what)), fromMs, lines, notKnown };
  }

  #hasSeenStart(fromMs: number): boolean {
    return fromMs > (this.#watchers.daemons.startedMs ?? Number.POSITIVE_INFINITY);
  }

  /** What the console will never know of a time. */
  #lost(fromMs: number, endedMs: number): readonly string[] {
    const { host, objects, daemons, traffic } = this.#watchers;
    const isForgotten =
      Math.max(daemons.activity.droppedUntilMs, traffic.droppedUntilMs) >= fromMs ||
      objects.journal.forgotten > objects.times.revisionAt(fromMs);
    const texts = [...daemons.gaps.within(fromMs, endedMs), ...objects.gaps.within(fromMs, endedMs)];
    if (host.apiEvents !== undefined) {
      texts.unshift('what the daemons did, apart from their Events');
    }
    if (isForgotten) {
      texts.unshift('the beginning of this story, because the console keeps only the latest events');
    }
    if (!this.#hasSeenStart(fromMs)) {
      texts.unshift('a part of what happened before the console was started');
    }
    return texts;
  }

  /** What the console may still learn of the time up to a story's end. */
  #unread(endedMs: number): readonly string[] {
    const { objects, daemons } = this.#watchers;
    const texts: string[] = [];
    if (daemons.logsReadMs < endedMs - LOGS_LATE_MS) {
      texts.push('what the daemons did last, because the console has not read that from their logs');
    }
    const interrupted = toldTypes.filter((type) => objects.outage !== undefined || objects.behind.has(type));
    if (interrupted.some((type) => (objects.currentMs.get(type) ?? 0) < endedMs)) {
      texts.push('how pods and nodes changed last, because the console has not read that from the API');
    }
    return texts;
  }

  /** The changes of some objects' status in a time. */
  #changes(prefix: string, startedMs: number, endedMs: number): readonly Change[] {
    const { journal, times } = this.#watchers.objects;
    const indexAt = (atMs: number) => countWhile(journal.changes, ({ revision }) => revision <= times.revisionAt(atMs));
    return journal.changes
      .slice(indexAt(startedMs), indexAt(endedMs))
      .filter(({ before, after }) => before?.item.status !== after?.item.status)
      .filter((change) => subjectOf(change).item.key.startsWith(prefix));
  }

  /** Each object's first change comes after the version that it had before. */
  #versions(changes: readonly Change[], startedMs: number, endedMs: number) {
    const { times } = this.#watchers.objects;
    const seen = new Set<string>();
    return bothEnds(changes, CHANGES_MAX).flatMap((change) => {
      const { before, after, revision } = change;
      const { item, json } = subjectOf(change);
      const type = after === undefined ? ('DELETED' as const) : ('MODIFIED' as const);
      const atMs = times.firstTimeOf(revision) ?? endedMs;
      const version = { type, key: item.key, revision: BigInt(revision), object: JSON.parse(json), atMs };
      if (seen.has(item.key)) {
        return [version];
      }
      seen.add(item.key);
      if (before === undefined || after === undefined) {
        return [version];
      }
      return [{ ...version, object: JSON.parse(before.json), atMs: startedMs }, version];
    });
  }
}
