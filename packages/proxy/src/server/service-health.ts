// Upstream: pkg/proxy/healthcheck/service_health.go.

import { createServer } from 'node:http';
import { closerOf, type Logger } from '@wherry/daemon';
import { addressOf } from '../plan/addresses.ts';
import type { HealthCheck } from '../plan/health-check.ts';

/** Health checks are short and infrequent, so more concurrent connections than this are not health checks. */
const CONNECTIONS_MAX = 100;

interface Served {
  readonly close: () => Promise<void>;
  check: HealthCheck;
}

/** Serves the healthCheckNodePort of each Service that has one. */
export class ServiceHealth {
  readonly #served = new Map<string, Served>();
  readonly #isHealthy: () => boolean;
  readonly #logger: Logger;

  /** @param isHealthy whether the proxy's rules are current; if they are not, every check fails */
  constructor(isHealthy: () => boolean, logger: Logger) {
    this.#isHealthy = isHealthy;
    this.#logger = logger;
  }

  /** Sets the response for a Service. Undefined closes its port. */
  update(key: string, check: HealthCheck | undefined): void {
    const served = this.#served.get(key);
    if (served !== undefined && served.check.port === check?.port) {
      served.check = check;
      return;
    }
    if (served !== undefined) {
      this.#served.delete(key);
      void served.close();
    }
    if (check !== undefined) {
      this.#open(key, check);
    }
  }

  close(): void {
    for (const { close } of this.#served.values()) {
      void close();
    }
    this.#served.clear();
  }

  #open(key: string, check: HealthCheck): void {
    const server = createServer(({ socket }, response) => {
      const { namespace, name, localEndpoints: byFamily } = served.check;
      // A dual-stack socket reports an IPv4 address as IPv4-mapped.
      const localEndpoints = byFamily[addressOf('IPv4', socket.localAddress ?? '') === undefined ? 'IPv6' : 'IPv4'];
      const serviceProxyHealthy = this.#isHealthy();
      response.writeHead(localEndpoints > 0 && serviceProxyHealthy ? 200 : 503, {
        'content-type': 'application/json',
        'x-content-type-options': 'nosniff',
        'x-load-balancing-endpoint-weight': String(localEndpoints),
      });
      response.end(JSON.stringify({ service: { namespace, name }, localEndpoints, serviceProxyHealthy }));
    });
    const served: Served = { close: closerOf(server), check };
    server.maxConnections = CONNECTIONS_MAX;
    server.on('error', (error) =>
      this.#logger.warn({ err: error, key, port: check.port }, 'Failed to start healthcheck'),
    );
    server.listen(check.port);
    this.#served.set(key, served);
  }
}
