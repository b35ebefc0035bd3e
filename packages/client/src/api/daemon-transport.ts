import type { Clock, Logger, Mitigated } from '@wherry/daemon';
import { clientRules } from '../rules/mitigations.ts';
import { withRetries } from '../transport/retries.ts';
import type { Transport } from '../transport/transport.ts';

export interface TransportHost extends Mitigated {
  readonly clock: Clock;
  readonly logger: Logger;
}

/** How a daemon sends its requests. */
export function daemonTransport(transport: Transport, host: TransportHost): Transport {
  return withRetries(clientRules(host).connections.carry(transport), host.clock, host.logger);
}
