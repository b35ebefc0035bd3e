// HTTP calls to servers that the administrator configured: OIDC issuers, and webhooks that a kubeconfig describes.
// Upstream: k8s.io/apiserver/pkg/util/webhook/webhook.go.

import { Agent as HttpAgent, request as httpRequest, type IncomingMessage, type RequestOptions } from 'node:http';
import { request as httpsRequest } from 'node:https';
import { type CredentialsHost, followConnection, type ServerConnection, tokenOf } from '@wherry/client';
import { type Clock, goErrorText, isClosedByPeer, type Metrics, pause, TlsAgent, TlsClient } from '@wherry/daemon';
import { formatDuration, HEADER_BYTES_MAX, isObject, type JsonObject, messageOf } from '@wherry/formats';
import { ClientMetrics } from '../request/client-metrics.ts';
import { cleanPath } from './address.ts';
import { ResponseError, readResponse } from './response.ts';

const RESPONSE_BYTES_MAX = 1 << 20;
/** The limit applies to each endpoint. Further calls wait for a connection while their timeout runs. */
const CONNECTIONS_MAX = 1_000;
const IDLE_MS_MAX = 90_000;
const ATTEMPTS_MAX = 5;
export const WEBHOOK_TIMEOUT_MS = 30_000;

export interface PostOptions {
  /** The timeout covers all attempts together. */
  readonly timeoutMs?: number;
  /** The pause before the second attempt; each further one is half as long again. */
  readonly backoffMs?: number;
  /** Retries after every failure, and lets each attempt have the whole timeout. The response's body is ignored. */
  readonly isDelivery?: boolean;
  /** Ends the retries. */
  readonly signal?: AbortSignal;
}

export interface EndpointHost extends CredentialsHost {
  readonly metrics?: Metrics;
}

export class Endpoint {
  readonly #url: URL;
  readonly #clock: Clock;
  readonly #metrics: ClientMetrics | undefined;
  readonly #options: RequestOptions;
  readonly #connection: ServerConnection;

  /** @throws Error for a URL that is not HTTP or HTTPS */
  constructor(connection: ServerConnection, clock: Clock, metrics?: Metrics) {
    this.#metrics = metrics && ClientMetrics.of(metrics);
    const { server } = connection;
    this.#connection = connection;
    const url = URL.parse(server);
    if (url === null || !/^https?:$/.test(url.protocol)) {
      throw new Error(`${server} is not an HTTP or HTTPS URL`);
    }
    const pool = { keepAlive: true, maxSockets: CONNECTIONS_MAX, timeout: IDLE_MS_MAX };
    const agent = () => new TlsAgent(new TlsClient(connection), pool);
    const headers = { accept: 'application/json, */*', 'user-agent': 'kube-apiserver' };
    this.#url = url;
    this.#clock = clock;
    // As in client-go, credentials are sent only over TLS.
    this.#options =
      url.protocol === 'http:'
        ? { agent: new HttpAgent(pool), headers }
        : {
            agent: agent(),
            headers: { ...headers, ...connection.headers },
          };
  }

  /**
   * @param namedBy the flag or the field that has the path
   * @throws Error that names the file
   */
  static ofKubeconfig(path: string, host: EndpointHost, namedBy: string): Endpoint {
    try {
      const connection = followConnection(path, host);
      if (connection.proxyUrl !== undefined) {
        throw new Error('the field "proxy-url" is not supported');
      }
      return new Endpoint(connection, host.clock, host.metrics);
    } catch (error) {
      throw new Error(`${namedBy}: Cannot use the webhook's kubeconfig ${path}: ${messageOf(error)}`);
    }
  }

  /** @param onText gets the body of a successful response, before that is parsed */
  get(timeoutMs: number, onText?: (text: string) => void): Promise<JsonObject> {
    return this.#call(this.#url, undefined, timeoutMs, false, onText);
  }

