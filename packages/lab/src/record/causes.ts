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
  readonly #events = new Map<string, number>();

  /** @param index of the event that wrote them */
  note(index: number, { wrote = [] }: TimelineEvent): void {
    for (const revision of wrote) this.#events.set(revision, index);
  }

  /** Index of what led to an event: of all that it rests on, what was written last. */
  causeOf(index: number, { read = [] }: TimelineEvent): number | undefined {
    const known = read.filter((revision) => this.#events.has(revision) && this.#events.get(revision) !== index);
    return this.#events.get(known.reduce((a, b) => (BigInt(b) > BigInt(a) ? b : a), known[0] ?? ''));
  }
}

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
