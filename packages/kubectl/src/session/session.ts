import { ApiClient, type ServerConnection, type Transport, withRetries } from '@wherry/client';
import { type Context, outcomeOf } from '../command-line/context.ts';
import type { ConnectionFlags } from '../command-line/flags.ts';
import { needsFiles, parseOutput } from '../command-line/output-format.ts';
import { CommandError } from '../errors/command-error.ts';
import { describeError, isUnreachable } from '../errors/failure.ts';
import { BuiltInDiscovery, Discovery } from './discovery.ts';
import type { RequestHeaders } from './impersonation.ts';
import { parseWarnings } from './warnings.ts';

/** A command's context, with its connection to a cluster. */
export interface Session extends Context {
  readonly client: ApiClient;
  readonly discovery: Discovery;
  /** The connection lacks the credentials of an exec plugin. */
  readonly connection: ServerConnection;
  /** The server and the current credentials, for requests that `client` does not send. May run an exec plugin. */
  readonly authenticate: () => Promise<ServerConnection>;
  /** Impersonation headers, sent with every request. */
  readonly headers: RequestHeaders;
  /** The namespace comes from --namespace, else from the kubeconfig's context, and is otherwise `default`. */
  readonly namespace: string;
  /** Whether --namespace was given. If so, a manifest must not specify another namespace. */
  readonly namespaceGiven: boolean;
  /** There is no server: `discovery` has the built-in resources, and objects come from manifests. */
  readonly isLocal: boolean;
}

/** Opens a session, runs `work`, and closes the session. */
export async function withSession<T>(
  context: Context,
  flags: ConnectionFlags & { readonly output?: string },
  work: (session: Session) => Promise<T>,
): Promise<T> {
  // Nothing may be written if the result could not be printed.
  if (needsFiles(flags.output)) {
    parseOutput(flags.output, context.machine);
  }
  if (flags.local === true) {
    return work(localSession(context, flags));
  }
  const connected = await context.machine.connect(context, flags);
  const { connection, authenticate } = connected;
  let transport = withRetries(connected.transport, context.clock);
  if (flags.v !== undefined || flags.requestTimeout !== undefined) {
    const { withRequestLog, withRequestTimeout } = await import('./request-flags.ts');
    // The log shows each attempt, and the timeout covers them all.
    const logged = withRequestLog(connected.transport, context, connected, flags.v ?? '0');
    transport = withRequestTimeout(withRetries(logged, context.clock), flags.requestTimeout ?? '0', context.clock);
  }
  const warn = (warning: string): void => {
    context.terminal.err(`Warning: ${warning}`);
    if (flags.warningsAsErrors === true) {
      outcomeOf(context).exitCode = 1;
    }
  };
  const client = new ApiClient(withWarnings(withDefaultSignal(transport, context.signal), warn));
  try {
    return await work({
      ...context,
      client,
      discovery: new Discovery(client),
      connection,
      authenticate,
      headers: connection.headers ?? {},
      namespace: flags.namespace || connected.namespace || 'default',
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

/** Lets the signal end each request that has none of its own, so that a server that does not answer cannot hold the command. */
function withDefaultSignal(inner: Transport, signal: AbortSignal): Transport {
  return {
    request: (request) => inner.request({ ...request, signal: request.signal ?? signal }),
    close: () => inner.close(),
  };
}

/** Wraps a transport to report each distinct server warning once. */
function withWarnings(inner: Transport, warn: (text: string) => void): Transport {
  const reported = new Set<string>();
  return {
    async request(request) {
      const response = await inner.request(request).catch((cause: unknown) => {
        if (request.signal?.aborted === true || isUnreachable(cause) || cause instanceof CommandError) {
          throw cause;
        }
        // For example an untrusted certificate, or a server without TLS.
        throw new CommandError(`Unable to connect to the server: ${describeError(cause)}`, { cause, plain: true });
      });
      for (const warning of parseWarnings(response.headers['warning'])) {
        if (!reported.has(warning)) {
          warn(warning);
        }
        reported.add(warning);
      }
      return response;
    },
    close: () => inner.close(),
  };
}
