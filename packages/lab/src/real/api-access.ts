import { type ServerConnection, undiciTransport } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import { serviceCertificate } from '@wherry/pki';
import type { Cluster } from '../cluster/cluster.ts';
import { nodePortUrl } from '../load/node-port-url.ts';
import { httpVisit } from './node-port.ts';
import { reloadingTransport } from './reloading-transport.ts';

/**
 * The part of a `Cluster` that reaches its API and its Services with the sockets of Node.js.
 * @param readConnection is called again after an error, since certificates may have been replaced
 */
export function apiAccess(
  readConnection: () => ServerConnection,
  clock: Clock,
): Pick<Cluster, 'connect' | 'reach' | 'certificate'> {
  return {
    async connect({ server, clients } = {}) {
      const direct = server && { server: `https://${server.addresses[0]}`, tlsServerName: 'kubernetes' };
      const connection = () => ({ ...readConnection(), ...direct });
      if (clients !== undefined) {
        return undiciTransport({ ...connection(), connectionsMax: clients });
      }
      return reloadingTransport(connection, clock);
    },
    reach: async (service, client, lost) => httpVisit(await nodePortUrl(client, service, lost)),
    certificate: (dnsName) => serviceCertificate(dnsName, clock.now()),
  };
}
