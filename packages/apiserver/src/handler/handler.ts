import {
  badRequest,
  type FieldRequirement,
  forbidden,
  internalError,
  parseFieldSelector,
  StatusError,
} from '@wherry/api';
import type { Clock, Logger, Random } from '@wherry/daemon';
import type { ExtensionProxy } from '../aggregation/extension-proxy.ts';
import type { Auditor, AuditTrail } from '../audit/auditor.ts';
import type { AccessMetrics } from '../auth/auth-metrics.ts';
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
import { type RequestLimits, unlimited } from '../flowcontrol/max-in-flight.ts';
import type { Registry, ResourceRequest } from '../registry/context.ts';
import type { CustomKinds } from '../registry/custom/custom-kinds.ts';
import type { ApiRequest, ApiResponse, Handle } from '../request/exchange.ts';
import { Delays } from '../request/latency-tracker.ts';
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
import { compress } from './compress.ts';
import { deadlineMs, withDeadline } from './deadline.ts';
import type { Dispatcher } from './dispatch.ts';
import type { Routes } from './non-resource-routes.ts';
import type { ObservedRequest, RequestMetrics } from './request-metrics.ts';

export interface HandlerOptions {
  readonly authenticator: Authenticator;
  readonly authorizer: Authorizer;
  readonly limits: RequestLimits;
  readonly kinds: KindTable;
  readonly customKinds: CustomKinds;
  readonly registry: Registry;
  readonly dispatcher: Dispatcher;
  readonly routes: Routes;
  readonly extensions: ExtensionProxy;
  readonly metrics: RequestMetrics;
  readonly access: AccessMetrics;
  /** Undefined: nobody wants to know. */
  readonly auditor: Auditor | undefined;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

const noQuery = new URLSearchParams();
const allForms: readonly ObjectForm[] = ['object', 'table', 'partial'];
const objectOnly: readonly ObjectForm[] = ['object'];
const withoutTable: readonly ObjectForm[] = ['object', 'partial'];

/** The whole way of a request: limits, who, whether, what. */
export function createHandler(options: HandlerOptions): Handle {
  const { clock, metrics, logger, random } = options;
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
      const refused = badRequest(error.message, { cause: error });
      return withHeader(statusResponse(refused, errorForm(request, query)), 'audit-id', auditId);
    }
    const warnings: string[] = [];
    const headers: Record<string, string> = {};
    const trail = options.auditor?.begin(auditId, request, info);
    const delays = new Delays();
    let response: ApiResponse;
    try {
      response = await serve(options, request, info, query, { warnings, headers, trail, delays }, signal);
    } catch (error) {
      response = refusal(error, request, info, query, logger);
    }
    trail?.answered(response);
    response = withHeader(response, 'audit-id', auditId);
    Object.assign(response.headers, headers);
    response.headers['cache-control'] ??= 'no-cache, private';
    if (warnings.length > 0) {
      response = withHeader(response, 'warning', warningHeaders(warnings));
    }
    const observed = {
      ...known(info, options.kinds),
      request,
      elapsedMs: () => clock.monotonicMs() - startedMs,
      delayedMs: () => delays.totalMs,
    };
    return metrics.observe(observed, await compress(request, response), signal);
  };
}

/** Labels of metrics are what this server serves, never what somebody made up. */
function known(info: RequestInfo, kinds: KindTable): Pick<ObservedRequest, 'info' | 'deprecation'> {
  const { group, version, resource, subresource } = info;
  const kind = info.isResourceRequest ? kinds.find(group, version, resource) : undefined;
  if (kind === undefined) {
    const nothing = { isResourceRequest: false, group: '', version: '', resource: '', subresource: '' };
    return { info: { ...info, ...nothing }, deprecation: undefined };
  }
  const isKnown = kind.resource.subresources.some(({ name }) => name === subresource);
  return { info: isKnown ? info : { ...info, subresource: '' }, deprecation: deprecationOf(kind) };
}

function refusal(
  error: unknown,
  request: ApiRequest,
  info: RequestInfo,
  query: URLSearchParams,
  logger: Logger,
): ApiResponse {
  const how = errorForm(request, query);
  if (error instanceof StatusError) {
    if (error.code >= 500) {
      logger.warn({ err: error, method: request.method, path: info.path }, 'request failed');
    }
    return statusResponse(error, how);
  }
  logger.error({ err: error, method: request.method, path: info.path }, 'request met a defect');
  return statusResponse(internalError(error instanceof Error ? error.message : String(error)), how);
}

/** A Status comes as the client takes it; one who takes nothing that we have gets JSON, not another error. */
function errorForm(request: ApiRequest, query: URLSearchParams): Representation {
  try {
    return negotiate(request.header('accept'), isPretty(request, query), objectOnly);
  } catch {
    return plainJson;
  }
}

function withHeader(response: ApiResponse, name: string, value: string | readonly string[]): ApiResponse {
  response.headers[name] = value;
  return response;
}

/** What is told with an answer, whatever it is. */
interface Remarks {
  readonly warnings: string[];
  readonly headers: Record<string, string>;
  readonly trail: AuditTrail | undefined;
  readonly delays: Delays;
}

