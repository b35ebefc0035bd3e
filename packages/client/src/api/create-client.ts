import { type Metrics, systemClock } from '@wherry/daemon';
import { countedTransport } from '../transport/counted-transport.ts';
import { daemonTransport, type TransportHost } from '../transport/daemon-transport.ts';
import { withRetryAfter } from '../transport/retry-after.ts';
import { type ServerConnection, undiciTransport } from '../transport/undici-transport.ts';
import { ApiClient } from './api-client.ts';

/**
 * A client for `connection.server`, which the caller must close. It follows `Retry-After`.
 * @param metrics registry that counts its requests
 * @param daemon whose client it is; its mitigations decide how requests are sent
 */
export function createClient(connection: ServerConnection, metrics?: Metrics, daemon?: TransportHost): ApiClient {
  const transport = undiciTransport(connection);
  const counted =
    metrics === undefined ? transport : countedTransport(transport, connection.server, metrics, systemClock);
  return new ApiClient(daemon === undefined ? withRetryAfter(counted, systemClock) : daemonTransport(counted, daemon));
}
