import { type IncomingMessage, type ServerResponse, STATUS_CODES } from 'node:http';
import type { Duplex } from 'node:stream';
import { TLSSocket } from 'node:tls';
import type { Clock, Logger, Random } from '@wherry/daemon';
import { isClosedByPeer } from '@wherry/daemon';
import { responseHead } from '@wherry/formats';
import type { Dispatcher } from 'undici';
import { forward, type Message, type Outcome } from '../forward/forward.ts';
import { type ClientFacts, changedHeaders, requestHeaders, responseHeaders } from '../forward/headers.ts';
import { forwardUpgrade } from '../forward/upgrade.ts';
import type { Destination } from '../routing/endpoints.ts';
import { hostOf, matchRequest, pathOf } from '../routing/match.ts';
import type { RoutingTable } from '../routing/routing-table.ts';
import { type Backend, changePath, chooseBackend, locationOf, type Target } from '../routing/target.ts';
import type { RequestMetrics } from './request-metrics.ts';

/** Endpoints tried for one request. */
const TRIES_MAX = 3;

export interface RouterOptions {
  readonly table: (scheme: 'http' | 'https') => RoutingTable;
  readonly destinationOf: (backend: Backend) => Destination;
  readonly connections: Dispatcher;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: RequestMetrics;
  /** Whether each request is logged. */
  readonly accessLog: boolean;
}

interface RoutedRequest {
  readonly target: Target | undefined;
  readonly backend: Backend | undefined;
  readonly client: ClientFacts;
  readonly startMs: number;
}

interface LocalResponse {
  readonly status: number;
  readonly message: string;
  readonly headers?: Readonly<Record<string, string | string[]>>;
}

/** A route's timeout has expired. */
class RouteTimeoutError extends Error {
  override readonly name = 'LateError';
}

/** Routes each request to an endpoint of the Service that matches its host and path. */
export class RequestRouter {
  readonly #options: RouterOptions;
  /** The round-robin position of each list of endpoints. */
  readonly #nextIndex = new WeakMap<readonly string[], number>();

  constructor(options: RouterOptions) {
    this.#options = options;
  }

  /** Never rejects: an error becomes the response. */
  async handle(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const routed = this.#route(request);
    const found = this.#origins(routed, request);
    if ('status' in found) {
      refuse(response, found);
      this.#record(request, routed, found.status);
      return;
    }
    const message = messageOf(request, routed);
    let outcome: Outcome | undefined;
    for (const origin of found) {
      outcome = await this.#attempt(origin, request, routed, message, response);
      if (outcome.kind !== 'failed' || !outcome.maySendAgain || outcome.error instanceof RouteTimeoutError) {
        break;
      }
    }
    if (outcome === undefined) {
      return;
    }
    // An endpoint may close a kept connection just as it is used again, so the last one gets a second attempt.
    if (outcome.kind === 'failed' && outcome.maySendAgain && isClosedByPeer(outcome.error)) {
      outcome = await this.#attempt(outcome.origin, request, routed, message, response);
    }
    if (outcome.kind !== 'failed') {
      const error = outcome.kind === 'broken' ? outcome.error : undefined;
      this.#record(request, routed, outcome.status, outcome.origin, error);
      return;
    }
    const { error } = outcome;
    const isTimeout =
      error instanceof RouteTimeoutError || ('code' in error && error.code === 'UND_ERR_HEADERS_TIMEOUT');
    const refusal = isTimeout ? { status: 504, message: 'Gateway Timeout' } : { status: 502, message: 'Bad Gateway' };
    refuse(response, refusal);
    this.#record(request, routed, refusal.status, outcome.origin, outcome.error);
  }

  /** Like `handle`, for Upgrade requests. */
  async upgrade(request: IncomingMessage, client: Duplex, head: Buffer): Promise<void> {
    client.on('error', () => client.destroy());
    const routed = this.#route(request);
    const found = this.#origins(routed, request);
    let refusal: LocalResponse = { status: 502, message: 'Bad Gateway' };
    let failure: unknown;
    if ('status' in found) {
      refusal = found;
    } else {
      const message = messageOf(request, routed);
      for (const origin of found) {
        try {
          const status = await forwardUpgrade(origin, request, message, client, head);
          this.#record(request, routed, status, origin);
          return;
        } catch (error) {
          failure = error;
        }
      }
    }
    const headers = { ...refusal.headers, connection: 'close', 'content-length': '0' };
    client.end(responseHead(`${refusal.status} ${STATUS_CODES[refusal.status]}`, headers));
    this.#record(request, routed, refusal.status, undefined, failure);
  }

