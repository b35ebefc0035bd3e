// The HTTPS server: authenticates, authorizes and answers each request.

import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import { forbidden, internalError, type StatusError, statusErrorOf, unauthorized } from '@wherry/api';
import { type Access, type AccessAttributes, type Authorities, callerOf } from '@wherry/client';
import {
  closerOf,
  type Health,
  type Logger,
  levelOfFailure,
  listenOn,
  type Metrics,
  serverOptions,
} from '@wherry/daemon';
import { HEADER_BYTES_MAX, messageOf } from '@wherry/formats';
import { answer, documentAt, type Sources, type Target, targetOf, verbOf } from './handler.ts';
import { GROUP, VERSION } from './resources.ts';

export interface MetricsServerOptions {
  readonly host: string;
  readonly port: number;
  /** PEM. */
  readonly tls: { readonly cert: string; readonly key: string };
  readonly authorities: Authorities;
  readonly access: Access;
  readonly sources: Sources;
  readonly health: Health;
  readonly metrics: Metrics;
  readonly logger: Logger;
}

export class MetricsServer {
  readonly #options: MetricsServerOptions;
  readonly #server: Server;
  readonly close: () => Promise<void>;
  #authorities: Authorities;

  constructor(options: MetricsServerOptions) {
    this.#options = options;
    this.#authorities = options.authorities;
    this.#server = createServer(
      { ...serverOptions(options.tls), requestCert: true, maxHeaderSize: HEADER_BYTES_MAX },
      (request, response) => {
        this.#answer(request, response).catch((error: unknown) => this.#fail(response, error));
      },
    );
    this.close = closerOf(this.#server);
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port;
  }

  /** Replaces the trusted CAs. */
  trust(authorities: Authorities): void {
    this.#authorities = authorities;
  }

  async listen(): Promise<void> {
    await listenOn(this.#server, { host: this.#options.host, port: this.#options.port });
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { health, metrics, sources } = this.#options;
    const { pathname, searchParams } = new URL(request.url ?? '/', 'https://metrics-server');
    const healthy = await health.answer(pathname, searchParams.has('verbose'));
    if (healthy !== undefined) {
      response.writeHead(healthy.status, { 'content-type': 'text/plain; charset=utf-8' }).end(healthy.body);
      return;
    }
    const target = targetOf(pathname);
    await this.#authorize(request, pathname, target);
    if (pathname === '/metrics' || pathname === '/metrics/slis') {
      const text = pathname === '/metrics' ? await metrics.registry.metrics() : health.slis();
      response.writeHead(200, { 'content-type': metrics.registry.contentType }).end(text);
      return;
    }
    const found = target && answer(sources, target, searchParams, request.headers.accept ?? '');
    const body = found ?? documentAt(pathname);
    if (body === undefined) response.writeHead(404, { 'content-type': 'text/plain' }).end('404 page not found\n');
    else json(response, 200, body);
  }

  /** @throws StatusError */
  async #authorize(request: IncomingMessage, path: string, target: Target | undefined): Promise<void> {
    const { access } = this.#options;
    const caller = await callerOf(request, this.#authorities, access);
    if (caller === undefined) throw unauthorized();
    const verb =
      target === undefined || request.method !== 'GET' ? (request.method ?? 'get').toLowerCase() : verbOf(target);
    const permission = await access.permit(caller, attributesOf(path, target, verb));
    if (permission.allowed) return;
    const denial =
      target === undefined
        ? `User ${JSON.stringify(caller.name)} cannot ${verb} path ${JSON.stringify(path)}`
        : `User ${JSON.stringify(caller.name)} cannot ${verb} resource "${target.resource}" in API group "${GROUP}"`;
    const about = target && { group: GROUP, resource: target.resource };
    throw forbidden(about, target?.name ?? '', permission.reason === '' ? denial : `${denial}: ${permission.reason}`);
  }

  #fail(response: ServerResponse, error: unknown): void {
    const statusError: StatusError | undefined = statusErrorOf(error);
    if (statusError === undefined) this.#options.logger[levelOfFailure(error)]({ err: error }, 'a request failed');
    const failure = statusError ?? internalError(messageOf(error));
    if (response.headersSent) response.destroy();
    else json(response, failure.code, failure.status);
  }
}

function attributesOf(path: string, target: Target | undefined, verb: string): AccessAttributes {
  if (target === undefined) return { nonResourceAttributes: { path, verb } };
  const { resource, namespace, name } = target;
  return { resourceAttributes: { group: GROUP, version: VERSION, resource, namespace, name, verb } };
}

function json(response: ServerResponse, status: number, value: object): void {
  response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(value));
}
