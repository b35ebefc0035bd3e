import type { TimelineEvent } from '../record/event.ts';
import { meaningOf } from '../record/meanings.ts';

/** A member's vote in an election of the store. A candidate votes for itself. */
export interface Vote {
  readonly atMs: number;
  /** `voter` and `candidate` are the names of lanes. */
  readonly voter: string;
  readonly candidate: string;
}

/** The logs name members by their IDs, and a member tells its own when it becomes a candidate. */
export function votesOf(events: readonly TimelineEvent[]): readonly Vote[] {
  const laneOfId = new Map<string, string>();
  const votes: { readonly atMs: number; readonly voter: string; readonly id: string }[] = [];
  for (const event of events.filter(({ lane }) => lane.startsWith('store'))) {
    const { lane, atMs } = event;
    const meaning = meaningOf(event);
    const own = meaning?.kind === 'candidacy' || meaning?.kind === 'raft-role' ? meaning.id : undefined;
    const id = meaning?.kind === 'vote' ? meaning.candidateId : own;
    if (own !== undefined) {
      laneOfId.set(own, lane);
    }
    if (id !== undefined) {
      votes.push({ atMs, voter: lane, id });
    }
  }
  return votes.flatMap(({ id, ...vote }) => {
    const candidate = laneOfId.get(id);
    return candidate === undefined ? [] : { ...vote, candidate };
  });
}
