import { ApiClient, SwitchingTransport } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import type { LabCluster } from '../cluster.ts';

/** A client that outlives its certificates: when a request fails or is not believed, it looks for newer ones. */
export async function lastingClient(cluster: Pick<LabCluster, 'connection'>, clock: Clock): Promise<ApiClient> {
  let known = await cluster.connection();
  const transport = new SwitchingTransport(known, clock);
  const lookAgain = async (): Promise<void> => {
    const found = await cluster.connection();
    if (found.ca !== known.ca || found.cert !== known.cert) transport.use(found);
    known = found;
  };
  return new ApiClient({
    async request(request) {
      const response = await transport.request(request).catch(async (error: unknown) => {
        await lookAgain();
        throw error;
      });
      if (response.status === 401) await lookAgain();
      return response;
    },
    close: () => transport.close(),
  });
}
