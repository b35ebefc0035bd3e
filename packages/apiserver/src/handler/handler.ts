// The path of every request through the API server.
//
// The problem. Hundreds of resources and paths all need the same answers before any work is done: who is asking, may
// they, is there capacity, and what must be recorded. If each verb decided that itself, one would forget.
//
// The idea. A request passes one list of filters. Each filter either ends the request with a response or an error, or
// calls the next one, and may change the response on its way back. The verb behind them knows none of this.
//
// The invariant. No path is served except through the whole list, and its order is part of the contract:
// - Audit comes before impersonation, so a client cannot leave the audit policy by acting as another user.
// - Flow control comes after authentication, because it shares the server among users, and before authorization, so
//   that a flood of forbidden requests waits in its sender's queue like any other.
//
// Without flow control, one client that lists in a loop delays everyone: `wherry lab run flood-without-fairness`.
//
// Upstream: k8s.io/apiserver/pkg/server/config.go, DefaultBuildHandlerChain, which lists the filters last to first.

import { badRequest } from '@wherry/api';
import { nobody } from '../auth/user.ts';
import { statusResponse } from '../codecs/respond.ts';
import type { ApiResponse, Handle } from '../request/exchange.ts';
import { LatencyTracker } from '../request/latency-tracker.ts';
import { MalformedPath, parseRequestInfo, type RequestInfo } from '../request/request-info.ts';
import type { Call, Filter, HandlerOptions } from './call.ts';
import { errorRepresentation, withErrorResponses } from './error-responses.ts';
import {
  withAuditOfRequest,
  withAuditOfResponse,
  withAuthentication,
  withAuthorization,
  withClientFaults,
  withCompression,
  withFlowControl,
  withImpersonation,
  withMeter,
  withMetrics,
  withRequestDeadline,
  withResponseHeaders,
} from './filters.ts';
import { route } from './route.ts';

/** A request passes them from first to last, and its response from last to first. */
const filters: readonly Filter[] = [
  withMetrics,
  withCompression,
  withResponseHeaders,
  withAuditOfResponse,
  withErrorResponses,
  withRequestDeadline,
  withAuthentication,
  withAuditOfRequest,
  withImpersonation,
  withClientFaults,
  withFlowControl,
  withMeter,
  withAuthorization,
];

export function createHandler(server: HandlerOptions): Handle {
  const serve = (call: Call, position: number): Promise<ApiResponse> => {
    const filter = filters[position];
    return filter === undefined ? route(server, call) : filter(server, call, () => serve(call, position + 1));
  };

  return async (request, signal) => {
    const auditId = request.header('audit-id') ?? server.random.uuid();
    const query = new URLSearchParams(request.query);
    let info: RequestInfo;
    try {
      info = parseRequestInfo(request.method, request.path, query);
    } catch (error) {
      if (!(error instanceof MalformedPath)) {
        throw error;
      }
      const response = statusResponse(badRequest(error.message, { cause: error }), errorRepresentation(request, query));
      response.headers['audit-id'] = auditId;
      return response;
    }

    const call: Call = {
      request,
      info,
      query,
      signal,
      user: nobody,
      timeoutMs: Number.POSITIVE_INFINITY,
      audit: server.auditor?.begin(auditId, request, info),
      latency: new LatencyTracker(),
      headers: { 'audit-id': auditId },
      warnings: [],
    };
    return serve(call, 0);
  };
}
