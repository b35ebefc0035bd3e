import type { Host } from '@wherry/daemon';
import type { ApiClient } from '../api/api-client.ts';
import { createClient } from '../api/create-client.ts';
import { type ConnectionSource, daemonConnection } from '../kubeconfig/daemon-connection.ts';
import { type ServerConnection, tokenOf } from '../transport/undici-transport.ts';

export interface DaemonClient {
  readonly client: ApiClient;
  /** Returns the connection with the token that is current now. */
  connection(): ServerConnection;
}

/**
 * The client of a daemon that needs no `Platform`. It is closed with the host's scope.
 * @param kubeconfig empty for the pod's ServiceAccount
 */
export function connectDaemon(
  kubeconfig: string,
  { environment = {}, userAgent }: Pick<ConnectionSource, 'environment'> & { readonly userAgent: string },
  host: Host,
): DaemonClient {
  const connection = daemonConnection(kubeconfig, { environment }, host);
  const client = createClient({ ...connection, userAgent, faults: host.faults }, undefined, host);
  host.scope.onClose(() => client.close());
  return {
    client,
    connection() {
      const token = tokenOf(connection);
      return token === undefined ? connection : { ...connection, token };
    },
  };
}
