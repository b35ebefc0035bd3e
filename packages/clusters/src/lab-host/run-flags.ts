// The flags of `wherry lab run`, and which cluster they mean.
import type { FailureChanges } from '@wherry/presets';
import { type OtherClusterFlags, otherClusterWords, otherKind } from '../flags/cluster-flags.ts';

export interface RunFlags extends FailureChanges, OtherClusterFlags {
  readonly official?: string;
  readonly officialDir?: string;
  readonly yes?: true;
  readonly profile: 'upstream' | 'fast';
  readonly seed?: string;
  readonly set?: readonly string[];
  readonly seeds?: string;
  readonly find?: string;
  readonly parallel?: string;
  readonly simulate?: true;
  readonly kubeadm?: true;
  readonly cluster?: string;
  readonly kubeconfig?: string;
  readonly keep?: true;
  readonly bug?: readonly string[];
  readonly output?: 'json' | 'csv';
  readonly verbose?: true;
  /** Set inside a container: the cluster of --cluster was created for this run. */
  readonly ownCluster?: true;
}

/** `--compose` makes a cluster, and `--compose=PROJECT` names a running one. */
export function makesItsCluster(flags: RunFlags): boolean {
  const isNamed = flags.cluster !== undefined || flags.kubeconfig !== undefined;
  return !isNamed && (otherKind(flags) === undefined || flags.compose === true);
}

/** The flags that choose the same cluster, or kind of cluster, again. */
export function clusterWords(flags: RunFlags): readonly string[] {
  const option = (flag: string, value: string | undefined) => (value === undefined ? [] : [flag, value]);
  return [
    ...(flags.simulate ? ['--simulate'] : []),
    ...(flags.kubeadm ? ['--kubeadm'] : []),
    ...otherClusterWords(flags),
    ...option('--cluster', flags.cluster),
    ...option('--kubeconfig', flags.kubeconfig),
  ];
}
