import type { Metrics } from '@wherry/daemon';
import type { Transport } from './transport.ts';

/** Counts requests in client-go's `rest_client_requests_total`. Call it at most once per registry. */
export function countedTransport(transport: Transport, server: string, metrics: Metrics): Transport {
  const { host } = new URL(server);
  const requests = metrics.counter(
    'rest_client_requests_total',
    'Number of HTTP requests, partitioned by status code, method, and host.',
    ['code', 'host', 'method'],
  );
  return {
    request: async (request) => {
      const { method } = request;
      try {
        const response = await transport.request(request);
        requests.inc({ code: String(response.status), host, method });
        return response;
      } catch (error) {
        requests.inc({ code: '<error>', host, method });
        throw error;
      }
    },
    close: () => transport.close(),
  };
}
