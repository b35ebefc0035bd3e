import type { Host } from '@wherry/daemon';
import type { ApiClient } from '../api/api-client.ts';
import { type ConnectionSource, daemonConnection } from '../kubeconfig/daemon-connection.ts';
import { createReloadingClient } from '../kubeconfig/reloading-client.ts';
import type { ServerConnection } from '../transport/undici-transport.ts';

export interface DaemonClient {
  readonly client: ApiClient;
  /** The credentials that were read last. */
  connection(): ServerConnection;
}

/**
 * The client of a daemon that may run in a pod. It reads its credentials again, since the kubelet replaces a pod's token
 * before that expires. It is closed with the host's scope.
 * @param kubeconfig empty for the pod's ServiceAccount
 */
export function connectDaemon(
  kubeconfig: string,
  { environment = {}, userAgent }: Pick<ConnectionSource, 'environment'> & { readonly userAgent: string },
  { clock, logger, scope, faults }: Host,
): DaemonClient {
  // Only this call logs the kubeconfig's unknown keys.
  let latest = daemonConnection(kubeconfig, { environment, logger });
  const read = (): ServerConnection => {
    latest = daemonConnection(kubeconfig, { environment });
    return { ...latest, userAgent };
  };
  return { client: createReloadingClient({ read, clock, logger, scope, faults }), connection: () => latest };
}
