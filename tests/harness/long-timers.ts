// The timers of the gate's clusters, which no load on the machine can make expire. A test that needs a leader replaced
// deletes its Lease, and one that needs a node's pods moved taints the node.

import { resources } from '@wherry/api';
import { extraFlagOptions } from '@wherry/presets';
import { onEtcd } from './cluster.ts';
import type { KubectlUser } from './kubectl-user.ts';

const leaderElection = ['--leader-elect-lease-duration=30m', '--leader-elect-renew-deadline=20m'];

/** Flags, by kind of daemon. */
export const longTimersOf: Readonly<Record<string, readonly string[]>> = {
  // As in etcd, a store that starts or has lost its leader waits this long, so it cannot be minutes.
  store: ['--election-timeout=8000'],
  apiserver: ['--etcd-healthcheck-timeout=1m', '--etcd-readycheck-timeout=1m'],
  balancer: ['--health-check-timeout=30m', '--connect-timeout=30m'],
  scheduler: leaderElection,
  'controller-manager': [...leaderElection, '--node-monitor-grace-period=30m', '--node-startup-grace-period=30m'],
};

const upFlags = (kinds: readonly string[]): readonly string[] =>
  extraFlagOptions
    .filter(({ kind }) => kinds.includes(kind))
    .flatMap(({ option, kind }) => longTimersOf[kind].map((flag) => `--${option}=${flag.slice('--'.length)}`));

/** The same as flags of `wherry up`, which refuses those of a daemon that the cluster does not have. */
export const longTimers = upFlags([...(onEtcd ? [] : ['store']), 'apiserver', 'scheduler', 'controller-manager']);
export const longBalancerTimers = upFlags(['balancer']);

/** Lets a new scheduler or controller-manager lead at once, after the one that held the Lease was killed. */
export async function deleteLeaderLease(cluster: KubectlUser, kind: string): Promise<void> {
  await cluster.withClient((client) => client.delete(resources.leases, `kube-${kind}`, { namespace: 'kube-system' }));
}
