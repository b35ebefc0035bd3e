import { ApiClient, SwitchingTransport, type Transport } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import type { LabCluster } from '../cluster/lab-cluster.ts';

/** A client that survives certificate rotation: it reloads its credentials after a connection error or a 401. */
export async function reloadingClient(cluster: Pick<LabCluster, 'connection'>, clock: Clock): Promise<ApiClient> {
  return new ApiClient(await reloadingTransport(cluster, clock));
}

export async function reloadingTransport(cluster: Pick<LabCluster, 'connection'>, clock: Clock): Promise<Transport> {
  let current = await cluster.connection();
  const transport = new SwitchingTransport(current, clock);
  const reload = async (): Promise<void> => {
    const found = await cluster.connection();
    if (found.ca !== current.ca || found.cert !== current.cert) transport.use(found);
    current = found;
  };
  return {
    async request(request) {
      const response = await transport.request(request).catch(async (error: unknown) => {
        await reload();
        throw error;
      });
      if (response.status === 401) await reload();
      return response;
    },
    close: () => transport.close(),
  };
}
