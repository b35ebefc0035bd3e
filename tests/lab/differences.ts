// Where Wherry in `upstream` mode does not show what the official programs showed. A difference is first a fault to be
// fixed. One that stays names one experiment, one fact and the reason, and fails the tests when it no longer occurs.

export interface AcceptedDifference {
  readonly experiment: string;
  /** As `wherry lab compare` names it. */
  readonly fact: string;
  readonly reason: string;
  /** Only these runs differ. By default both do. */
  readonly only?: 'simulated' | 'real';
}

const WHILE_STOPPING =
  "Between SIGTERM and its GOAWAY, kube-apiserver answers that it is shutting down. Wherry's sends GOAWAY at once.";
const BY_LEARNER =
  "An etcd learner refuses the requests that reach it, and kube-apiserver passes that on. Wherry's clients see no error.";

export const acceptedDifferences: readonly AcceptedDifference[] = [
  {
    experiment: 'leader-cut-off',
    fact: 'scheduler exited',
    reason:
      "Chance decides whether a Lease's renewal meets the old leader twice in a row. It does with none of the three seeds.",
    only: 'simulated',
  },
  {
    experiment: 'one-way-cut',
    fact: 'a read got 500',
    reason: 'While etcd 3.5 stops, it answers some calls without a gRPC header, and its client does not repeat those.',
  },
  {
    experiment: 'one-way-cut',
    fact: 'controller-manager exited',
    reason:
      "Chance decides whether a Lease's renewal meets the cut-off member twice in a row. It does with none of the three seeds.",
    only: 'simulated',
  },
  { experiment: 'backup-restored', fact: 'a read got 503', reason: WHILE_STOPPING },
  { experiment: 'backup-restored', fact: 'a write got 503', reason: WHILE_STOPPING },
  { experiment: 'list-expired', fact: 'a read got 503', reason: WHILE_STOPPING },
  { experiment: 'list-expired', fact: 'a write got 503', reason: WHILE_STOPPING },
  {
    experiment: 'list-expired',
    fact: 'scheduler exited',
    reason:
      'kube-apiserver takes seconds to start and a simulated API server none, so only its restart outlasts the renew deadline.',
    only: 'simulated',
  },
  { experiment: 'member-replaced', fact: 'a read got 500', reason: BY_LEARNER },
  { experiment: 'member-replaced', fact: 'a write got 500', reason: BY_LEARNER },
];

/** The facts in which runs of this kind may differ, and must. */
export function acceptedFacts(experiment: string, runs: 'simulated' | 'real'): readonly string[] {
  return acceptedDifferences
    .filter((each) => each.experiment === experiment && (each.only ?? runs) === runs)
    .map(({ fact }) => fact)
    .sort();
}
