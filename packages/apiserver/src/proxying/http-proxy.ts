import type { IncomingMessage } from 'node:http';
import type { Clock } from '@wherry/daemon';
import { formatHostPort } from '@wherry/formats';
import type { ApiRequest } from '../request/exchange.ts';
import { connectInTime, type Destination, type Dialer, unverifiedTls } from './dialer.ts';
import { openRequest, pump, unreachable } from './send-request.ts';

export interface ProxyTarget extends Destination {
  readonly secure: boolean;
  /** A kubelet, which requires the API server's client certificate. */
  readonly kubelet?: true;
}

/** Proxies requests to pods and Services. As upstream, certificates are not verified, and a response may take any time. */
export class HttpProxy {
  readonly #dialer: Dialer;
  readonly #clock: Clock;

  constructor(dialer: Dialer, clock: Clock) {
    this.#dialer = dialer;
    this.#clock = clock;
  }

  request(
    target: ProxyTarget,
    incoming: ApiRequest,
    path: string,
    headers: Record<string, readonly string[]>,
    signal: AbortSignal,
  ): Promise<IncomingMessage> {
    return new Promise((resolve, reject) => {
      const options = {
        host: target.host,
        port: target.port,
        method: incoming.method,
        path,
        headers: { ...headers, host: formatHostPort(target.host, target.port) } as Record<string, string | string[]>,
        signal,
      };
      const createConnection = () =>
        connectInTime(target, target.secure ? unverifiedTls() : undefined, this.#dialer, this.#clock);
      const outgoing = openRequest(target.secure ? 'https' : 'http', { ...options, createConnection });
      outgoing.once('response', resolve);
      outgoing.on('error', (cause) => reject(unreachable(target, cause)));
      void pump(incoming.bodyStream(), outgoing);
    });
  }
}
