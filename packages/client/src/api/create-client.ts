import { type Metrics, systemClock } from '@wherry/daemon';
import { countedTransport } from '../transport/counted-transport.ts';
import { withRetryAfter } from '../transport/retries.ts';
import { type ServerConnection, undiciTransport } from '../transport/undici-transport.ts';
import { ApiClient } from './api-client.ts';
import { daemonTransport, type TransportHost } from './daemon-transport.ts';

/**
 * A client for `connection.server`, which the caller must close. A daemon's repeats requests as client-go does. Any
 * other follows only `Retry-After`, so that a poll sees an outage at once.
 * @param metrics registry that counts its requests
 * @param daemon whose client it is; its mitigations decide how requests are sent
 */
export function createClient(connection: ServerConnection, metrics?: Metrics, daemon?: TransportHost): ApiClient {
  const transport = undiciTransport(connection);
  const counted =
    metrics === undefined ? transport : countedTransport(transport, connection.server, metrics, systemClock);
  return new ApiClient(daemon === undefined ? withRetryAfter(counted, systemClock) : daemonTransport(counted, daemon));
}
