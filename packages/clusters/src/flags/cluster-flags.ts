// The flags that say which cluster a command means.
import type { ClusterKind } from '@wherry/lab';
import { type Command, Option } from 'commander';

/** Each of these flags names a cluster that has no folder in $WHERRY_HOME. */
export interface OtherClusterFlags {
  readonly compose?: string | true;
  readonly host?: true;
  readonly hosts?: string;
  readonly vagrant?: string | true;
}

/** The `--name` option, which selects a cluster of this computer. */
export function clusterOption(): Option {
  return new Option('--name <cluster>', 'name of the cluster').default('default').env('WHERRY_CLUSTER');
}

/** @param others the flags that name another cluster */
export function hostsOptions(others: readonly string[]): readonly [hosts: Option, vagrant: Option] {
  return [
    new Option('--hosts <destinations>', 'the hosts of kubeadm that ssh reaches, as in a,user@b').conflicts([
      ...others,
    ]),
    new Option('--vagrant [folder]', "the VMs of a Vagrantfile (default: Wherry's deploy/vms)").conflicts([
      ...others,
      'hosts',
    ]),
  ];
}

export function withOtherClusterFlags(command: Command): Command {
  const [hosts, vagrant] = hostsOptions(['compose', 'host']);
  return command
    .option('--compose [project]', "the cluster of docker-compose (default: this repository's project)")
    .addOption(
      new Option('--host', 'the daemons on this host that were started with "daemon exec"').conflicts('compose'),
    )
    .addOption(hosts)
    .addOption(vagrant);
}

export function withClusterFlags(command: Command): Command {
  return withOtherClusterFlags(command.addOption(clusterOption()));
}

/**
 * Returns the kind of cluster that the flags name. The lab takes no `--host`, since it cannot reach the other hosts.
 */
export function otherKind({ compose, hosts, vagrant }: OtherClusterFlags): ClusterKind | undefined {
  if (hosts !== undefined || vagrant !== undefined) {
    return 'hosts';
  }
  return compose === undefined ? undefined : 'compose';
}

/** Formats the flags as arguments for another command. */
export function otherClusterWords({ compose, hosts, vagrant }: OtherClusterFlags): readonly string[] {
  const given = Object.entries({ compose, hosts, vagrant }).filter(([, value]) => value !== undefined);
  return given.map(([flag, value]) => (value === true ? `--${flag}` : `--${flag}=${value}`));
}
