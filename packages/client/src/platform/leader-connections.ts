import type { Mitigated } from '@wherry/daemon';
import type { ApiClient } from '../api/api-client.ts';
import { clientRules } from '../rules/mitigations.ts';
import type { ConnectOptions, Platform } from './platform.ts';

/** How a daemon that elects a leader reaches the API. */
export interface LeaderConnections {
  connect(options: ConnectOptions): ApiClient;
  /** The client for the Lease, beside the daemon's main one. */
  forElection(main: ApiClient, userAgent: string): ApiClient;
}

export function leaderConnections(host: Mitigated, platform: Platform, kubeconfig: string): LeaderConnections {
  const connect = (options: ConnectOptions) => platform.connect(kubeconfig, options);
  const { connections } = clientRules(host);
  return {
    connect,
    forElection: (main, userAgent) =>
      connections.forLease(main.withHeaders({ 'user-agent': userAgent }), () => connect({ userAgent })),
  };
}
