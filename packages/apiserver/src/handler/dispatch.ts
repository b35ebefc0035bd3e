// From an authorized request on a resource to the code of its verb.
//
// The problem. There are about seventy built-in resources, and a CustomResourceDefinition adds one at any time. Each
// needs get, list, watch, create, update, patch and delete, with the same options, conflicts and errors.
//
// The idea. Each verb is written once, in registry/verbs, and gets the kind as a parameter. So routing is a lookup in
// the table of kinds and a switch on the verb. The exceptions are the subresources that are not a plain write (scale,
// binding, eviction, token, exec), and the kinds that are never stored, such as SubjectAccessReview.
//
// The invariant. A request runs the verb that it was authorized for, and only if discovery lists that verb for the
// resource. Both read the same `RequestInfo`; nothing here parses the path again.
//
// Otherwise a path could be authorized as one thing and served as another: `/watch/…/pods/web/exec` needs only the
// permission to watch, and would run a command.
//
// Upstream: k8s.io/apiserver/pkg/endpoints/installer.go, which registers a route for each resource and verb instead.

import { badRequest, methodNotSupported, notFound } from '@wherry/api';
import type { Gates } from '@wherry/formats';
import { isGateOn } from '@wherry/formats';
import type { ServiceAccountTokens } from '../auth/service-account-tokens.ts';
import { authorizeCreate } from '../registry/authorize-create.ts';
import type { Bookmarks } from '../registry/bookmarks.ts';
import { type RequestContext, requestAttributes, type StoredContext } from '../registry/context.ts';
import { bind } from '../registry/subresources/binding.ts';
import type { ConnectHandler } from '../registry/subresources/connect.ts';
import { connectOptions } from '../registry/subresources/connect-options.ts';
import { evict } from '../registry/subresources/eviction.ts';
import { scale } from '../registry/subresources/scale.ts';
import { requestToken } from '../registry/subresources/token-request.ts';
import { create } from '../registry/verbs/create.ts';
import { remove } from '../registry/verbs/delete.ts';
import { deleteCollection } from '../registry/verbs/delete-collection.ts';
import { patch } from '../registry/verbs/patch.ts';
import { get, list } from '../registry/verbs/read.ts';
import { update } from '../registry/verbs/update.ts';
import { watch } from '../registry/verbs/watch.ts';
import { type ComponentProbes, componentStatuses } from '../registry/virtual/component-status.ts';
import type { Reviews } from '../registry/virtual/reviews.ts';
import type { ApiResponse } from '../request/exchange.ts';
import { connectSubresources } from '../request/request-info.ts';
import { isFromRouter, notAllowed, pageNotFound } from '../request/router-errors.ts';
import { deprecationOf, removedRelease } from '../resources/deprecation.ts';
import type { KindTable } from '../resources/served-kind.ts';

export interface DispatchOptions {
  readonly kinds: KindTable;
  readonly reviews: Reviews;
  readonly tokens: ServiceAccountTokens;
  readonly bookmarks: Bookmarks;
  readonly nodes: ConnectHandler;
  readonly probes: ComponentProbes;
  readonly gates?: Gates | undefined;
}

/** Routes a resource request to its verb or subresource handler. */
export class Dispatcher {
  readonly #options: DispatchOptions;

  constructor(options: DispatchOptions) {
    this.#options = options;
  }

  /** @throws StatusError */
  dispatch(context: RequestContext): Promise<ApiResponse> {
    const warning = deprecationOf(context.kind);
    return warning === undefined ? this.#route(context) : this.#routeDeprecated(context, warning);
  }

