import { existsSync, readFileSync } from 'node:fs';
import { delimiter, dirname, join, resolve } from 'node:path';
import {
  ApiClient,
  type Kubeconfig,
  loadKubeconfig,
  type ServerConnection,
  type Transport,
  undiciTransport,
} from '@wherry/client';
import { messageOf } from '@wherry/formats';
import type { Context } from '../command-line/context.ts';
import type { ConnectionFlags } from '../command-line/flags.ts';
import { CommandError } from '../errors/command-error.ts';
import { describeError, isUnreachable } from '../errors/failure.ts';
import { Discovery } from './discovery.ts';
import { parseWarnings } from './warnings.ts';

/** A command's context, with its connection to a cluster. */
export interface Session extends Context {
  readonly client: ApiClient;
  readonly discovery: Discovery;
  readonly connection: ServerConnection;
  /** Impersonation headers, sent with every request. */
  readonly headers: RequestHeaders;
  /** From --namespace, else from the kubeconfig's context, else `default`. */
  readonly namespace: string;
  /** Whether --namespace was given. If so, a manifest must not specify another namespace. */
  readonly namespaceGiven: boolean;
}

type RequestHeaders = NonNullable<ServerConnection['headers']>;

/** Opens a session, runs `work`, and closes the session. */
export async function withSession<T>(
  context: Context,
  flags: ConnectionFlags,
  work: (session: Session) => Promise<T>,
): Promise<T> {
  const configured = readKubeconfig(kubeconfigFile(context, flags), flags.context);
  const { server, token } = flags;
  const connection: ServerConnection = {
    ...configured.connection,
    ...(server === undefined ? {} : { server }),
    // --token replaces the client certificate, which the server would otherwise prefer.
    ...(token === undefined ? {} : { token, cert: undefined, key: undefined }),
  } as ServerConnection;
  const headers = impersonation(flags);
  const client = new ApiClient(
    withWarnings(undiciTransport({ ...connection, userAgent: 'wherry', headers }), (warning) =>
      context.terminal.err(`Warning: ${warning}`),
    ),
  );
  try {
    return await work({
      ...context,

      client,
      discovery: new Discovery(client),
      connection,
      headers,
      namespace: flags.namespace ?? configured.namespace,
      namespaceGiven: flags.namespace !== undefined,
    });
  } finally {
    await client.close();
  }
}

/** Wraps a transport to report each distinct server warning once. */
function withWarnings(inner: Transport, warn: (text: string) => void): Transport {
  const reported = new Set<string>();
  return {
    async request(request) {
      const response = await inner.request(request).catch((cause: unknown) => {
        if (request.signal?.aborted === true || isUnreachable(cause)) throw cause;
        // For example an untrusted certificate, or a server without TLS.
        throw new CommandError(`Unable to connect to the server: ${describeError(cause)}`, { cause, plain: true });
      });
      for (const warning of parseWarnings(response.headers['warning'])) {
        if (!reported.has(warning)) warn(warning);
        reported.add(warning);
      }
      return response;
    },
    close: () => inner.close(),
  };
}

function impersonation({ as, asGroup = [] }: ConnectionFlags): RequestHeaders {
  if (as === undefined) {
    if (asGroup.length > 0) throw new CommandError('requesting groups without impersonating a user: add --as');
    return {};
  }
  return { 'impersonate-user': as, ...(asGroup.length === 0 ? {} : { 'impersonate-group': [...asGroup] }) };
}

/** The path of the kubeconfig to use. @throws CommandError if there is none */
export function kubeconfigFile(context: Context, flags: ConnectionFlags): string {
  if (flags.kubeconfig !== undefined) return flags.kubeconfig;
  const listed = context.environment['KUBECONFIG']?.split(delimiter).filter((path) => path !== '') ?? [];
  const first = listed.find((path) => existsSync(path));
  if (first !== undefined) return first;
  if (listed.length > 0) throw new CommandError(`KUBECONFIG names ${listed.join(', ')}, which does not exist`);
  const cluster = context.environment['WHERRY_CLUSTER'] || undefined;
  const clusterKubeconfig = join(context.home, cluster ?? 'default', 'kubeconfig');
  context.checkClusterFormat(dirname(clusterKubeconfig));
  // With WHERRY_CLUSTER set, never fall back to a kubeconfig that may point to another cluster.
  const candidates =
    cluster === undefined
      ? [clusterKubeconfig, join(context.environment['HOME'] ?? '/', '.kube', 'config')]
      : [clusterKubeconfig];
  const found = candidates.find((path) => existsSync(path));
  if (found === undefined && cluster !== undefined)
    throw new CommandError(`WHERRY_CLUSTER names the cluster "${cluster}", which does not exist: ${clusterKubeconfig}`);
  if (found === undefined)
    throw new CommandError('No cluster is configured: start one with "wherry up", or set KUBECONFIG');
  return found;
}

function readKubeconfig(file: string, contextName: string | undefined): Kubeconfig {
  let bytes: Uint8Array;
  try {
    bytes = readFileSync(file);
  } catch (cause) {
    throw new CommandError(`Cannot read the kubeconfig ${file}`, { cause });
  }
  const readRelative = (path: string): string => readFileSync(resolve(dirname(file), path), 'utf8');
  try {
    return loadKubeconfig(bytes, readRelative, contextName);
  } catch (cause) {
    throw new CommandError(`${file}: ${messageOf(cause)}`, { cause });
  }
}
