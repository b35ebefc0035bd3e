import { methodNotSupported, notFound } from '@wherry/api';
import type { ServiceAccountTokens } from '../auth/service-account-tokens.ts';
import type { Bookmarks } from '../registry/bookmarks.ts';
import type { ResourceRequest, StoredRequest } from '../registry/context.ts';
import { bind } from '../registry/subresources/binding.ts';
import type { NodeConnections } from '../registry/subresources/connect.ts';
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
import { notAllowed, pageNotFound } from '../request/router-errors.ts';
import { deprecationOf, removedRelease } from '../resources/deprecation.ts';
import type { KindTable, StoredKind } from '../resources/served-kind.ts';

export interface DispatchOptions {
  readonly kinds: KindTable;
  readonly reviews: Reviews;
  readonly tokens: ServiceAccountTokens;
  readonly bookmarks: Bookmarks;
  readonly nodes: NodeConnections;
  readonly probes: ComponentProbes;
}

const connectSubresources = new Set(['log', 'exec', 'attach', 'portforward', 'proxy']);

/** Leads a request on a resource to the function that carries it out. */
export class Dispatcher {
  readonly #options: DispatchOptions;

  constructor(options: DispatchOptions) {
    this.#options = options;
  }

  /** @throws StatusError */
  dispatch(from: ResourceRequest): Promise<ApiResponse> {
    const { info, kind } = from;
    const warning = deprecationOf(kind);
    if (warning !== undefined) {
      from.warnings.push(warning);
      from.trail?.annotate('k8s.io/deprecated', 'true');
      const release = removedRelease(warning);
      if (release !== '') from.trail?.annotate('k8s.io/removed-release', release);
    }
    if (connectSubresources.has(info.subresource)) {
      this.#checkSubresource(from);
      return info.subresource === 'log' ? this.#options.nodes.connect(from) : this.#connect(from);
    }
    if (!this.#offers(from)) {
      return Promise.reject(kind.custom === undefined ? notAllowed() : methodNotSupported(kind.resource, info.verb));
    }
    if (kind.stored === undefined) {
      return this.#virtual(from);
    }
    return info.subresource === ''
      ? this.#object({ ...from, stored: kind.stored })
      : this.#subresource({ ...from, stored: kind.stored });
  }

  async #connect(from: ResourceRequest): Promise<ApiResponse> {
    const { registry, info, user, warnings } = from;
    const { subresource, namespace, name } = info;
    const object = connectOptions(from);
    const about = { operation: 'CONNECT', subresource, namespace, name, object, old: undefined } as const;
    await registry.admission.admitUnstored({ ...about, user, dryRun: false, warnings, from }, object);
    return this.#options.nodes.connect(from);
  }

  #offers(from: ResourceRequest): boolean {
    const { info, kind, request } = from;
    if (request.method === 'HEAD') {
      return false;
    }
    if (info.subresource === '') {
      return kind.resource.verbs.includes(info.verb) && isRoute(from);
    }
    const subresource = this.#checkSubresource(from);
    return subresource.verbs.includes(info.verb);
  }

  #checkSubresource({ info, kind }: ResourceRequest) {
    const found = kind.resource.subresources.find(({ name }) => name === info.subresource);
    if (found === undefined) {
      throw kind.custom === undefined ? pageNotFound() : notFound(kind.resource, info.name);
    }
    return found;
  }

  #object(from: StoredRequest): Promise<ApiResponse> {
    switch (from.info.verb) {
      case 'get':
        return get(from);
      case 'list':
        return list(from);
      case 'watch':
        return watch(from, this.#options.bookmarks);
      case 'create':
        return create(from);
      case 'update':
        return update(from);
      case 'patch':
        return patch(from);
      case 'delete':
        return remove(from);
      case 'deletecollection':
        return deleteCollection(from);
      default:
        return Promise.reject(notAllowed());
    }
  }

  #subresource(from: StoredRequest): Promise<ApiResponse> {
    switch (from.info.subresource) {
      case 'scale':
        return scale(from);
      case 'binding':
        return bind(from, from.stored);
      case 'eviction':
        return evict(from, this.#storedKind('policy', 'poddisruptionbudgets'));
      case 'token':
        return requestToken(from, this.#options.tokens);
      default:
        return this.#ownShape(from);
    }
  }

  /** status, finalize, approval, ephemeralcontainers, resize: the object itself, other parts of it writable. */
  #ownShape(from: StoredRequest): Promise<ApiResponse> {
    switch (from.info.verb) {
      case 'get':
        return get(from);
      case 'update':
        return update(from);
      case 'patch':
        return patch(from);
      default:
        return Promise.reject(notAllowed());
    }
  }

  #virtual(from: ResourceRequest): Promise<ApiResponse> {
    switch (from.kind.resource.resource) {
      case 'bindings':
        return bind(from, this.#storedKind('', 'pods'));
      case 'componentstatuses':
        return componentStatuses(from, this.#options.probes);
      default:
        return this.#options.reviews.create(from);
    }
  }

  #storedKind(group: string, resource: string): StoredKind {
    const { stored } = this.#options.kinds.storedVersion(group, resource);
    if (stored === undefined) {
      throw new Error(`${resource} is not stored`);
    }
    return stored;
  }
}

const ofObjects = new Set(['get', 'update', 'patch', 'delete']);

/** Objects are made in collections and changed under their names; all namespaces at once can only be read. */
function isRoute({ info, kind, request }: ResourceRequest): boolean {
  if (info.verb === 'list' || info.verb === 'watch') {
    return request.method === 'GET';
  }
  // The name of a deletecollection is one that its selector asks for.
  const ofOne = info.verb !== 'deletecollection' && info.name !== '';
  return (!kind.resource.namespaced || info.namespace !== '') && ofObjects.has(info.verb) === ofOne;
}
