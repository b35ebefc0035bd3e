// What serves a request that has passed the filters: an extension server, a path such as /healthz, or a resource's verb.

import { isGateOn } from '@wherry/formats';
import {
  isPretty,
  negotiate,
  negotiateStream,
  type ObjectForm,
  plainJson,
  type Representation,
} from '../codecs/negotiate.ts';
import { messageOf } from '../codecs/protobuf/messages.ts';
import { statusResponse, textResponse } from '../codecs/respond.ts';
import { refuseWatchList } from '../registry/options.ts';
import type { ApiRequest, ApiResponse } from '../request/exchange.ts';
import { isLongRunning, type RequestInfo } from '../request/request-info.ts';
import { pageNotFound } from '../request/router-errors.ts';
import type { ServedKind } from '../resources/served-kind.ts';
import type { Call, HandlerOptions } from './call.ts';
import { errorRepresentation } from './error-responses.ts';
import { isPathOf } from './resource-paths.ts';
import { inTime } from './timeout-filter.ts';
import { serveWhileLoading } from './while-loading.ts';

const allForms: readonly ObjectForm[] = ['object', 'table', 'partial'];
const objectOnly: readonly ObjectForm[] = ['object'];

export function route(server: HandlerOptions, call: Call): Promise<ApiResponse> {
  const { watchCache } = server.registry;
  if (watchCache.hasLoaded) {
    return serve(server, call);
  }
  return serveWhileLoading(watchCache, call.info, () => serve(server, call));
}

async function serve(server: HandlerOptions, call: Call): Promise<ApiResponse> {
  const { extensions, routes, metrics } = server;
  const { request, info, timeoutMs } = call;
  const extensionServer = extensions.serverOf(info.path);
  if (extensionServer !== undefined) {
    return extensions.serve(extensionServer, request, call.user, call.signal, () => metrics.unavailable(info, request));
  }
  if (!info.isResourceRequest) {
    const answer = await routes.answer(request, call.query);
    return answer ?? plainNotFound();
  }
  const response = serveResource(server, call);
  if (timeoutMs === Number.POSITIVE_INFINITY) {
    return response;
  }
  return inTime(server, call, response);
}

function plainNotFound(): ApiResponse {
  return textResponse(404, '404 page not found\n');
}

/** As upstream, only the paths of built-in groups answer with a Status. */
function unknownPath({ request, query }: Call, isBuiltIn: boolean): ApiResponse {
  return isBuiltIn ? statusResponse(pageNotFound(), errorRepresentation(request, query)) : plainNotFound();
}

async function serveResource(server: HandlerOptions, call: Call): Promise<ApiResponse> {
  const { kinds, customKinds, registry } = server;
  const { request, info, query, user, warnings, signal, latency, audit } = call;
  const { group, version, resource } = info;
  const endsAtMs = server.clock.monotonicMs() + call.timeoutMs;
  const kind = kinds.find(group, version, resource) ?? (await customKinds.find(group, version, resource));
  if (kind === undefined) {
    return unknownPath(call, kinds.hasGroup(group) && !kinds.isCustomGroup(group));
  }
  if (!isPathOf(kind, info)) {
    return unknownPath(call, kind.custom === undefined);
  }
  if (info.verb === 'watch' && !isGateOn(server, 'WatchList')) {
    refuseWatchList(query);
  }
  const representation = negotiateRepresentation(request, info, query, kind);
  return server.dispatcher.dispatch({
    request,
    info,
    query,
    user,
    warnings,
    signal,
    latency,
    audit,
    endsAtMs,
    registry,
    kind,
    representation,
  });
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
  const forms = !supportsTable || !hasTable(kind) ? objectOnly : allForms;
  const accept = request.header('accept');
  const offer = {
    hasMessage: messageOf(kind.apiVersion, kind.resource.kind) !== undefined,
    isCollection: info.verb === 'list',
  };
  return info.verb === 'watch'
    ? negotiateStream(accept, forms, offer)
    : negotiate(accept, isPretty(request, query), forms, offer);
}

/** The subresources that can be shown as a Table; '' is the object itself. */
const tableSubresources: ReadonlySet<string> = new Set(['', 'status', 'scale']);

/** Reviews and bindings are not stored, so they have no Table. */
function hasTable({ storedKind, resource: { verbs } }: ServedKind): boolean {
  return storedKind !== undefined || verbs.includes('list');
}
