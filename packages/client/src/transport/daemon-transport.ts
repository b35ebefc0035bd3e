import { type Clock, isMitigated, type Logger, logWaitFromNow, type Mitigated } from '@wherry/daemon';
import { isWatch } from './counted-transport.ts';
import { withRetries, withRetryAfter } from './retry-after.ts';
import { isConnectionLost } from './session.ts';
import { isBroken, type Transport } from './transport.ts';

const BROKEN_RETRY = {
  kind: 'retry',
  awaits: 'api',
  reason: 'a read waited to be sent again after its connection broke',
  ms: 1_000,
} as const;

export interface TransportHost extends Mitigated {
  readonly clock: Clock;
  readonly logger: Logger;
}

/**
 * How a daemon sends its requests. With the mitigation `quick-reconnect` only watches and lists share a connection, and
 * any other request that times out closes its own.
 */
export function daemonTransport(transport: Transport, host: TransportHost): Transport {
  const { clock, logger } = host;
  return isMitigated(host, 'quick-reconnect')
    ? withRetryAfter(transport, clock)
    : clientGoTransport(transport, clock, logger);
}

/**
 * client-go sends everything over one HTTP/2 connection, and keeps that when a request times out. So a daemon whose API
 * server freezes loses its Lease, although the balancer has other servers. A GET whose connection breaks is sent again
 * each second, as if after `Retry-After`. The reflector does that for watches.
 *
 * Upstream: isErrRetryableFunc in client-go's rest/request.go.
 */
export function clientGoTransport(transport: Transport, clock: Clock, logger?: Logger): Transport {
  const shared: Transport = {
    request: (request) => transport.request({ ...request, multiplexed: true, hasClientGoTimeouts: true }),
    close: () => transport.close(),
  };
  return withRetries(shared, clock, (request, error) => {
    if (request.method !== 'GET' || isWatch(request) || !(isBroken(error) || isConnectionLost(error))) {
      return undefined;
    }
    if (logger !== undefined) {
      logWaitFromNow(logger, BROKEN_RETRY);
    }
    return BROKEN_RETRY.ms;
  });
}
