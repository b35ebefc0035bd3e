// Upstream: DirectClientConfig in k8s.io/client-go/tools/clientcmd.
import { withoutUndefined } from '@wherry/formats';
import { pemOf, type ReadFile, readCredentials } from '../credentials/credentials.ts';
import type { ClientCredentials, ServerConnection } from '../transport/undici-transport.ts';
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

/**
 * Resolves a kubeconfig's current context, or the named one.
 * @param readFile reads a file that the kubeconfig refers to; paths are relative to the kubeconfig
 * @throws when the context, its cluster or the cluster's server is missing, or a field is wrong
 */
export function loadKubeconfig(source: Source, readFile: ReadFile, contextName?: string): Kubeconfig {
  // As in kubectl, unknown fields are ignored.
  const file = decodeKubeconfig(source, () => undefined);
  const { context, namespace, cluster, user } = selectContext(file, contextName);
  return { context, namespace, connection: connectionOf(cluster, readCredentials(user, readFile), readFile) };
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
    const problem = 'invalid configuration: no configuration has been provided';
    throw new Error(`Kubeconfig has no cluster "${clusterName}": a context must name one of the clusters (${problem})`);
  }
  const { server } = cluster;
  if (!server) {
    throw new Error(`Kubeconfig's cluster "${clusterName}" names no server`);
  }
  const user = named(file.users, userName)?.user ?? {};
  const problems = [...userProblems(userName, user), ...clusterProblems(clusterName, cluster)];
  if (problems.length > 0) {
    throw new Error(`invalid configuration: ${problems.join('; ')}`);
  }
  return { context: contextName, namespace: namespace || 'default', cluster: { ...cluster, server }, user };
}

/** @throws Error if the CA's file cannot be read */
export function connectionOf(
  cluster: SelectedContext['cluster'],
  credentials: ClientCredentials,
  readFile: ReadFile,
): ServerConnection {
  const { 'certificate-authority-data': data, 'certificate-authority': path } = cluster;
  const ca = pemOf('certificate-authority', data, path, readFile);
  const insecureSkipTlsVerify = cluster['insecure-skip-tls-verify'] || undefined;
  const hasCertificate = credentials.cert !== undefined || credentials.certificateSource !== undefined;
  const scheme = ca !== undefined || hasCertificate || insecureSkipTlsVerify ? 'https' : 'http';
  return withoutUndefined({
    server: cluster.server.includes('://') ? cluster.server : `${scheme}://${cluster.server}`,
    ca,
    ...credentials,
    tlsServerName: cluster['tls-server-name'] || undefined,
    insecureSkipTlsVerify,
    proxyUrl: cluster['proxy-url'] || undefined,
  });
}
