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

const THRESHOLD =
  'It occurs only beyond a certain load. The simulation has the shape of an overload, and not its thresholds.';
const EQUAL_SHARES =
  'A simulated core gives all requests equal shares, so a small one is never slow. A real one can wait for many seconds.';
const ONE_WATCH =
  "The cache of a resource is filled again if its member loses the leader twice, 30 to 60 s apart. Upstream has a watch for each resource, so that happens to some. Wherry's one watch is seldom on that member both times.";

const inSimulation = (experiment: string, fact: string, reason: string): AcceptedDifference => ({
  experiment,
  fact,
  reason,
  only: 'simulated',
});

export const acceptedDifferences: readonly AcceptedDifference[] = [
  { experiment: 'one-way-cut', fact: 'controller-manager listed again', reason: ONE_WATCH },
  inSimulation('list-storm', 'a write hung', EQUAL_SHARES),
  inSimulation('list-storm', 'controller-manager exited', EQUAL_SHARES),
  inSimulation('list-storm', 'scheduler exited', EQUAL_SHARES),
  inSimulation('list-storm', 'scheduler listed again', 'The simulated scheduler keeps its Lease, and so its caches.'),
  inSimulation('herd-after-restart', 'a client got 429', THRESHOLD),
  inSimulation('retry-storm', 'a write hung', EQUAL_SHARES),
  inSimulation('retry-storm-with-back-off', 'a client timed out', THRESHOLD),
  inSimulation('retry-storm-with-back-off', 'a write hung', EQUAL_SHARES),
];

/** The facts in which runs of this kind may differ, and must. */
export function acceptedFacts(experiment: string, runs: 'simulated' | 'real'): readonly string[] {
  return acceptedDifferences
    .filter((each) => each.experiment === experiment && (each.only ?? runs) === runs)
    .map(({ fact }) => fact)
    .sort();
}
