import type { TimelineEvent } from '../record/event.ts';

/** Checks Raft's election safety: at most one leader per term. A recovered store has a new cluster ID and new terms. */
export function duplicateLeaders(events: readonly TimelineEvent[]): readonly string[] {
  const leaders = new Map<string, string>();
  const problems: string[] = [];
  for (const { lane, kind, text, details = [] } of events) {
    const term = kind === 'leader' ? /^leader in term (\d+)$/.exec(text)?.[1] : undefined;
    if (term === undefined) continue;
    const key = `${term} of ${details.find((line) => line.startsWith('cluster: '))}`;
    const known = leaders.get(key);
    if (known !== undefined && known !== lane) problems.push(`${known} and ${lane} both led in term ${term}`);
    leaders.set(key, lane);
  }
  return problems;
}
