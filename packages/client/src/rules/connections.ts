// These rules decide which connections carry a daemon's requests.
import type { Transport } from '../transport/transport.ts';

export interface ConnectionUse {
  carry(transport: Transport): Transport;
  /**
   * Chooses the client for the Lease.
   * @param shared is on the connections of the daemon's main client
   * @param connect opens further ones
   */
  forLease<Client>(shared: Client, connect: () => Client): Client;
}

/**
 * client-go sends everything over one HTTP/2 connection, and keeps that when a request times out. So a daemon whose API
 * server freezes loses its Lease, although the balancer has other servers.
 */
export const oneConnection: ConnectionUse = {
  carry: (transport) => ({
    request: (request) => transport.request({ ...request, multiplexed: true, hasClientGoTimeouts: true }),
    close: () => transport.close(),
  }),
  forLease: (shared) => shared,
};

/**
 * Only watches and lists share a connection, and any other request that times out closes its own. The Lease has a pool
 * of its own, so that a renewal does not wait for a connection behind thousands of other writes.
 */
export const pooledConnections: ConnectionUse = {
  carry: (transport) => transport,
  forLease: (_shared, connect) => connect(),
};