  /**
   * Posts JSON. It tries again after a transient failure.
   * @throws Error
   */
  async post(body: string, options: PostOptions = {}): Promise<JsonObject> {
    const { timeoutMs = WEBHOOK_TIMEOUT_MS, backoffMs = 500, isDelivery = false } = options;
    const url = new URL(this.#url);
    url.pathname = cleanPath(url.pathname);
    url.searchParams.set('timeout', formatDuration(timeoutMs));
    const endsAtMs = this.#clock.monotonicMs() + timeoutMs;
    const remainingMs = () => (isDelivery ? timeoutMs : endsAtMs - this.#clock.monotonicMs());
    for (let attempt = 1; ; attempt++) {
      try {
        return await this.#call(url, body, remainingMs(), isDelivery);
      } catch (error) {
        const askedMs = error instanceof ResponseError ? error.retryAfterMs : undefined;
        const pauseMs = askedMs === undefined ? backoffMs * 1.5 ** (attempt - 1) : Math.min(askedMs, timeoutMs);
        const mayRetry = attempt < ATTEMPTS_MAX && (isDelivery || (isTransient(error) && pauseMs < remainingMs()));
        if (!mayRetry || !(await pause(this.#clock, pauseMs, options.signal ?? new AbortController().signal))) {
          throw error;
        }
      }
    }
  }

  async #call(
    url: URL,
    body: string | undefined,
    timeoutMs: number,
    ignoresBody: boolean,
    onText?: (text: string) => void,
  ): Promise<JsonObject> {
    const deadline = new AbortController();
    const timer = this.#clock.setTimer(timeoutMs, () => deadline.abort(new Error('context deadline exceeded')));
    let status: number | undefined;
    try {
      const response = await this.#send(url, body, deadline.signal);
      status = response.statusCode;
      if (ignoresBody && (response.statusCode ?? 0) < 300) {
        response.resume();
        return {};
      }
      const value = await readResponse(response, RESPONSE_BYTES_MAX, onText);
      if (isObject(value)) {
        return value as JsonObject;
      }
      throw new Error('the response is not a JSON object');
    } catch (error) {
      if (error instanceof ResponseError) {
        throw error;
      }
      const cause = deadline.signal.aborted ? deadline.signal.reason : error;
      const shown = `${url.origin}${url.pathname}${url.search}`;
      throw new Error(`${body === undefined ? 'Get' : 'Post'} "${shown}": ${goErrorText(cause)}`, {
        cause,
      });
    } finally {
      timer.cancel();
      this.#metrics?.count(url.host, body === undefined ? 'GET' : 'POST', status);
    }
  }

  #send(url: URL, body: string | undefined, signal: AbortSignal): Promise<IncomingMessage> {
    return new Promise((done, fail) => {
      const options = {
        ...this.#options,
        method: body === undefined ? 'GET' : 'POST',
        signal,
        maxHeaderSize: HEADER_BYTES_MAX,
      };
      const request = (url.protocol === 'http:' ? httpRequest : httpsRequest)(url, options, done);
      const token = url.protocol === 'https:' ? tokenOf(this.#connection) : undefined;
      if (token) {
        request.setHeader('authorization', `Bearer ${token}`);
      }
      if (body !== undefined) {
        request.setHeader('content-type', 'application/json');
      }
      request.on('error', (error) => {
        // The server closed an idle connection just as it was reused. Each retry uses up one pooled connection.
        if (request.reusedSocket && isClosedByPeer(error) && !signal.aborted) {
          done(this.#send(url, body, signal));
        } else {
          fail(error);
        }
      });
      request.end(body);
    });
  }
}

/** Upstream's DefaultShouldRetry. client-go takes every status from 500 on for an internal error or a timeout, except 503. */
function isTransient(error: unknown): boolean {
  if (error instanceof ResponseError) {
    return error.code === 503 ? error.retryAfterMs !== undefined : error.code === 429 || error.code >= 500;
  }
  return ((error as Error).cause as NodeJS.ErrnoException | undefined)?.code === 'ECONNRESET';
}
