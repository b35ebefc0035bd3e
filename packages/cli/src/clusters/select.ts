// The flags that say which cluster a command means, and the one place that turns them into a `Cluster`.
import type { CommandHost, Purpose } from '@wherry/clusters/commands';
import type { Cluster, ClusterKind } from '@wherry/lab';
import { type Command, Option } from 'commander';
import type { Context } from '../context/context.ts';
import { openCluster, providerOf, targetOf } from './open.ts';
import type { Entry } from './provider.ts';

/** Each of these names a cluster that has no folder in $WHERRY_HOME. */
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

/** For the lab, which takes no `--host`: it cannot reach the other hosts of that cluster. */
export function otherKind({ compose, hosts, vagrant }: OtherClusterFlags): ClusterKind | undefined {
  if (hosts !== undefined || vagrant !== undefined) {
    return 'hosts';
  }
  return compose === undefined ? undefined : 'compose';
}

/** The same flags, for another command. */
export function otherClusterWords({ compose, hosts, vagrant }: OtherClusterFlags): readonly string[] {
  const given = Object.entries({ compose, hosts, vagrant }).filter(([, value]) => value !== undefined);
  return given.map(([flag, value]) => (value === true ? `--${flag}` : `--${flag}=${value}`));
}

/** @returns undefined if no such flag is given */
export async function otherCluster(
  context: Context,
  { compose, host, hosts, vagrant }: OtherClusterFlags,
): Promise<Cluster | undefined> {
  if (compose !== undefined) {
    const { openProject } = await import('./compose-project.ts');
    return openProject(context, compose === true ? undefined : compose);
  }
  if (host !== undefined) {
    return (await import('../standalone/standalone-host.ts')).standaloneHost(context);
  }
  if (hosts !== undefined) {
    return (await import('../hosts/hosts-cluster.ts')).sshCluster(context, hosts);
  }
  if (vagrant !== undefined) {
    return (await import('../hosts/hosts-cluster.ts')).vagrantCluster(context, vagrant === true ? undefined : vagrant);
  }
  return undefined;
}

type Choice = Entry & { readonly acceptsAnyFolder?: boolean };

/**
 * The cluster that a command's flags select.
 * @param choice how the command runs if that cluster is inside a container
 * @throws Exit after it has run there
 */
export async function chooseCluster(
  context: Context,
  command: Command,
  { acceptsAnyFolder = false, ...entry }: Choice = {},
): Promise<{ readonly kind: ClusterKind; readonly open: (context: Context) => Promise<Cluster> }> {
  const flags = command.opts<OtherClusterFlags & { readonly name: string }>();
  const open = async (own: Context): Promise<Cluster> =>
    (await otherCluster(own, flags)) ?? providerOf(targetOf(own, flags.name)).cluster();
  // Of a cluster on several hosts, the lab reaches only the API through `--host`.
  const kind = flags.host ? 'api' : otherKind(flags);
  if (kind !== undefined) {
    return { kind, open };
  }
  const provider = openCluster(context, command, { acceptsAnyFolder });
  await provider.enter(entry);
  return { kind: provider.kind, open };
}

export async function selectCluster(context: Context, command: Command, choice?: Choice): Promise<Cluster> {
  return (await chooseCluster(context, command, choice)).open(context);
}

/** For the commands of `@wherry/clusters`. */
export function commandHost(context: Context): CommandHost {
  const open = (command: Command, purpose: Purpose): Promise<Cluster> => {
    const entries = {
      status: { status: command.opts() },
      logs: { acceptsAnyFolder: true, worksWhenDown: true },
      faults: { needsOnlyFolder: true },
      operate: {},
    } as const;
    return selectCluster(context, command, entries[purpose]);
  };
  return { context, withClusterFlags, open, loadActions: async () => (await import('@wherry/clusters')).actions };
}
