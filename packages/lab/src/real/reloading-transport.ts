import { type ServerConnection, SwitchingTransport, type Transport } from '@wherry/client';
import type { Clock } from '@wherry/daemon';

/** A transport that survives certificate rotation: it reloads its credentials after a connection error or a 401. */
export function reloadingTransport(readConnection: () => ServerConnection, clock: Clock): Transport {
  let current = readConnection();
  const transport = new SwitchingTransport(current, clock);
  const reload = (): void => {
    const found = readConnection();
    if (found.ca !== current.ca || found.cert !== current.cert) {
      transport.use(found);
    }
    current = found;
  };
  return {
    async request(request) {
      const response = await transport.request(request).catch((error: unknown) => {
        reload();
        throw error;
      });
      if (response.status === 401) {
        reload();
      }
      return response;
    },
    close: () => transport.close(),
  };
}
