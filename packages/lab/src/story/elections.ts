import type { TimelineEvent } from '../record/event.ts';

/** A member's vote in an election of the store. A candidate votes for itself. */
export interface Vote {
  readonly atMs: number;
  /** Lanes. */
  readonly voter: string;
  readonly candidate: string;
}

/** etcd and Wherry's store log both in the same words, with the IDs of members. */
const CANDIDACY = /^(\w+) became candidate at term/;
const VOTE = /cast MsgVote for (\w+)/;

export function votesOf(events: readonly TimelineEvent[]): readonly Vote[] {
  const laneOfId = new Map<string, string>();
  const votes: { readonly atMs: number; readonly voter: string; readonly id: string }[] = [];
  for (const { lane, atMs, text, details = [] } of events.filter((event) => event.lane.startsWith('store'))) {
    const own = (CANDIDACY.exec(text) ?? CANDIDACY.exec(details[0] ?? ''))?.[1];
    const id = own ?? VOTE.exec(text)?.[1];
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
