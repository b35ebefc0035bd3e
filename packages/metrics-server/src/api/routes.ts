// Authorizes and answers each request.

import { forbidden, internalError, methodNotSupported, statusErrorOf, unauthorized } from '@wherry/api';
import type { Access, AccessAttributes, Caller } from '@wherry/client';
import { type Health, type Logger, levelOfFailure, type Metrics } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { answer, documentAt, type Sources, type Target, targetOf, verbOf } from './handler.ts';
import { GROUP, VERSION } from './resources.ts';

export interface Serving {
  readonly access: Access;
  readonly sources: Sources;
  readonly health: Health;
  readonly metrics: Metrics;
  readonly logger: Logger;
}

export interface Request {
  readonly method: string;
  readonly url: string;
  readonly accept: string | undefined;
  /** Authenticates the request. Health checks need no caller. */
  caller(): Promise<Caller | undefined>;
}

export interface Response {
  readonly status: number;
  readonly contentType: string;
  readonly body: string;
}

/** Upstream's default. A single check, such as `/healthz/ping`, is not among them. */
const alwaysAllowedPaths: readonly string[] = ['/healthz', '/readyz', '/livez'];

/** Never rejects: a failure becomes a Status. */
export function respond(request: Request, serving: Serving): Promise<Response> {
  return route(request, serving).catch((error: unknown) => {
    const statusError = statusErrorOf(error);
    if (statusError === undefined) {
      serving.logger[levelOfFailure(error)]({ err: error }, 'a request failed');
    }
    const failure = statusError ?? internalError(messageOf(error));
    return json(failure.code, failure.status);
  });
}

async function route(request: Request, { access, health, metrics, sources }: Serving): Promise<Response> {
  const { pathname, searchParams } = new URL(request.url, 'https://metrics-server');
  const target = targetOf(pathname);
  if (!alwaysAllowedPaths.includes(pathname)) {
    await authorize(request, pathname, target, access);
  }
  const healthy = await health.answer(pathname, searchParams.has('verbose'));
  if (healthy !== undefined) {
    return { ...healthy, contentType: 'text/plain; charset=utf-8' };
  }
  // The request was authorized for its own verb. Without this check, the permission to delete would allow reading.
  if (target !== undefined && request.method !== 'GET') {
    throw methodNotSupported({ group: GROUP, resource: target.resource }, request.method.toLowerCase());
  }
  if (pathname === '/metrics' || pathname === '/metrics/slis') {
    const body = pathname === '/metrics' ? await metrics.registry.metrics() : health.slis();
    return { status: 200, contentType: metrics.registry.contentType, body };
  }
  const found = (target && answer(sources, target, searchParams, request.accept ?? '')) ?? documentAt(pathname);
  return found === undefined
    ? { status: 404, contentType: 'text/plain', body: '404 page not found\n' }
    : json(200, found);
}

/** @throws StatusError */
async function authorize(request: Request, path: string, target: Target | undefined, access: Access): Promise<void> {
  const caller = await request.caller();
  if (caller === undefined) {
    throw unauthorized();
  }
  const verb = target === undefined || request.method !== 'GET' ? request.method.toLowerCase() : verbOf(target);
  const permission = await access.permit(caller, attributesOf(path, target, verb));
  if (permission.allowed) {
    return;
  }
  const denial =
    target === undefined
      ? `User ${JSON.stringify(caller.name)} cannot ${verb} path ${JSON.stringify(path)}`
      : `User ${JSON.stringify(caller.name)} cannot ${verb} resource "${target.resource}" in API group "${GROUP}"`;
  const about = target && { group: GROUP, resource: target.resource };
  throw forbidden(about, target?.name ?? '', permission.reason === '' ? denial : `${denial}: ${permission.reason}`);
}

function attributesOf(path: string, target: Target | undefined, verb: string): AccessAttributes {
  if (target === undefined) {
    return { nonResourceAttributes: { path, verb } };
  }
  const { resource, namespace, name } = target;
  return { resourceAttributes: { group: GROUP, version: VERSION, resource, namespace, name, verb } };
}

function json(status: number, value: object): Response {
  return { status, contentType: 'application/json', body: JSON.stringify(value) };
}
