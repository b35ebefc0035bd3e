// The one place that turns the flags of a command into a `Cluster`.
import type { CommandHost, Purpose } from '@wherry/clusters/commands';
import { type Context, type OtherClusterFlags, otherKind, withClusterFlags } from '@wherry/clusters/home';
import type { Cluster, ClusterKind } from '@wherry/lab';
import type { Command } from 'commander';
import { openCluster, providerOf, targetOf } from './open.ts';
import type { Entry } from './provider.ts';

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
  // Through `--host`, the lab reaches only the API of a cluster on several hosts.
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

/** The host on which the commands of `@wherry/clusters` run. */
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
