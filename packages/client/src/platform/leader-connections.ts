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
  return isMitigated(host, 'quick-reconnect') ? pools(connect) : oneConnection(connect);
}

/**
 * client-go sends everything over one HTTP/2 connection, and keeps that when a request times out. So a daemon whose API
 * server freezes loses its Lease, although the balancer has other servers.
 */
function oneConnection(connect: LeaderConnections['connect']): LeaderConnections {
  return {
    connect: (options) => connect(options).intercepted((request, send) => send({ ...request, multiplexed: true })),
    forElection: (main, userAgent) => main.withHeaders({ 'user-agent': userAgent }),
  };
}

/**
 * The mitigation `quick-reconnect`: a request that times out closes its HTTP/1.1 connection. The Lease has a pool of
 * its own, so that its renewals do not wait for a connection behind thousands of other writes.
 */
function pools(connect: LeaderConnections['connect']): LeaderConnections {
  return { connect, forElection: (_main, userAgent) => connect({ userAgent }) };
}
