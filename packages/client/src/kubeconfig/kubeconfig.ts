import { withoutUndefined } from '@wherry/formats';
import { proxyUrlProblem } from '../transport/proxy-rules.ts';
import type { ServerConnection } from '../transport/undici-transport.ts';
import type { Source } from '../yaml/encoding.ts';
import { readYaml } from '../yaml/yaml.ts';

interface Named {
  readonly name?: string;
}
interface KubeconfigFile {
  readonly 'current-context'?: string;
  readonly clusters?: readonly (Named & { readonly cluster?: Readonly<Record<string, unknown>> })[];
  readonly users?: readonly (Named & { readonly user?: Readonly<Record<string, unknown>> })[];
  readonly contexts?: readonly (Named & {
    readonly context?: { readonly cluster?: string; readonly user?: string; readonly namespace?: string };
  })[];
}

export interface Kubeconfig {
  readonly connection: ServerConnection;
  /**
   * Namespace of the context.
   * @default 'default'
   */
  readonly namespace: string;
  readonly context: string;
}

/**
 * Resolves a kubeconfig's current context, or the named one.
 * @param readFile reads a file that the kubeconfig refers to; paths are relative to the kubeconfig
 * @throws when the context, its cluster or the cluster's server is missing
 */
export function loadKubeconfig(source: Source, readFile: (path: string) => string, contextName?: string): Kubeconfig {
  const file = (readYaml(source).value ?? {}) as KubeconfigFile;
  const selected = contextName ?? file['current-context'] ?? '';
  const context = file.contexts?.find(({ name }) => name === selected)?.context;
  if (context === undefined) {
    const problem =
      selected === ''
        ? 'no configuration has been provided'
        : `context was not found for specified context: ${selected}`;
    throw new Error(`Kubeconfig has no context "${selected}": invalid configuration: ${problem}`);
  }
  const cluster = file.clusters?.find(({ name }) => name === context.cluster)?.cluster;
  if (cluster === undefined) throw new Error(`Kubeconfig has no cluster "${context.cluster ?? ''}"`);
  const user = file.users?.find(({ name }) => name === context.user)?.user ?? {};
  const server = cluster['server'];
  if (typeof server !== 'string') throw new Error(`Kubeconfig's cluster "${context.cluster ?? ''}" names no server`);
  const pem = (entry: Readonly<Record<string, unknown>>, key: string): string | undefined => {
    const data = entry[`${key}-data`];
    if (typeof data === 'string') return Buffer.from(data, 'base64').toString('utf8');
    const path = entry[key];
    return typeof path === 'string' ? readFile(path) : undefined;
  };
  const token = typeof user['tokenFile'] === 'string' ? readFile(user['tokenFile']).trim() : user['token'];
  return {
    context: selected,
    namespace: context.namespace ?? 'default',
    connection: withoutUndefined({
      server,
      ca: pem(cluster, 'certificate-authority'),
      cert: pem(user, 'client-certificate'),
      key: pem(user, 'client-key'),
      token: typeof token === 'string' ? token : undefined,
      tlsServerName: typeof cluster['tls-server-name'] === 'string' ? cluster['tls-server-name'] : undefined,
      proxyUrl: proxyUrlOf(cluster['proxy-url'], context.cluster),
      insecureSkipTlsVerify: cluster['insecure-skip-tls-verify'] === true ? true : undefined,
    }),
  };
}

/** The URL may hold a password, so an error does not quote it. */
function proxyUrlOf(value: unknown, cluster = ''): string | undefined {
  if (value === undefined || value === null || value === '') return undefined;
  const problem = proxyUrlProblem(String(value));
  if (problem === undefined) return String(value);
  throw new Error(`invalid configuration: invalid 'proxy-url' for cluster "${cluster}": ${problem}`);
}
