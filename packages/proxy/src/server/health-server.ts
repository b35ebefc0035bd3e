// Upstream: pkg/proxy/healthcheck/proxy_health.go.

import { createServer } from 'node:http';
import { closerOf, listenOn, type OpsServer } from '@wherry/daemon';

export interface ProxyHealth {
  /** False when programming fails or lags, so that load balancers avoid the node. */
  readonly healthy: boolean;
  /** False while the Node is being deleted. */
  readonly nodeEligible: boolean;
  readonly lastUpdated: string | undefined;
  readonly currentTime: string;
  /** Why it is not healthy. */
  readonly reason?: string | undefined;
  readonly proxyMode?: string;
  readonly networkPolicy?: { readonly enforced: boolean; readonly reason?: string };
}

/**
 * Serves kube-proxy's `/livez` and `/healthz`; the latter also fails while the Node is being deleted. Also serves
 * `/proxyMode`, which kube-proxy has only on its metrics port.
 * @param host undefined for all addresses of the node
 */
export async function startHealthServer(
  host: string | undefined,
  port: number,
  currentHealth: () => ProxyHealth,
): Promise<OpsServer> {
  const server = createServer((request, response) => {
    const path = new URL(request.url ?? '/', 'http://proxy').pathname;
    if (path === '/proxyMode') {
      response.end(currentHealth().proxyMode);
      return;
    }
    if (path !== '/healthz' && path !== '/livez') {
      response.writeHead(404);
      response.end('404 page not found\n');
      return;
    }
    const { healthy, nodeEligible, ...details } = currentHealth();
    const isOk = healthy && (path === '/livez' || nodeEligible);
    response.writeHead(isOk ? 200 : 503, { 'content-type': 'application/json', 'x-content-type-options': 'nosniff' });
    response.end(JSON.stringify({ ...details, ...(path === '/healthz' ? { nodeEligible } : {}) }));
  });
  const close = closerOf(server);
  return { address: await listenOn(server, { port, host }), close };
}
