import { type Clock, type FaultInjector, type Logger, type Metrics, pause, type Scope } from '@wherry/daemon';
import { ApiClient } from '../api/api-client.ts';
import { countedTransport } from '../transport/counted-transport.ts';
import { withRetryAfter } from '../transport/retry-after.ts';
import { SwitchingTransport } from '../transport/switching-transport.ts';
import { type ServerConnection, undiciTransport } from '../transport/undici-transport.ts';

/** Interval between reads of the files. Certificates are renewed long before they expire. */
const RELOAD_INTERVAL_MS = 30_000;

export interface ReloadingClientOptions {
  /** Reads the connection from its files. */
  readonly read: () => ServerConnection;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly scope: Scope;
  readonly faults?: FaultInjector | undefined;
  /** The registry that counts its requests. */
  readonly metrics?: Metrics;
  readonly connect?: typeof undiciTransport;
}

/**
 * A client that reloads its credentials from files when another process, such as the node's kubelet, rotates them. It
 * is closed with the scope.
 * @throws the error of the first `read`; later errors are logged, and the current credentials stay in use
 */
export function createReloadingClient(options: ReloadingClientOptions): ApiClient {
  const { read, clock, logger, scope, faults, metrics } = options;
  let current = read();
  const transport = new SwitchingTransport({ ...current, faults }, clock, options.connect ?? undiciTransport);
  scope.onClose(() => transport.close());
  scope.run('reload credentials', async (signal) => {
    while (await pause(clock, RELOAD_INTERVAL_MS, signal)) {
      try {
        const next = read();
        if (JSON.stringify(next) === JSON.stringify(current)) continue;
        transport.use({ ...next, faults });
        current = next;
        logger.info({ server: next.server }, 'new credentials for the API server');
      } catch (error) {
        logger.warn({ err: error }, 'cannot read the credentials for the API server, keeping those in use');
      }
    }
  });
  const counted = metrics ? countedTransport(transport, current.server, metrics, clock) : transport;
  return new ApiClient(withRetryAfter(counted, clock));
}
