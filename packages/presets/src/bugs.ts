import { didYouMean } from '@wherry/formats';

/** The bugs of `--bug`: the daemon that has it, the experiment that shows it, and the invariant that it violates there. */
export const bugs = [
  {
    name: 'commit-without-quorum',
    daemon: 'store',
    experiment: 'leader-cut-off',
    invariant: 'no-lost-write',
    what: 'the leader commits what only it has',
  },
  {
    name: 'ack-before-fsync',
    daemon: 'store',
    experiment: 'power-loss',
    invariant: 'no-lost-write',
    what: 'a write counts before it is on disk',
  },
  {
    name: 'read-without-read-index',
    daemon: 'store',
    experiment: 'stale-read',
    invariant: 'linearizable',
    what: 'a member reads without asking a quorum',
  },
  {
    name: 'forget-vote',
    daemon: 'store',
    experiment: 'voter-restarts',
    invariant: 'one-leader-per-term',
    what: 'a restarted member can vote again',
  },
  {
    name: 'ignore-resource-version',
    daemon: 'apiserver',
    experiment: 'leader-kill',
    invariant: 'no-lost-write',
    what: 'a stale update is accepted',
  },
  {
    name: 'list-from-stale-cache',
    daemon: 'apiserver',
    experiment: 'apiserver-lags',
    invariant: 'monotonic-resource-version',
    what: 'a list does not wait for the cache',
  },
  {
    name: 'replay-watch-events',
    daemon: 'apiserver',
    experiment: 'apiserver-lags',
    invariant: 'ordered-watch',
    what: 'a watch resumes where the cache is',
  },
  {
    name: 'rebind-pods',
    daemon: 'apiserver',
    experiment: 'second-binding',
    invariant: 'one-node-per-pod',
    what: 'a bound pod can be bound again',
  },
  {
    name: 'force-delete-pods',
    daemon: 'controller-manager',
    experiment: 'kubelet-frozen',
    invariant: 'one-pod-per-name',
    what: 'pods are deleted with no grace period',
  },
  {
    name: 'ignore-own-writes',
    daemon: 'controller-manager',
    experiment: 'cache-lags',
    invariant: 'no-surplus-pods',
    what: 'controllers repeat what their cache lacks',
  },
] as const;

/**
 * Applies `--bug name` and `--bug name-` to the recorded bugs.
 * @throws Error for an unknown name
 */
export function changeBugs(recorded: readonly string[] = [], changes: readonly string[] = []): readonly string[] {
  const unknown = changes.find((change) => !bugs.some(({ name }) => change === name || change === `${name}-`));
  if (unknown !== undefined) {
    const names = bugs.map(({ name }) => name);
    throw new Error(`There is no bug "${unknown}"${didYouMean(unknown, names) ?? ': see "wherry lab bugs"'}`);
  }
  const named = new Set([...recorded, ...changes]);
  const isSwitchedOff = (name: string): boolean => changes.includes(`${name}-`);
  return [...named].filter((name) => !name.endsWith('-') && !isSwitchedOff(name));
}
