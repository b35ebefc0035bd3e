import { STATUS_CODES } from 'node:http';
import { commandTransport, proxyFromEnvironment, type ServerConnection } from '@wherry/client';
import type { Context } from '../command-line/context.ts';
import type { ConnectionFlags } from '../command-line/flags.ts';
import type { Connection } from '../command-line/machine.ts';
import type { ExecPluginTransport } from '../session/exec-plugin.ts';
import { impersonation } from '../session/impersonation.ts';
import { resolveKubeconfig } from '../session/resolve-kubeconfig.ts';

/** Connects to the server of the kubeconfig. */
export async function connect(context: Context, flags: ConnectionFlags): Promise<Connection> {
  const configured = resolveKubeconfig(context, flags);
  const { token } = flags;
  const { server, proxyUrl } = configured.connection;
  const connection = {
    ...configured.connection,
    proxyUrl: proxyUrl ?? proxyFromEnvironment(server, context.environment),
    // --token replaces the client certificate, which the server would otherwise prefer.
    ...(token === undefined ? {} : { token, cert: undefined, key: undefined }),
    headers: impersonation({ ...configured.impersonates, ...flags }),
  } as ServerConnection;
  // As in client-go, a token or a certificate takes precedence over an exec plugin.
  let plugin: ExecPluginTransport | undefined;
  if (configured.plugin !== undefined && !connection.token && !connection.cert) {
    const execPlugin = await import('../session/exec-plugin.ts');
    plugin = new execPlugin.ExecPluginTransport(context, connection, configured.plugin);
  }
  return {
    connection,
    transport: plugin ?? commandTransport(connection),
    authenticate: async () => plugin?.authenticate() ?? connection,
    namespace: configured.namespace,
    statusText: (code) => STATUS_CODES[code],
  };
}
