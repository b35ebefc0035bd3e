import type { TimelineEvent } from './event.ts';

/**
 * What led to an event, from itself back to the first cause that is known.
 * @param events with their causes
 */
export function storyOf(events: readonly TimelineEvent[], last: TimelineEvent): readonly TimelineEvent[] {
  const story: TimelineEvent[] = [];
  for (let next: TimelineEvent | undefined = last; next !== undefined && !story.includes(next); ) {
    story.push(next);
    next = next.cause === undefined ? undefined : events[next.cause];
  }
  return story;
}

/** Who wrote which revision, as far as it is known. */
export class Writers {
  readonly #events = new Map<string, { readonly index: number; readonly actor: string }>();

  /** A write that changed nothing names its object's revision too, so the first to name one has made it. */
  note(index: number, event: TimelineEvent): void {
    for (const revision of event.wrote ?? []) {
      if (!this.#events.has(revision)) this.#events.set(revision, { index, actor: actorOf(event) });
    }
  }

  /**
   * Index of what led to an event: the first write of somebody else's that woke it. Where there is none, of all that it
   * rests on what was written last.
   */
  causeOf(index: number, event: TimelineEvent): number | undefined {
    const { read = [], wokenBy = [] } = event;
    const writersOf = (revisions: readonly string[]) => revisions.flatMap((each) => this.#events.get(each) ?? []);
    const waker = writersOf(wokenBy).find(({ actor }) => actor !== actorOf(event));
    if (waker !== undefined) return waker.index;
    const newestFirst = read.toSorted((a, b) => Number(b) - Number(a));
    return writersOf(newestFirst).find((writer) => writer.index !== index)?.index;
  }
}

/** A controller and its key, or a user. */
const actorOf = ({ text }: TimelineEvent): string => text.slice(0, text.indexOf(': '));

/**
 * Puts events in order and joins each decision to the write that led to it.
 * Revisions tell, never times: clocks differ, and what comes later need not come of what was before.
 */
export function withCauses(events: readonly TimelineEvent[]): readonly TimelineEvent[] {
  const ordered = events.toSorted((a, b) => a.atMs - b.atMs || (a.monotonicUs ?? 0) - (b.monotonicUs ?? 0));
  const writers = new Writers();
  for (const [index, event] of ordered.entries()) writers.note(index, event);
  return ordered.map((event, index) => {
    const cause = writers.causeOf(index, event);
    return cause === undefined ? event : { ...event, cause };
  });
}
