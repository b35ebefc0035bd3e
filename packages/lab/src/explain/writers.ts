// The link from an event to the write that it has answered. Chains of times, stories and `wherry why` all follow it.
import { actorOf, inOrderOfTime, type TimelineEvent } from '../record/event.ts';

/**
 * The chain of causes of an event, from the event itself back to the first known cause.
 * @param events as returned by `withCauses`
 */
export function causalChain(events: readonly TimelineEvent[], last: TimelineEvent): readonly TimelineEvent[] {
  const chain: TimelineEvent[] = [];
  for (let next: TimelineEvent | undefined = last; next !== undefined && !chain.includes(next);) {
    chain.push(next);
    next = next.cause === undefined ? undefined : events[next.cause];
  }
  return chain;
}

/** Maps each revision to the event that wrote it. */
export class Writers {
  readonly #events = new Map<string, { readonly index: number; readonly actor: string }>();

  /** A no-op write also reports its object's revision, so the first event that reports a revision is its writer. */
  note(index: number, event: TimelineEvent): void {
    for (const revision of event.wrote ?? []) {
      if (!this.#events.has(revision)) {
        this.#events.set(revision, { index, actor: actorOf(event) });
      }
    }
  }

  indexOf(revision: string): number | undefined {
    return this.#events.get(revision)?.index;
  }

  /**
   * Index of an event's cause: the first write by another actor that triggered it or, failing that, the most recent
   * write among its inputs.
   */
  causeOf(index: number, event: TimelineEvent): number | undefined {
    const { read = [], wokenBy = [] } = event;
    const writersOf = (revisions: readonly string[]) => revisions.flatMap((each) => this.#events.get(each) ?? []);
    const trigger = writersOf(wokenBy).find(({ actor }) => actor !== actorOf(event));
    if (trigger !== undefined) {
      return trigger.index;
    }
    const newestFirst = read.toSorted((a, b) => Number(b) - Number(a));
    return writersOf(newestFirst).find((writer) => writer.index !== index)?.index;
  }
}

/**
 * Sorts events by time and links each decision to the write that caused it. Links use revisions, never timestamps:
 * clocks differ, and a later event need not be caused by an earlier one.
 */
export function withCauses(events: readonly TimelineEvent[]): readonly TimelineEvent[] {
  const ordered = inOrderOfTime(events);
  const writers = new Writers();
  for (const [index, event] of ordered.entries()) {
    writers.note(index, event);
  }
  return ordered.map((event, index) => {
    const cause = writers.causeOf(index, event);
    return cause === undefined ? event : { ...event, cause };
  });
}