  #route(request: IncomingMessage): RoutedRequest {
    const { clock, random, table } = this.#options;
    const { socket } = request;
    const client: ClientFacts = {
      address: (socket.remoteAddress ?? '').replace(/^::ffff:/, ''),
      host: request.headers.host ?? '',
      port: socket.localPort ?? 0,
      scheme: socket instanceof TLSSocket ? 'https' : 'http',
      requestId: random.uuid().replaceAll('-', ''),
    };
    const target = matchRequest(table(client.scheme), hostOf(client.host), pathOf(request.url), request);
    const backend = target === undefined ? undefined : chooseBackend(target, () => random.next());
    return { target, backend, client, startMs: clock.monotonicMs() };
  }

  /** Forwards the request to one endpoint, within the route's timeouts. */
  async #attempt(
    origin: string,
    request: IncomingMessage,
    { target, startMs }: RoutedRequest,
    message: Omit<Message, 'limit'>,
    response: ServerResponse,
  ): Promise<Outcome> {
    const { connections, clock } = this.#options;
    const limits = target?.handling?.limits;
    if (limits === undefined) {
      return forward(connections, origin, request, { ...message, limit: undefined }, response);
    }
    const { requestMs, attemptMs } = limits;
    const limitMs = Math.max(0, Math.min(attemptMs, requestMs - (clock.monotonicMs() - startMs)));
    const controller = new AbortController();
    const onTimeout = () => controller.abort(new RouteTimeoutError(`not answered in ${Math.round(limitMs)} ms`));
    const timer = limitMs === Infinity ? undefined : clock.setTimer(limitMs, onTimeout);
    const outcome = await forward(connections, origin, request, { ...message, limit: controller.signal }, response);
    timer?.cancel();
    return outcome;
  }

  /** The endpoints to try, in round-robin order, or the response to send instead. */
  #origins({ target, backend, client }: RoutedRequest, request: IncomingMessage): readonly string[] | LocalResponse {
    if (target === undefined) {
      return { status: 404, message: 'no Ingress or HTTPRoute matches this request' };
    }
    if (target.refusal !== undefined) {
      return { status: 403, message: target.refusal };
    }
    const { redirect, path, responseHeaders: changes } = target.handling ?? {};
    if (redirect !== undefined) {
      const { scheme, port } = client;
      const original = { scheme, port, host: hostOf(client.host), url: request.url ?? '/' };
      const location = locationOf(redirect, path, original);
      return { status: redirect.status, message: location, headers: responseHeaders({ location }, changes) };
    }
    if (backend === undefined) {
      return { status: 500, message: 'the route of this request has no valid backend' };
    }
    const destination = this.#options.destinationOf(backend);
    if (destination.kind === 'unavailable') {
      return { status: 503, message: destination.why };
    }
    const { origins } = destination;
    const index = this.#nextIndex.get(origins) ?? this.#options.random.integer(origins.length);
    this.#nextIndex.set(origins, (index + 1) % origins.length);
    return [...origins.slice(index), ...origins.slice(0, index)].slice(0, TRIES_MAX);
  }

  #record(request: IncomingMessage, routed: RoutedRequest, status: number, origin?: string, error?: unknown): void {
    const { clock, logger, metrics, accessLog } = this.#options;
    const { backend, client } = routed;
    const durationMs = clock.monotonicMs() - routed.startMs;
    metrics.answered(backend, status, durationMs);
    if (!accessLog && error === undefined) {
      return;
    }
    const fields = {
      client: client.address,
      method: request.method,
      host: client.host,
      url: request.url,
      status,
      durationMs: Math.round(durationMs),
      ingress: backend?.ingress,
      service: backend?.service,
      endpoint: origin,
      requestId: client.requestId,
    };
    if (error === undefined) {
      logger.info(fields, 'request');
    } else {
      logger.warn({ ...fields, err: error }, 'request failed');
    }
  }
}

/** The request as it is sent to the backend. */
function messageOf(
  { rawHeaders, url = '/' }: IncomingMessage,
  { target, client }: RoutedRequest,
): Omit<Message, 'limit'> {
  const { path, requestHeaders: changes, responseHeaders: responseChanges } = target?.handling ?? {};
  return {
    url: path === undefined ? url : changePath(url, path),
    headers: changedHeaders(requestHeaders(rawHeaders, client), changes),
    responseChanges,
  };
}

function refuse(response: ServerResponse, { status, message, headers }: LocalResponse): void {
  if (response.destroyed) {
    return;
  }
  // The rest of the request body is not read, so the connection cannot be reused.
  response.writeHead(status, { ...headers, 'content-type': 'text/plain; charset=utf-8', connection: 'close' });
  // With a string, Node would encode the headers as UTF-8 too.
  response.end(Buffer.from(`${status} ${message}\n`));
}
