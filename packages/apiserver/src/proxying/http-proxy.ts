import { request as httpRequest, type IncomingMessage } from 'node:http';
import { request as httpsRequest } from 'node:https';
import type { Clock } from '@wherry/daemon';
import { formatHostPort } from '@wherry/formats';
import type { ProxyTarget } from '../registry/subresources/proxy-target.ts';
import type { ApiRequest } from '../request/exchange.ts';
import type { Dialer } from './dialer.ts';
import { pump, unreachable } from './send-request.ts';

const ANSWER_MS_MAX = 30_000;

/** Plain HTTP(S) requests to pods and services; their certificates mean nothing to us, as upstream. */
export class HttpProxy {
  readonly #dialer: Dialer;
  readonly #clock: Clock;

  constructor(dialer: Dialer, clock: Clock) {
    this.#dialer = dialer;
    this.#clock = clock;
  }

  request(
    target: ProxyTarget,
    from: ApiRequest,
    path: string,
    headers: Record<string, readonly string[]>,
    signal: AbortSignal,
  ): Promise<IncomingMessage> {
    return new Promise((resolve, reject) => {
      const options = {
        host: target.host,
        port: target.port,
        method: from.method,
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
      const patience = this.#clock.setTimer(ANSWER_MS_MAX, () =>
        outgoing.destroy(new Error(`no answer in ${ANSWER_MS_MAX} ms`)),
      );
      outgoing.once('close', () => patience.cancel());
      outgoing.once('response', () => patience.cancel());
      outgoing.on('error', (cause) => reject(unreachable(target, cause)));
      void pump(from.bodyStream(), outgoing);
    });
  }
}
