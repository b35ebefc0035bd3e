import type { TimelineEvent } from '../record/event.ts';
import { type MeaningOf, meaningOf } from '../record/meanings.ts';

/** The term that a store member began to lead with this event. */
export function termLed(event: TimelineEvent): MeaningOf<'raft-role'> | undefined {
  const meaning = event.kind === 'leader' ? meaningOf(event) : undefined;
  return meaning?.kind === 'raft-role' && meaning.role === 'leader' ? meaning : undefined;
}

/** Checks Raft's election safety: at most one leader per term. A recovered store has a new cluster ID and new terms. */
export function duplicateLeaders(events: readonly TimelineEvent[]): readonly string[] {
  const leaders = new Map<string, string>();
  const problems: string[] = [];
  for (const event of events) {
    const { lane } = event;
    const { term, cluster } = termLed(event) ?? {};
    if (term === undefined) {
      continue;
    }
    const key = `${term} of ${cluster}`;
    const known = leaders.get(key);
    if (known !== undefined && known !== lane) {
      problems.push(`${known} and ${lane} both led in term ${term}`);
    }
    leaders.set(key, lane);
  }
  return problems;
}
