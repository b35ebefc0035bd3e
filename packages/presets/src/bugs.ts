/** The bugs of `--bug`: the daemon that has it, the experiment that shows it, and the invariant that it violates there. */
export const bugs = (
  [
    ['commit-without-quorum', 'store', 'leader-cut-off', 'no-lost-write', 'the leader commits what only it has'],
    ['ack-before-fsync', 'store', 'power-loss', 'no-lost-write', 'a write counts before it is on disk'],
    ['read-without-read-index', 'store', 'stale-read', 'linearizable', 'a member reads without asking a quorum'],
    ['forget-vote', 'store', 'voter-restarts', 'one-leader-per-term', 'a restarted member can vote again'],
    ['ignore-resource-version', 'apiserver', 'leader-kill', 'no-lost-write', 'a stale update is accepted'],
    [
      'list-from-stale-cache',
      'apiserver',
      'apiserver-lags',
      'monotonic-resource-version',
      'a list does not wait for the cache',
    ],
    ['replay-watch-events', 'apiserver', 'apiserver-lags', 'ordered-watch', 'a watch resumes where the cache is'],
    ['rebind-pods', 'apiserver', 'second-binding', 'one-node-per-pod', 'a bound pod can be bound again'],
    [
      'force-delete-pods',
      'controller-manager',
      'kubelet-frozen',
      'one-pod-per-name',
      'pods are deleted with no grace period',
    ],
    [
      'ignore-own-writes',
      'controller-manager',
      'cache-lags',
      'no-surplus-pods',
      'controllers repeat what their cache lacks',
    ],
  ] as const
).map(([name, daemon, experiment, invariant, what]) => ({ name, daemon, experiment, invariant, what }));

/**
 * Applies `--bug name` and `--bug name-` to the recorded bugs.
 * @throws Error for an unknown name
 */
export function changeBugs(recorded: readonly string[] = [], changes: readonly string[] = []): readonly string[] {
  const unknown = changes.find((change) => !bugs.some(({ name }) => change === name || change === `${name}-`));
  if (unknown !== undefined) throw new Error(`There is no bug "${unknown}": see "wherry lab bugs"`);
  return [...new Set([...recorded, ...changes])].filter((name) => !name.endsWith('-') && !changes.includes(`${name}-`));
}
