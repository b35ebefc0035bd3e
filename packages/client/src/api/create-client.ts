import { type Metrics, systemClock } from '@wherry/daemon';
import { countedTransport } from '../transport/counted-transport.ts';
import { type ServerConnection, undiciTransport } from '../transport/undici-transport.ts';
import { ApiClient } from './api-client.ts';

/**
 * A client for `connection.server`, which the caller must close.
 * @param metrics registry that counts its requests
 */
export function createClient(connection: ServerConnection, metrics?: Metrics): ApiClient {
  const transport = undiciTransport(connection);
  return new ApiClient(
    metrics === undefined ? transport : countedTransport(transport, connection.server, metrics, systemClock),
  );
}
