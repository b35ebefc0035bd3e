// The filters that handler.ts lists. Upstream: k8s.io/apiserver/pkg/endpoints/filters and pkg/server/filters.

import { forbidden } from '@wherry/api';
import { isGateOn } from '@wherry/formats';
import { attributesOf, forbiddenText, retryUntilWebhooksAnswer } from '../auth/authorizer.ts';
import { anonymous } from '../auth/user.ts';
import { textResponse, warningHeaders } from '../codecs/respond.ts';
import { clientOf } from '../faults/match-client.ts';
import { unlimited } from '../flowcontrol/max-in-flight.ts';
import type { ApiResponse } from '../request/exchange.ts';
import { isLongRunning, isMutating } from '../request/request-info.ts';
import type { Filter } from './call.ts';
import { deadlineMs, queueTimeoutMs } from './deadline.ts';
import { FilterError } from './error-responses.ts';
import { metered } from './meter.ts';
import { forMetrics } from './request-labels.ts';
import { isStreamedList, untilSent } from './sent-list.ts';

export const withMetrics: Filter = async ({ clock, metrics, kinds }, { request, info, latency, signal }, next) => {
  const startedMs = clock.monotonicMs();
  const response = await next();
  const known = forMetrics(info, kinds);
  const observed = {
    info: known.info,
    deprecation: known.deprecation,
    request,
    elapsedMs: () => clock.monotonicMs() - startedMs,
    delayedMs: () => latency.totalMs,
  };
  return metrics.observe(observed, response, signal);
};

export const withCompression: Filter = async ({ compress, gates }, { request }, next) => {
  const response = await next();
  if (compress === undefined || !isGateOn({ gates }, 'APIResponseCompression')) {
    return response;
  }
  return compress(request, response);
};

/** Upstream's WithAuditInit, WithCacheControl, WithHSTS and WithWarningRecorder. */
export const withResponseHeaders: Filter = async ({ transportSecurity }, { headers, warnings }, next) => {
  const response = await next();
  Object.assign(response.headers, headers);
  response.headers['cache-control'] ??= 'no-cache, private';
  if (transportSecurity) {
    response.headers['strict-transport-security'] = transportSecurity;
  }
  if (warnings.length > 0) {
    response.headers['warning'] = warningHeaders(warnings);
  }
  return response;
};

/** This filter comes before authentication, so that a request which fails it is recorded too. */
export const withAuditOfResponse: Filter = async (_server, { audit, signal }, next) => {
  const response = await next();
  audit?.finish(response, signal);
  await audit?.flushed();
  return response;
};

export const withRequestDeadline: Filter = ({ requestMsMax }, call, next) => {
  const { verb, subresource } = call.info;
  if (!isLongRunning(verb, subresource)) {
    call.timeoutMs = deadlineMs(call.query, verb, requestMsMax);
  }
  return next();
};

/**
 * As upstream, a client without valid credentials cannot keep an HTTP/2 connection, on which it could open and reset
 * streams without end (CVE-2023-44487).
 */
export const withAuthentication: Filter = async ({ authenticator, authMetrics, clock, gates }, call, next) => {
  const startedMs = clock.monotonicMs();
  let isKnown = false;
  try {
    call.user = await authenticator.authenticate(call.request);
    isKnown = call.user.name !== anonymous.name;
  } finally {
    if (!isKnown && isGateOn({ gates }, 'UnauthenticatedHTTP2DOSMitigation')) {
      call.request.closeConnection?.();
    }
  }
  authMetrics.authenticated(call.request.peer, clock.now(), clock.monotonicMs() - startedMs);
  return next();
};

/** With `--audit-webhook-mode blocking-strict`, a request that cannot be recorded is not served. */
export const withAuditOfRequest: Filter = async (_server, call, next) => {
  const { audit } = call;
  if (audit === undefined) {
    return next();
  }
  call.request = audit.setCaller(call.user);
  if (await audit.flushed()) {
    return next();
  }
  audit.abandon();
  throw new FilterError('failed to store audit event');
};

export const withImpersonation: Filter = async ({ authorizer, impersonation }, call, next) => {
  const { request, user, info } = call;
  const userOf = () => impersonation.userOf(request, user, authorizer, () => attributesOf(user, info));
  call.user = await retryUntilWebhooksAnswer(authorizer, userOf);
  call.audit?.setImpersonatedUser(call.user);
  return next();
};

/** Does nothing without --enable-fault-injection. */
export const withClientFaults: Filter = ({ registry }, { request, user, info, signal }, next) => {
  const { clientFaults } = registry;
  if (clientFaults === undefined) {
    return next();
  }
  return clientFaults.serve(clientOf(request, user.name), info, signal, next);
};

/**
 * A list holds its seats until it is sent, and a watch only until it is established. Other long-running requests take
 * no seats.
 */
export const withFlowControl: Filter = async ({ limits, metrics, kinds, clock, requestMsMax }, call, next) => {
  const { user, info, query, signal } = call;
  const takesSeats = info.verb === 'watch' || !isLongRunning(info.verb, info.subresource);
  const arrivedMs = clock.monotonicMs();
  const permit = takesSeats
    ? await limits.enter(user, info, query, signal, queueTimeoutMs(query, info.verb, requestMsMax))
    : unlimited;
  call.latency.add(clock.monotonicMs() - arrivedMs);
  Object.assign(call.headers, permit.headers);
  if (!permit.admitted) {
    metrics.terminated(forMetrics(info, kinds).info, call.request, 429);
    return textResponse(429, 'Too many requests, please try again later.\n', {
      'retry-after': String(permit.retryAfterSeconds ?? 1),
    });
  }
  const endInFlight = metrics.begin(isMutating(info.verb));
  const onEnd = (): void => {
    endInFlight();
    permit.leave();
  };
  let response: ApiResponse;
  try {
    response = await next();
  } catch (error) {
    onEnd();
    throw error;
  }
  if (isStreamedList(response)) {
    const endsAtMs = arrivedMs + call.timeoutMs;
    return untilSent(response, { clock, endsAtMs, signal, onEnd });
  }
  onEnd();
  return response;
};

/** Does nothing outside a simulation, where it makes a request take the time that its work would take. */
export const withMeter: Filter = ({ meter, clock }, call, next) => {
  if (!meter?.isLimited) {
    return next();
  }
  return metered(meter, clock, call, next);
};

export const withAuthorization: Filter = async (
  { authorizer, authMetrics, clock },
  { user, info, query, audit },
  next,
) => {
  const labelSelector = query.get('labelSelector');
  const attributes = labelSelector ? { ...attributesOf(user, info), labelSelector } : attributesOf(user, info);
  const startedMs = clock.monotonicMs();
  const decision = await retryUntilWebhooksAnswer(authorizer, () => authorizer.authorize(attributes));
  authMetrics.decided(decision, clock.monotonicMs() - startedMs);
  audit?.setDecision(decision);
  if (decision.error !== undefined) {
    throw new FilterError(decision.error);
  }
  if (decision.kind === 'allow') {
    return next();
  }
  const groupResource = info.isResourceRequest ? { group: info.group, resource: info.resource } : undefined;
  throw forbidden(groupResource, info.name, forbiddenText(attributes, decision.reason));
};
