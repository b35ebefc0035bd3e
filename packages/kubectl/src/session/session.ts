import { ApiClient, type ServerConnection, type Transport, undiciTransport } from '@wherry/client';
import { headerOfText, withoutUndefined } from '@wherry/formats';
import { type Context, outcomeOf } from '../command-line/context.ts';
import type { ConnectionFlags } from '../command-line/flags.ts';
import { CommandError } from '../errors/command-error.ts';
import { describeError, isUnreachable } from '../errors/failure.ts';
import { BuiltInDiscovery, Discovery } from './discovery.ts';
import { resolveKubeconfig } from './kubeconfig.ts';
import { simulatedConfig, withHeaders } from './simulated.ts';
import { parseWarnings } from './warnings.ts';

/** A command's context, with its connection to a cluster. */
export interface Session extends Context {
  readonly client: ApiClient;
  readonly discovery: Discovery;
  /** Without the credentials of an exec plugin. */
  readonly connection: ServerConnection;
  /** The server and the current credentials, for requests that `client` does not send. May run an exec plugin. */
  readonly authenticate: () => Promise<ServerConnection>;
  /** Impersonation headers, sent with every request. */
  readonly headers: RequestHeaders;
  /** From --namespace, else from the kubeconfig's context, else `default`. */
  readonly namespace: string;
  /** Whether --namespace was given. If so, a manifest must not specify another namespace. */
  readonly namespaceGiven: boolean;
  /** There is no server: `discovery` has the built-in resources, and objects come from manifests. */
  readonly isLocal: boolean;
}

type RequestHeaders = NonNullable<ServerConnection['headers']>;

/** Opens a session, runs `work`, and closes the session. */
export async function withSession<T>(
  context: Context,
  flags: ConnectionFlags,
  work: (session: Session) => Promise<T>,
): Promise<T> {
  if (flags.local === true) return work(localSession(context, flags));
  const { simulated } = context;
  const configured = simulated === undefined ? resolveKubeconfig(context, flags) : simulatedConfig(simulated, flags);
  const { token } = flags;
  const headers = impersonation({ ...configured.impersonates, ...flags });
  const connection = {
    ...configured.connection,

    // --token replaces the client certificate, which the server would otherwise prefer.
    ...(token === undefined ? {} : { token, cert: undefined, key: undefined }),
    headers,
  } as ServerConnection;
  // As in client-go, a token or a certificate takes precedence over an exec plugin.
  const plugin =
    configured.plugin === undefined || connection.token || connection.cert
      ? undefined
      : new (await import('./exec-plugin.ts')).ExecPluginTransport(context, connection, configured.plugin);
  const authenticate = async (): Promise<ServerConnection> => {
    if (simulated !== undefined)
      throw new CommandError('this command needs real containers and connections, and the cluster is simulated');
    return plugin?.authenticate() ?? connection;
  };
  let transport: Transport =
    plugin ?? (simulated ? withHeaders(simulated.connect(), connection) : undiciTransport(connection));
  if (flags.v !== undefined || flags.requestTimeout !== undefined) {
    const { withRequestLog, withRequestTimeout } = await import('./request-flags.ts');
    transport = withRequestTimeout(
      withRequestLog(transport, context, connection, flags.v ?? '0'),
      flags.requestTimeout ?? '0',
      context.clock,
    );
  }
  const warn = (warning: string): void => {
    context.terminal.err(`Warning: ${warning}`);
    if (flags.warningsAsErrors === true) outcomeOf(context).exitCode = 1;
  };
  const client = new ApiClient(withWarnings(transport, warn));
  try {
    return await work({
      ...context,
      client,
      discovery: new Discovery(client),
      connection,
      authenticate,
      headers,
      namespace: flags.namespace || configured.namespace || 'default',
      namespaceGiven: Boolean(flags.namespace),
      isLocal: false,
    });
  } finally {
    await client.close();
  }
}

function localSession(context: Context, { namespace }: ConnectionFlags): Session {
  const refuse = () => Promise.reject(new CommandError('this needs a server, and --local contacts none'));
  const client = new ApiClient({ request: refuse, close: () => Promise.resolve() });
  return {
    ...context,
    client,
    discovery: new BuiltInDiscovery(client),
    connection: { server: '' },
    authenticate: refuse,
    headers: {},
    namespace: namespace || 'default',
    namespaceGiven: Boolean(namespace),
    isLocal: true,
  };
}

/** Wraps a transport to report each distinct server warning once. */
function withWarnings(inner: Transport, warn: (text: string) => void): Transport {
  const reported = new Set<string>();
  return {
    async request(request) {
      const response = await inner.request(request).catch((cause: unknown) => {
        if (request.signal?.aborted === true || isUnreachable(cause) || cause instanceof CommandError) throw cause;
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

function impersonation({ as, asGroup = [], asUid }: ConnectionFlags): RequestHeaders {
  if (as === undefined) {
    if (asGroup.length > 0 || asUid)
      throw new CommandError('requesting uid or groups without impersonating a user: add --as');
    return {};
  }
  return {
    'impersonate-user': headerOfText(as),
    ...withoutUndefined({ 'impersonate-uid': asUid && headerOfText(asUid) }),
    ...(asGroup.length === 0 ? {} : { 'impersonate-group': asGroup.map(headerOfText) }),
  };
}
