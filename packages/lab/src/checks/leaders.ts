import type { TimelineEvent } from '../record/event.ts';

/** The term that a store member began to lead with this event. */
export const termLed = ({ kind, text }: TimelineEvent): string | undefined =>
  kind === 'leader' ? /^leader in term (\d+)$/.exec(text)?.[1] : undefined;

/** Checks Raft's election safety: at most one leader per term. A recovered store has a new cluster ID and new terms. */
export function duplicateLeaders(events: readonly TimelineEvent[]): readonly string[] {
  const leaders = new Map<string, string>();
  const problems: string[] = [];
  for (const event of events) {
    const { lane, details = [] } = event;
    const term = termLed(event);
    if (term === undefined) continue;
    const key = `${term} of ${details.find((line) => line.startsWith('cluster: '))}`;
    const known = leaders.get(key);
    if (known !== undefined && known !== lane) problems.push(`${known} and ${lane} both led in term ${term}`);
    leaders.set(key, lane);
  }
  return problems;
}
