import { request as httpRequest, type IncomingMessage } from 'node:http';
import { request as httpsRequest } from 'node:https';
import type { Clock } from '@wherry/daemon';
import { formatHostPort } from '@wherry/formats';
import type { ApiRequest } from '../request/exchange.ts';
import type { Destination, Dialer } from './dialer.ts';
import { pump, unreachable } from './send-request.ts';

export interface ProxyTarget extends Destination {
  readonly secure: boolean;
  /** A kubelet, which requires the API server's client certificate. */
  readonly kubelet?: true;
}

const RESPONSE_TIMEOUT_MS = 30_000;

/** Proxies HTTP and HTTPS requests to pods and Services. As upstream, their certificates are not verified. */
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
      const outgoing = target.secure
        ? httpsRequest(
            { ...options, createConnection: () => this.#dialer.secure(target, { rejectUnauthorized: false }) },
            resolve,
          )
        : httpRequest({ ...options, createConnection: () => this.#dialer.plain(target) }, resolve);
      const timer = this.#clock.setTimer(RESPONSE_TIMEOUT_MS, () =>
        outgoing.destroy(new Error(`no answer in ${RESPONSE_TIMEOUT_MS} ms`)),
      );
      outgoing.once('close', () => timer.cancel());
      outgoing.once('response', () => timer.cancel());
      outgoing.on('error', (cause) => reject(unreachable(target, cause)));
      void pump(incoming.bodyStream(), outgoing);
    });
  }
}