async function serve(
  options: HandlerOptions,
  received: ApiRequest,
  info: RequestInfo,
  query: URLSearchParams,
  { warnings, headers, trail, delays }: Remarks,
  signal: AbortSignal,
): Promise<ApiResponse> {
  const longRunning = isLongRunning(info.verb, info.subresource);
  const withinMs = longRunning ? Number.POSITIVE_INFINITY : deadlineMs(query, info.verb);
  const { clock, metrics } = options;
  const caller = await authenticated(options, received);
  const request = trail?.known(caller) ?? received;
  const user = impersonated(request, caller, options.authorizer);
  trail?.actsAs(user);
  // A watch is limited until it has begun, what is passed on to a node never.
  const arrivedMs = clock.monotonicMs();
  const passage =
    longRunning && info.verb !== 'watch' ? unlimited : await options.limits.enter(user, info, query, signal);
  delays.add(clock.monotonicMs() - arrivedMs);
  Object.assign(headers, passage.headers);
  const terminated = (code: number) => metrics.terminated(known(info, options.kinds).info, request, code);
  if (!passage.admitted) {
    terminated(429);
    return textResponse(429, 'Too many requests, please try again later.\n', { 'retry-after': '1' });
  }
  const ended = metrics.begin(isMutating(info.verb));
  try {
    authorize(options, user, info, query);
    const other = options.extensions.serverOf(info.path);
    if (other !== undefined) {
      return await options.extensions.answer(other, request, user, signal);
    }
    if (!info.isResourceRequest) {
      return (await options.routes.answer(request, query)) ?? textResponse(404, '404 page not found\n');
    }
    const endsAtMs = clock.monotonicMs() + withinMs;
    const answer = resource(options, { request, info, query, user, warnings, signal, endsAtMs, delays, trail });
    return await (longRunning ? answer : withDeadline(answer, clock, withinMs, () => terminated(504)));
  } finally {
    ended();
    passage.leave();
  }
}

async function authenticated({ authenticator, access, clock }: HandlerOptions, request: ApiRequest): Promise<UserInfo> {
  try {
    const user = await authenticator.authenticate(request);
    access.authenticated(request.peer, clock.now());
    return user;
  } catch (error) {
    access.refused();
    throw error;
  }
}

function authorize(
  { authorizer, access }: HandlerOptions,
  user: UserInfo,
  info: RequestInfo,
  query: URLSearchParams,
): void {
  const attributes = attributesOf(user, info, fieldsOf(query));
  const decision = authorizer.authorize(attributes);
  access.decided(decision);
  if (decision.kind !== 'allow') {
    const about = info.isResourceRequest ? { group: info.group, resource: info.resource } : undefined;
    throw forbidden(about, info.name, forbiddenText(attributes, decision.reason));
  }
}

const noFields: readonly FieldRequirement[] = [];

function fieldsOf(query: URLSearchParams): readonly FieldRequirement[] {
  const text = query === noQuery ? null : query.get('fieldSelector');
  if (text === null || text === '') {
    return noFields;
  }
  try {
    return parseFieldSelector(text);
  } catch {
    // The list itself will refuse it, with the right words; a right that depends on it is not given.
    return noFields;
  }
}

async function resource(
  options: HandlerOptions,
  asked: Omit<ResourceRequest, 'registry' | 'kind' | 'how'>,
): Promise<ApiResponse> {
  const { request, info, query } = asked;
  const { group, version, resource: name } = info;
  const kind = options.kinds.find(group, version, name) ?? (await options.customKinds.find(group, version, name));
  if (kind === undefined) {
    // Groups of definitions are not known to have anything else.
    return options.kinds.hasGroup(info.group) && !options.kinds.isCustomGroup(info.group)
      ? statusResponse(pageNotFound(), errorForm(request, query))
      : textResponse(404, '404 page not found\n');
  }
  const how = representation(request, info, query, kind);
  return options.dispatcher.dispatch({ ...asked, registry: options.registry, kind, how });
}

function representation(
  request: ApiRequest,
  info: RequestInfo,
  query: URLSearchParams,
  kind: ServedKind,
): Representation {
  if (isLongRunning('', info.subresource)) {
    // What is passed through from a node or a pod is in whatever form it has.
    return plainJson;
  }
  const whole = withTables.has(info.subresource);
  const forms = !whole || !hasTable(kind) ? objectOnly : isWatchList(info, query) ? withoutTable : allForms;
  const accept = request.header('accept');
  const offer = {
    hasMessage: messageOf(kind.apiVersion, kind.resource.kind) !== undefined,
    isCollection: info.verb === 'list',
  };
  return info.verb === 'watch'
    ? negotiateStream(accept, forms, offer)
    : negotiate(accept, isPretty(request, query), forms, offer);
}

/** A list that comes as a watch is for programs, which want objects: upstream makes no Table of it. */
function isWatchList({ verb }: RequestInfo, query: URLSearchParams): boolean {
  return verb === 'watch' && isTrue(query.get('sendInitialEvents')) && isTrue(query.get('allowWatchBookmarks'));
}

/** The object itself, and what shows all of it or its size. */
const withTables: ReadonlySet<string> = new Set(['', 'status', 'scale']);

/** Reviews and bindings are answered, not kept: there is nothing to make rows of. */
function hasTable({ stored, resource: { verbs } }: ServedKind): boolean {
  return stored !== undefined || verbs.includes('list');
}
