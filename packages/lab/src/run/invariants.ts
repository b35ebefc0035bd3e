import type { InvariantResult } from './result.ts';

/** The invariants by ID, in the order of the report. */
const invariants = {
  'no-lost-write': 'no acknowledged write is lost',
  'one-leader-per-term': 'the store has one leader in each term',
  'same-history': 'all members of the store have the same history',
  linearizable: 'reads are linearizable',
  'monotonic-resource-version': 'the resourceVersion never goes back',
  'ordered-watch': 'a watcher sees all changes in their order',
  'one-node-per-pod': 'a pod is bound to one node',
  'one-pod-per-name': 'two pods of one name never run at once',
  'no-request-after-grace': 'no request reaches a pod after its grace period',
  'no-surplus-pods': 'a ReplicaSet gets no more pods than it asks for',
  'pods-fit-nodes': 'a pod is scheduled to a node that can take it',
  'no-crash': 'no daemon exits with an error of its own',
} as const;

export type InvariantId = keyof typeof invariants;

/** What one check found. */
export interface Finding {
  readonly problems: readonly string[];
  /** Why the absence of problems proves nothing, such as that there was nothing to look at. */
  readonly unchecked?: string | undefined;
}

/** A problem is a violation even if the rest of the check could not be made. */
export function judgeInvariants(findings: Readonly<Record<InvariantId, Finding>>): readonly InvariantResult[] {
  return (Object.keys(invariants) as InvariantId[]).map((id) => {
    const { problems, unchecked } = findings[id];
    const named = { id, what: invariants[id], problems };
    if (problems.length > 0) return { ...named, verdict: 'violated' };
    return unchecked === undefined ? { ...named, verdict: 'held' } : { ...named, verdict: 'not-checked', unchecked };
  });
}
