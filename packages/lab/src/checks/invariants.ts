/** The invariants by ID, in the order of the report. */
export const invariants = {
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
  // The rest needs what only a simulation shows.
  'raft-safety': "every member of the store keeps Raft's rules",
  'caches-match-history': "every informer's cache equals the store's history",
  'writes-have-reasons': 'a daemon creates, binds and deletes only for a reason that it could have seen',
  'containers-follow-spec': 'containers start and stop as their pods ask',
  'in-time': "what must happen does happen, within upstream's time",
} as const;

export type InvariantId = keyof typeof invariants;

export const invariantIds = Object.keys(invariants) as readonly InvariantId[];

/** What one check found. */
export interface Finding {
  readonly problems: readonly string[];
  /** Why the absence of problems proves nothing, such as that there was nothing to look at. */
  readonly unchecked?: string | undefined;
  /** How many cases of each kind it has judged. */
  readonly judged?: Readonly<Record<string, number>>;
}