  async #routeDeprecated(context: RequestContext, warning: string): Promise<ApiResponse> {
    const position = context.warnings.push(warning) - 1;
    context.audit?.annotate('k8s.io/deprecated', 'true');
    const release = removedRelease(warning);
    if (release !== '') {
      context.audit?.annotate('k8s.io/removed-release', release);
    }
    try {
      return await this.#route(context);
    } catch (error) {
      if (isFromRouter(error)) {
        context.warnings.splice(position, 1);
      }
      throw error;
    }
  }

  #route(context: RequestContext): Promise<ApiResponse> {
    const { info, kind } = context;
    if (connectSubresources.has(info.subresource)) {
      this.#checkSubresource(context);
      // Below /watch and /proxy they would be authorized for those verbs.
      if (info.verb === 'watch' || info.verb === 'proxy') {
        throw pageNotFound();
      }
      return info.subresource === 'log' ? this.#options.nodes.connect(context) : this.#connect(context);
    }

    if (!this.#supports(context)) {
      return Promise.reject(kind.custom === undefined ? notAllowed() : methodNotSupported(kind.resource, info.verb));
    }
    if (kind.storedKind === undefined) {
      return this.#virtual(context);
    }
    return info.subresource === ''
      ? this.#object({ ...context, storedKind: kind.storedKind })
      : this.#subresource({ ...context, storedKind: kind.storedKind });
  }

  async #connect(context: RequestContext): Promise<ApiResponse> {
    const { info, request } = context;
    const isStream = info.subresource !== 'proxy';
    if (isStream && request.method !== 'GET' && request.method !== 'POST') {
      throw notAllowed();
    }
    if (context.query.has('dryRun')) {
      throw badRequest('dryRun is not supported');
    }
    const object = connectOptions(context);
    const attributes = { ...requestAttributes(context, false), operation: 'CONNECT', object } as const;
    await context.registry.admission.admitUnstored(attributes, object);
    // A WebSocket is opened by a GET, which a role that may only read allows.
    if (isStream && isGateOn(this.#options, 'AuthorizePodWebsocketUpgradeCreatePermission')) {
      await authorizeCreate(context);
    }
    return this.#options.nodes.connect(context);
  }

  #supports(context: RequestContext): boolean {
    const { info, kind, request } = context;
    if (request.method === 'HEAD') {
      return false;
    }
    if (info.subresource === '') {
      return kind.resource.verbs.includes(info.verb) && isRoute(context);
    }
    const subresource = this.#checkSubresource(context);
    return subresource.verbs.includes(info.verb);
  }

  #checkSubresource({ info, kind }: RequestContext) {
    const found = kind.resource.subresources.find(({ name }) => name === info.subresource);
    if (found === undefined) {
      throw kind.custom === undefined ? pageNotFound() : notFound(kind.resource, info.name);
    }
    return found;
  }

  #object(context: StoredContext): Promise<ApiResponse> {
    switch (context.info.verb) {
      case 'get':
        return get(context);
      case 'list':
        return list(context);
      case 'watch':
        return watch(context, this.#options.bookmarks);
      case 'create':
        return create(context);
      case 'update':
        return update(context);
      case 'patch':
        return patch(context);
      case 'delete':
        return remove(context);
      case 'deletecollection':
        return deleteCollection(context);
      default:
        return Promise.reject(notAllowed());
    }
  }

  #subresource(context: StoredContext): Promise<ApiResponse> {
    switch (context.info.subresource) {
      case 'scale':
        return scale(context);
      case 'binding':
        return bind(context, context.storedKind);
      case 'eviction':
        return evict(context, this.#options.kinds.storedKind('policy', 'poddisruptionbudgets'));
      case 'token':
        return requestToken(context, this.#options.tokens);
      default:
        // status, finalize, approval, ephemeralcontainers and resize: the whole object, with different writable fields.
        return this.#object(context);
    }
  }

  #virtual(context: RequestContext): Promise<ApiResponse> {
    switch (context.kind.resource.resource) {
      case 'bindings':
        return bind(context, this.#options.kinds.storedKind('', 'pods'));
      case 'componentstatuses':
        return componentStatuses(context, this.#options.probes);
      default:
        return this.#options.reviews.create(context);
    }
  }
}

const namedVerbs = new Set(['get', 'update', 'patch', 'delete']);

/** Creates go to a collection and other writes to a name. Requests across all namespaces can only read. */
function isRoute({ info, kind, request }: RequestContext): boolean {
  if (info.verb === 'list' || info.verb === 'watch') {
    return request.method === 'GET';
  }
  return (!kind.resource.namespaced || info.namespace !== '') && namedVerbs.has(info.verb) === (info.name !== '');
}
