// Upstream: k8s.io/apiserver/pkg/server/config.go, DefaultBuildHandlerChain.

import { badRequest, forbidden, internalError, StatusError } from '@wherry/api';
import type { Clock, Logger, Random } from '@wherry/daemon';
import type { ExtensionProxy } from '../aggregation/extension-proxy.ts';
import type { Auditor, AuditTrail } from '../audit/auditor.ts';
import type { AuthMetrics } from '../auth/auth-metrics.ts';
import type { Authenticator } from '../auth/authenticate.ts';
import { type Authorizer, attributesOf, forbiddenText } from '../auth/authorizer.ts';
import { impersonated } from '../auth/impersonate.ts';
import type { UserInfo } from '../auth/user.ts';
import {
  isPretty,
  negotiate,
  negotiateStream,
  type ObjectForm,
  plainJson,
  type Representation,
} from '../codecs/negotiate.ts';
import { messageOf } from '../codecs/protobuf/messages.ts';
import { statusResponse, textResponse, warningHeaders } from '../codecs/respond.ts';
import { type RequestLimiter, unlimited } from '../flowcontrol/max-in-flight.ts';
import type { Registry, RequestContext } from '../registry/context.ts';
import type { CustomKinds } from '../registry/custom/custom-kinds.ts';
import { refuseWatchList } from '../registry/options.ts';
import type { ApiRequest, ApiResponse, Handle } from '../request/exchange.ts';
import { LatencyTracker } from '../request/latency-tracker.ts';
import {
  isLongRunning,
  isMutating,
  isTrue,
  MalformedPath,
  parseRequestInfo,
  type RequestInfo,
} from '../request/request-info.ts';
import { pageNotFound } from '../request/router-errors.ts';
import { deprecationOf } from '../resources/deprecation.ts';
import type { KindTable, ServedKind } from '../resources/served-kind.ts';
import type { compress as gzip } from './compress.ts';
import { deadlineMs, withDeadline } from './deadline.ts';
import type { Dispatcher } from './dispatch.ts';
import type { Routes } from './non-resource-routes.ts';
import type { ObservedRequest, RequestMetrics } from './request-metrics.ts';

