import type { Transport } from '@wherry/client';
import type { SimulatedCluster } from '@wherry/simulation';

/**
 * The console's connection. After a request without an answer it opens a new one, which the balancer gives to a healthy
 * API server. Otherwise the console would show the failure of one server as that of the cluster.
 */
export function consoleTransport(cluster: SimulatedCluster): Transport {
  let current = cluster.transport();
  return {
    async request(request) {
      try {
        return await current.request(request);
      } catch (error) {
        // The old connection ends with its last watch.
        current = cluster.transport();
        throw error;
      }
    },
    close: () => current.close(),
  };
}
