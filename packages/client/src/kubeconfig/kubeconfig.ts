// Upstream: DirectClientConfig in k8s.io/client-go/tools/clientcmd.
import { messageOf, withoutUndefined } from '@wherry/formats';
import type { ServerConnection } from '../transport/undici-transport.ts';
import type { Source } from '../yaml/encoding.ts';
import {
  clusterProblems,
  decodeKubeconfig,
  type KubeconfigCluster,
  type KubeconfigFile,
  type KubeconfigUser,
  userProblems,
} from './kubeconfig-file.ts';

export interface Kubeconfig {
  readonly connection: ServerConnection;
  /**
   * Namespace of the context.
   * @default 'default'
   */
  readonly namespace: string;
  readonly context: string;
}

/** What one context of a file names. */
export interface SelectedContext extends Omit<Kubeconfig, 'connection'> {
  readonly cluster: KubeconfigCluster & { readonly server: string };
  readonly user: KubeconfigUser;
}

type ReadFile = (path: string) => string;

/**
 * Resolves a kubeconfig's current context, or the named one.
 * @param readFile reads a file that the kubeconfig refers to; paths are relative to the kubeconfig
 * @throws when the context, its cluster or the cluster's server is missing, or a field is wrong
 */
export function loadKubeconfig(source: Source, readFile: ReadFile, contextName?: string): Kubeconfig {
  // As in kubectl, unknown fields are ignored.
  const file = decodeKubeconfig(source, () => undefined);
  const selected = selectContext(file, contextName);
  return { context: selected.context, namespace: selected.namespace, connection: connectionOf(selected, readFile) };
}

/**
 * Without a current context, the cluster and the user that have no name are used, as webhooks' kubeconfigs often have them.
 * @throws Error
 */
export function selectContext(file: KubeconfigFile, contextName = file['current-context'] ?? ''): SelectedContext {
  const named = <T extends { readonly name?: string }>(list: readonly T[] | undefined, name: string): T | undefined =>
    list?.find((entry) => (entry.name ?? '') === name);
  const entry = named(file.contexts, contextName);
  const { cluster: clusterName = '', user: userName = '', namespace } = entry?.context ?? {};
  const cluster = named(file.clusters, clusterName)?.cluster;
  if (entry === undefined && (contextName !== '' || cluster === undefined)) {
    const problem =
      contextName === ''
        ? 'no configuration has been provided'
        : `context was not found for specified context: ${contextName}`;
    const advice = 'current-context must be the name of one of the contexts, which names one of the clusters';
    throw new Error(`Kubeconfig has no context "${contextName}": invalid configuration: ${problem} (${advice})`);
  }
  if (cluster === undefined) {
    throw new Error(`Kubeconfig has no cluster "${clusterName}": a context must name one of the clusters`);
  }
  const { server } = cluster;
  if (!server) throw new Error(`Kubeconfig's cluster "${clusterName}" names no server`);
  const user = named(file.users, userName)?.user ?? {};
  const problems = [...userProblems(userName, user), ...clusterProblems(clusterName, cluster)];
  if (problems.length > 0) throw new Error(`invalid configuration: ${problems.join('; ')}`);
  return { context: contextName, namespace: namespace || 'default', cluster: { ...cluster, server }, user };
}

/** @throws Error that names the field whose file cannot be read */
export function connectionOf({ cluster, user }: SelectedContext, readFile: ReadFile): ServerConnection {
  const read = (field: string, path: string): string => {
    try {
      return readFile(path);
    } catch (cause) {
      throw new Error(`unable to read ${field} ${path}: ${messageOf(cause)}`, { cause });
    }
  };
  const pem = (field: string, data: string | undefined, path: string | undefined): string | undefined => {
    if (data) return Buffer.from(data, 'base64').toString('utf8');
    return path ? read(field, path) : undefined;
  };
  const ca = pem('certificate-authority', cluster['certificate-authority-data'], cluster['certificate-authority']);
  const cert = pem('client-certificate', user['client-certificate-data'], user['client-certificate']);
  const insecureSkipTlsVerify = cluster['insecure-skip-tls-verify'] || undefined;
  const scheme = ca || cert || insecureSkipTlsVerify ? 'https' : 'http';
  return withoutUndefined({
    server: cluster.server.includes('://') ? cluster.server : `${scheme}://${cluster.server}`,
    ca,
    cert,
    key: cert && pem('client-key', user['client-key-data'], user['client-key']),
    token: user.tokenFile ? read('tokenFile', user.tokenFile).trim() : user.token || undefined,
    tlsServerName: cluster['tls-server-name'] || undefined,
    insecureSkipTlsVerify,
    proxyUrl: cluster['proxy-url'] || undefined,
  });
}
