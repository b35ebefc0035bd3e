import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';

export interface ProxyHealth {
  /** Changes are in force or young; a proxy whose rules lag behind must not attract load balancers. */
  readonly healthy: boolean;
  /** False while the node is being removed. */
  readonly nodeEligible: boolean;
  readonly lastUpdated: string | undefined;
  readonly currentTime: string;
  /** Why it is not healthy. */
  readonly reason?: string | undefined;
  readonly proxyMode?: string;
  readonly networkPolicy?: { readonly enforced: boolean; readonly reason?: string };
}

/**
 * Upstream's two probes: `/healthz` (for load balancers: also unhealthy when the node is going away) and `/livez`
 * (the process alone), both with a JSON body. Also `/proxyMode`, which upstream has beside its metrics only.
 * @param host undefined: all addresses of the node
 */
export async function startHealthServer(
  host: string | undefined,
  port: number,
  look: () => ProxyHealth,
): Promise<{ readonly address: AddressInfo; close(): Promise<void> }> {
  const server: Server = createServer((request, response) => {
    const path = new URL(request.url ?? '/', 'http://proxy').pathname;
    if (path === '/proxyMode') {
      response.end(look().proxyMode);
      return;
    }
    if (path !== '/healthz' && path !== '/livez') {
      response.writeHead(404);
      response.end('404 page not found\n');
      return;
    }
    const { healthy, nodeEligible, ...facts } = look();
    const well = healthy && (path === '/livez' || nodeEligible);
    response.writeHead(well ? 200 : 503, {
      'content-type': 'application/json',
      'x-content-type-options': 'nosniff',
    });
    response.end(JSON.stringify({ ...facts, ...(path === '/healthz' ? { nodeEligible } : {}) }));
  });
  await new Promise<void>((resolve, reject) => {
    server.once('error', (cause) =>
      reject(new Error(`Cannot listen on ${host ?? ''}:${port}: ${cause.message}`, { cause })),
    );
    server.listen(port, host, resolve);
  });
  return {
    address: server.address() as AddressInfo,
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
}