export interface HandlerOptions {
  readonly authenticator: Authenticator;
  readonly authorizer: Authorizer;
  readonly limits: RequestLimiter;
  readonly kinds: KindTable;
  readonly customKinds: CustomKinds;
  readonly registry: Registry;
  readonly dispatcher: Dispatcher;
  readonly routes: Routes;
  readonly extensions: ExtensionProxy;
  readonly metrics: RequestMetrics;
  readonly authMetrics: AuthMetrics;
  /** Undefined when auditing is off. */
  readonly auditor: Auditor | undefined;
  readonly compress?: typeof gzip | undefined;
  readonly disabledGates?: ReadonlySet<string> | undefined;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

const noQuery = new URLSearchParams();
const allForms: readonly ObjectForm[] = ['object', 'table', 'partial'];
const objectOnly: readonly ObjectForm[] = ['object'];
const withoutTable: readonly ObjectForm[] = ['object', 'partial'];

/**
 * The handler chain: request info, audit, authentication, impersonation, flow control, authorization, then the
 * aggregator, a non-resource route or a resource's verb.
 */
export function createHandler(options: HandlerOptions): Handle {
  const { clock, metrics, logger, random } = options;
  const compress = options.disabledGates?.has('APIResponseCompression') ? undefined : options.compress;
  return async (request, signal) => {
    const startedMs = clock.monotonicMs();
    const auditId = request.header('audit-id') ?? random.uuid();
    const query = request.query === '' ? noQuery : new URLSearchParams(request.query);
    let info: RequestInfo;
    try {
      info = parseRequestInfo(request.method, request.path, query);
    } catch (error) {
      if (!(error instanceof MalformedPath)) {
        throw error;
      }
      const malformed = badRequest(error.message, { cause: error });
      const response = statusResponse(malformed, errorRepresentation(request, query));
      response.headers['audit-id'] = auditId;
      return response;
    }
    const warnings: string[] = [];
    const headers: Record<string, string> = {};
    const trail = options.auditor?.begin(auditId, request, info);
    const latency = new LatencyTracker();
    let response: ApiResponse;
    try {
      response = await serve(options, request, info, query, { warnings, headers, trail, latency }, signal);
    } catch (error) {
      response = errorResponse(error, request, info, query, logger);
    }
    trail?.finish(response);
    if (trail?.delivery instanceof Promise) await trail.delivery;
    response.headers['audit-id'] = auditId;
    Object.assign(response.headers, headers);
    response.headers['cache-control'] ??= 'no-cache, private';
    if (warnings.length > 0) {
      response.headers['warning'] = warningHeaders(warnings);
    }
    const known = forMetrics(info, options.kinds);
    const observed = {
      info: known.info,
      deprecation: known.deprecation,
      request,
      elapsedMs: () => clock.monotonicMs() - startedMs,
      delayedMs: () => latency.totalMs,
    };
    const encoded = compress?.(request, response) ?? response;
    return metrics.observe(observed, encoded instanceof Promise ? await encoded : encoded, signal);
  };
}

/** Drops unknown resources and subresources from the request info, so that clients cannot create metric labels. */
function forMetrics(info: RequestInfo, kinds: KindTable): Pick<ObservedRequest, 'info' | 'deprecation'> {
  const { group, version, resource, subresource } = info;
  const kind = info.isResourceRequest ? kinds.find(group, version, resource) : undefined;
  if (kind === undefined) {
    const nothing = { isResourceRequest: false, group: '', version: '', resource: '', subresource: '' };
    return { info: { ...info, ...nothing }, deprecation: undefined };
  }
  const isKnown = subresource === '' || kind.resource.subresources.some(({ name }) => name === subresource);
  return { info: isKnown ? info : { ...info, subresource: '' }, deprecation: deprecationOf(kind) };
}

/** Audit or authorization failed. Upstream's responsewriters.InternalError answers in plain text, without a Status. */
class FilterError extends Error {}

function errorResponse(
  error: unknown,
  request: ApiRequest,
  info: RequestInfo,
  query: URLSearchParams,
  logger: Logger,
): ApiResponse {
  if (error instanceof FilterError) {
    logger.warn({ err: error, method: request.method, path: info.path }, 'request failed');
    const uri = request.query === '' ? request.path : `${request.path}?${request.query}`;
    return textResponse(500, `Internal Server Error: ${JSON.stringify(uri)}: ${error.message}\n`);
  }
  const representation = errorRepresentation(request, query);
  if (error instanceof StatusError) {
    if (error.code >= 500) {
      logger.warn({ err: error, method: request.method, path: info.path }, 'request failed');
    }
    return statusResponse(error, representation);
  }
  logger.error({ err: error, method: request.method, path: info.path }, 'unhandled error in request');
  return statusResponse(internalError(error instanceof Error ? error.message : String(error)), representation);
}

/** Errors use the encoding that the client accepts, and JSON if it accepts none of ours. */
function errorRepresentation(request: ApiRequest, query: URLSearchParams): Representation {
  try {
    return negotiate(request.header('accept'), isPretty(request, query), objectOnly);
  } catch {
    return plainJson;
  }
}

/** Collected while the request is served, and reported with errors as well. */
interface RequestState {
  readonly warnings: string[];
  readonly headers: Record<string, string>;
  readonly trail: AuditTrail | undefined;
  readonly latency: LatencyTracker;
}

async function serve(
  options: HandlerOptions,
  received: ApiRequest,
  info: RequestInfo,
  query: URLSearchParams,
  { warnings, headers, trail, latency }: RequestState,
  signal: AbortSignal,
): Promise<ApiResponse> {
  const longRunning = isLongRunning(info.verb, info.subresource);
  const timeoutMs = longRunning ? Number.POSITIVE_INFINITY : deadlineMs(query, info.verb);
  const { clock, metrics, authorizer } = options;
  const caller = await authenticated(options, received);
  const request = trail?.setCaller(caller) ?? received;
  if (trail?.delivery instanceof Promise && !(await trail.delivery)) {
    trail.abandon();
    throw new FilterError('failed to store audit event');
  }
  // Not `settled`, so that a request without webhooks needs no closure and no await.
  const user =
    authorizer.settle === undefined
      ? impersonated(request, caller, authorizer)
      : await authorizer.settle(() => impersonated(request, caller, authorizer));
  trail?.setImpersonatedUser(user);
  // A watch holds its seats only until it is established. Other long-running requests take none.
  const arrivedMs = clock.monotonicMs();
  const permit =
    longRunning && info.verb !== 'watch' ? unlimited : await options.limits.enter(user, info, query, signal);
  latency.add(clock.monotonicMs() - arrivedMs);
  Object.assign(headers, permit.headers);
  const terminated = (code: number) => metrics.terminated(forMetrics(info, options.kinds).info, request, code);
  if (!permit.admitted) {
    terminated(429);
    return textResponse(429, 'Too many requests, please try again later.\n', { 'retry-after': '1' });
  }
  const ended = metrics.begin(isMutating(info.verb));
  try {
    if (authorizer.settle === undefined) authorize(options, user, info, query);
    else await authorizer.settle(() => authorize(options, user, info, query));
    const extensionServer = options.extensions.serverOf(info.path);
    if (extensionServer !== undefined) {
      return await options.extensions.serve(extensionServer, request, user, signal);
    }
    if (!info.isResourceRequest) {
      return (await options.routes.answer(request, query)) ?? textResponse(404, '404 page not found\n');
    }
    const endsAtMs = clock.monotonicMs() + timeoutMs;
    const response = serveResource(options, { request, info, query, user, warnings, signal, endsAtMs, latency, trail });
    return await (longRunning ? response : withDeadline(response, clock, timeoutMs, () => terminated(504)));
  } finally {
    ended();
    permit.leave();
  }
}

async function authenticated(
  { authenticator, authMetrics, clock }: HandlerOptions,
  request: ApiRequest,
): Promise<UserInfo> {
  try {
    const user = await authenticator.authenticate(request);
    authMetrics.authenticated(request.peer, clock.now());
    return user;
  } catch (error) {
    authMetrics.authenticationFailed();
    throw error;
  }
}

function authorize(
  { authorizer, authMetrics }: HandlerOptions,
  user: UserInfo,
  info: RequestInfo,
  query: URLSearchParams,
): void {
  const attributes = attributesOf(user, info);
  const labelSelector = authorizer.settle && query.get('labelSelector');
  const decision = authorizer.authorize(labelSelector ? { ...attributes, labelSelector } : attributes);
  authMetrics.decided(decision);
  if (decision.error !== undefined) throw new FilterError(decision.error);
  if (decision.kind !== 'allow') {
    const groupResource = info.isResourceRequest ? { group: info.group, resource: info.resource } : undefined;
    throw forbidden(groupResource, info.name, forbiddenText(attributes, decision.reason));
  }
}

async function serveResource(
  options: HandlerOptions,
  partial: Omit<RequestContext, 'registry' | 'kind' | 'representation'>,
): Promise<ApiResponse> {
  const { request, info, query } = partial;
  const { group, version, resource: name } = info;
  const kind = options.kinds.find(group, version, name) ?? (await options.customKinds.find(group, version, name));
  if (kind === undefined) {
    // As upstream, only built-in groups answer with a Status.
    return options.kinds.hasGroup(info.group) && !options.kinds.isCustomGroup(info.group)
      ? statusResponse(pageNotFound(), errorRepresentation(request, query))
      : textResponse(404, '404 page not found\n');
  }
  if (info.verb === 'watch' && options.disabledGates?.has('WatchList')) refuseWatchList(query);
  const representation = negotiateRepresentation(request, info, query, kind);
  return options.dispatcher.dispatch({ ...partial, registry: options.registry, kind, representation });
}

function negotiateRepresentation(
  request: ApiRequest,
  info: RequestInfo,
  query: URLSearchParams,
  kind: ServedKind,
): Representation {
  if (isLongRunning('', info.subresource)) {
    // Proxied responses keep the content type that the node or pod gave them.
    return plainJson;
  }
  const supportsTable = tableSubresources.has(info.subresource);
  const forms = !supportsTable || !hasTable(kind) ? objectOnly : isWatchList(info, query) ? withoutTable : allForms;
  const accept = request.header('accept');
  const offer = {
    hasMessage: messageOf(kind.apiVersion, kind.resource.kind) !== undefined,
    isCollection: info.verb === 'list',
  };
  return info.verb === 'watch'
    ? negotiateStream(accept, forms, offer)
    : negotiate(accept, isPretty(request, query), forms, offer);
}

/** A WatchList request (KEP-3157), for which upstream offers no Table. */
function isWatchList({ verb }: RequestInfo, query: URLSearchParams): boolean {
  return verb === 'watch' && isTrue(query.get('sendInitialEvents')) && isTrue(query.get('allowWatchBookmarks'));
}

/** The subresources that can be shown as a Table; '' is the object itself. */
const tableSubresources: ReadonlySet<string> = new Set(['', 'status', 'scale']);

/** Reviews and bindings are not stored, so they have no Table. */
function hasTable({ storedKind, resource: { verbs } }: ServedKind): boolean {
  return storedKind !== undefined || verbs.includes('list');
}
