// Upstream: k8s.io/client-go/tools/clientcmd/client_config.go.
import { existsSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { type Kubeconfig, loadKubeconfig } from '@wherry/client';
import { isObject, messageOf, withoutUndefined } from '@wherry/formats';
import type { Context } from '../command-line/context.ts';
import type { ConnectionFlags } from '../command-line/flags.ts';
import { CommandError } from '../errors/command-error.ts';
import { chooseCluster } from './chosen-cluster.ts';
import {
  type Fields,
  listedKubeconfigs,
  type MergedKubeconfig,
  mergeKubeconfigs,
  pemFile,
  selectedContext,
  withPathsFrom,
} from './kubeconfig.ts';

type Place = Omit<Context, 'machine'>;

function kubeconfigInUse(context: Place, flags: ConnectionFlags): MergedKubeconfig {
  return mergeKubeconfigs(chooseCluster(context, flags, 'api').kubeconfigs, flags.server !== undefined);
}

/** The kubeconfigs that `config` shows and changes. They need not exist. */
export function kubeconfigsToEdit(context: Place, flags: ConnectionFlags): MergedKubeconfig {
  return mergeKubeconfigs(chooseCluster(context, flags, 'files').kubeconfigs, true);
}

/** The files that a change of the kubeconfig locks. As in client-go, those of $KUBECONFIG need not exist. */
export function kubeconfigsToLock(context: Place, flags: ConnectionFlags): readonly string[] {
  const listed = flags.kubeconfig ? [] : listedKubeconfigs(context).filter((path) => existsSync(dirname(path)));
  return [...listed, ...chooseCluster(context, flags, 'files').kubeconfigs];
}

/**
 * The path of the kubeconfig that defines the cluster in use.
 * @throws CommandError if there is none
 */
export function kubeconfigFile(context: Place, flags: ConnectionFlags): string {
  const { file, pathOf } = kubeconfigInUse(context, flags);
  return pathOf('clusters', flags.cluster || selectedContext(file, flags)?.context?.cluster);
}

export interface ResolvedKubeconfig extends Kubeconfig {
  /** The user's `exec`, the folder of the file that has it, and the fields of the cluster. */
  readonly plugin?: { readonly exec: Fields; readonly folder: string; readonly cluster: Fields };
  /** Whom the user's entry impersonates. */
  readonly impersonates: Pick<ConnectionFlags, 'as' | 'asGroup' | 'asUid'>;
}

/** The selected context, with the flags that override it. A relative path in an entry starts at the file that defines the entry. */
export function resolveKubeconfig(context: Place, flags: ConnectionFlags): ResolvedKubeconfig {
  const { file, pathOf } = kubeconfigInUse(context, flags);
  const selected = selectedContext(file, flags);
  const clusterName = flags.cluster || selected?.context?.cluster;
  const userName = (typeof flags.user === 'string' && flags.user) || selected?.context?.user;
  const clusterEntry = file.clusters?.find(({ name }) => name === clusterName)?.cluster;
  const userEntry = file.users?.find(({ name }) => name === userName);
  if (flags.cluster && clusterEntry === undefined) {
    throw new CommandError(`cluster "${clusterName}" does not exist`);
  }
  if (userName === flags.user && userName && userEntry === undefined) {
    throw new CommandError(`auth info "${userName}" does not exist`);
  }
  if (!flags.server) {
    context.checkKubeconfig?.(pathOf('clusters', clusterName));
  }
  const folder = dirname(pathOf('users', userName));
  const cluster = {
    ...withPathsFrom(dirname(pathOf('clusters', clusterName)), clusterEntry ?? {}),
    ...clusterOverrides(flags),
  };
  const user = { ...withPathsFrom(folder, userEntry?.user ?? {}), ...userOverrides(flags) };
  const name = flags.context || file['current-context'] || '';
  const needsContext = flags.context || !(flags.server || flags.cluster);
  // What is missing is left out, so that `loadKubeconfig` reports it.
  const lacksContext = selected === undefined && needsContext;
  const lacksCluster = clusterEntry === undefined && !flags.server;
  const minimal = {
    contexts: lacksContext ? [] : [{ name, context: { ...selected?.context, cluster: clusterName, user: userName } }],
    clusters: lacksCluster ? [] : [{ name: clusterName, cluster }],
    users: [{ name: userName, user }],
  };
  try {
    const loaded = loadKubeconfig(JSON.stringify(minimal), (path) => readFileSync(path, 'utf8'), name);
    const { exec, as, 'as-groups': asGroup, 'as-uid': asUid } = user;
    const impersonates = withoutUndefined({ as, asGroup, asUid }) as ResolvedKubeconfig['impersonates'];
    return { ...loaded, impersonates, ...(isObject(exec) ? { plugin: { exec, folder, cluster } } : {}) };
  } catch (cause) {
    throw new CommandError(`${pathOf('contexts', selected?.name)}: ${messageOf(cause)}`, { cause });
  }
}

function clusterOverrides({
  server,
  tlsServerName,
  proxyUrl,
  insecureSkipTlsVerify,
  certificateAuthority,
}: ConnectionFlags): Fields {
  return {
    ...(insecureSkipTlsVerify ? { 'certificate-authority': undefined, 'certificate-authority-data': undefined } : {}),
    ...(certificateAuthority
      ? { ...pemFile('certificate-authority', certificateAuthority), 'insecure-skip-tls-verify': false }
      : {}),
    ...withoutUndefined({
      server: server || undefined,
      'tls-server-name': tlsServerName,
      'proxy-url': proxyUrl || undefined,
      'insecure-skip-tls-verify': insecureSkipTlsVerify,
    }),
  };
}

function userOverrides({ clientCertificate, clientKey }: ConnectionFlags): Fields {
  return { ...pemFile('client-certificate', clientCertificate), ...pemFile('client-key', clientKey) };
}
