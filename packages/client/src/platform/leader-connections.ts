import { isMitigated, type Mitigated } from '@wherry/daemon';
import type { ApiClient } from '../api/api-client.ts';
import type { ConnectOptions, Platform } from './platform.ts';

/** How a daemon that elects a leader reaches the API. */
export interface LeaderConnections {
  connect(options: ConnectOptions): ApiClient;
  /** The client for the Lease, beside the daemon's main one. */
  forElection(main: ApiClient, userAgent: string): ApiClient;
}

export function leaderConnections(host: Mitigated, platform: Platform, kubeconfig: string): LeaderConnections {
  const connect = (options: ConnectOptions) => platform.connect(kubeconfig, options);
  // With a pool of its own, the Lease's renewals do not wait for a connection behind thousands of other writes.
  const hasOwnPool = isMitigated(host, 'quick-reconnect');
  return {
    connect,
    forElection: (main, userAgent) =>
      hasOwnPool ? connect({ userAgent }) : main.withHeaders({ 'user-agent': userAgent }),
  };
}
