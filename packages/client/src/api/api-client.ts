import {
  type ApiList,
  type ApiObject,
  groupVersion,
  type Resource,
  type Status,
  StatusError,
  type Stored,
} from '@wherry/api';
import { isObject, parseJson, withoutUndefined } from '@wherry/formats';
import { type ApiRequest, type ApiResponse, readBody, type Transport } from '../transport/transport.ts';
import { readList } from './list-stream.ts';
import {
  type ApplyOptions,
  type CreateOptions,
  type DeleteCollectionOptions,
  type DeleteOptions,
  type GetOptions,
  type ListOptions,
  type PatchOptions,
  type PatchType,
  queryText,
  type WatchOptions,
  type WriteOptions,
} from './options.ts';
import { collectionPath, objectPath } from './paths.ts';
import { parseObject, type WatchEvent, watchBatches, watchEvents } from './watch-stream.ts';

const PATCH_CONTENT_TYPES: Readonly<Record<PatchType, string>> = {
  json: 'application/json-patch+json',
  merge: 'application/merge-patch+json',
  strategic: 'application/strategic-merge-patch+json',
  apply: 'application/apply-patch+yaml',
};

/**
 * Typed access to the API. Every method throws a StatusError when the server rejects the request, and the transport's
 * error when no response arrives. It retries nothing: only the caller knows whether a write with an unknown outcome may
 * be repeated. `withRetries` adds client-go's retries.
 */
export class ApiClient {
  readonly #transport: Transport;

  constructor(transport: Transport) {
    this.#transport = transport;
  }

  get<T extends ApiObject>(resource: Resource<T>, name: string, options: GetOptions = {}): Promise<Stored<T>> {
    const path = objectPath(resource, name, options.namespace, options.subresource);
    return this.#json('GET', path + queryText({ resourceVersion: options.resourceVersion }), options);
  }

  /** The items have `kind` and `apiVersion`, as from a get or a watch, although the server leaves them out. */
  async list<T extends ApiObject>(resource: Resource<T>, options: ListOptions = {}): Promise<ApiList<Stored<T>>> {
    const list: ApiList<Stored<T>> = await this.#json('GET', listPath(resource, options), options);
    return { ...list, items: (list.items ?? []).map((item) => listedObject(resource, item)) };
  }

  /** Like `list`, but passes each item to `onItem` as it arrives. The list is valid only if the call succeeds. */
  async listEach<T extends ApiObject>(
    resource: Resource<T>,
    options: ListOptions & Pick<WatchOptions, 'skipsManagedFields'> & Pick<ApiRequest, 'isInformerList'>,
    onItem: (item: Stored<T>) => void,
  ): Promise<ApiList<T>['metadata']> {
    const { multiplexed, signal, skipsManagedFields, isInformerList } = options;
    const request = { method: 'GET', path: listPath(resource, options), whole: true, headers: ACCEPT } as const;
    const { body } = await this.raw({ ...request, ...withoutUndefined({ multiplexed, signal, isInformerList }) });
    return readList(body, (bytes) =>
      onItem(listedObject(resource, parseObject(bytes, skipsManagedFields) as Stored<T>)),
    );
  }

  /** @returns the stored object; for a subresource (binding, eviction, token), that subresource's response */
  create<T extends ApiObject>(resource: Resource<T>, object: T, options: CreateOptions = {}): Promise<Stored<T>> {
    const namespace = options.namespace ?? object.metadata?.namespace;
    if (resource.namespaced && namespace === undefined) {
      throw new TypeError(`Cannot create in ${resource.resource}: it needs a namespace`);
    }
    const name = options.name ?? object.metadata?.name ?? '';
    const path =
      options.subresource === undefined
        ? collectionPath(resource, namespace)
        : objectPath(resource, name, namespace, options.subresource);
    return this.#json('POST', path + writeQuery(options), options, withTypeMeta(resource, object, options.subresource));
  }

  update<T extends ApiObject>(resource: Resource<T>, object: T, options: WriteOptions = {}): Promise<Stored<T>> {
    const { name = '', namespace } = object.metadata ?? {};
    const path = objectPath(resource, name, options.namespace ?? namespace, options.subresource);
    return this.#json('PUT', path + writeQuery(options), options, withTypeMeta(resource, object, options.subresource));
  }

  patch<T extends ApiObject>(
    resource: Resource<T>,
    name: string,
    patch: unknown,
    options: PatchOptions = {},
  ): Promise<Stored<T>> {
    const path = objectPath(resource, name, options.namespace, options.subresource);
    return this.#json(
      'PATCH',
      path + writeQuery(options, options.force),
      options,
      patch,
      PATCH_CONTENT_TYPES[options.type ?? 'merge'],
    );
  }

  /**
   * Server-side apply: creates or updates the object to match `config`, which may be partial. Fields that this manager
   * applied before and now omits are removed.
   * @throws StatusError with reason Conflict and a cause for each field that another manager owns
   */
  apply<T extends ApiObject>(resource: Resource<T>, config: ApiObject, options: ApplyOptions): Promise<Stored<T>> {
    const { name = '', namespace } = config.metadata ?? {};
    const scope = options.namespace ?? namespace;
    const body = withTypeMeta(resource, config as T, options.subresource);
    return this.patch(resource, name, body, {
      ...options,
      ...(scope === undefined ? {} : { namespace: scope }),
      type: 'apply',
    });
  }

  /** @returns the object if it is deleted gracefully, otherwise a Status */
  delete<T extends ApiObject>(resource: Resource<T>, name: string, options: DeleteOptions = {}): Promise<T | Status> {
    return this.#json('DELETE', objectPath(resource, name, options.namespace), options, deleteBody(options));
  }

  deleteCollection(resource: Resource, options: DeleteCollectionOptions = {}): Promise<unknown> {
    const { labelSelector, fieldSelector } = options;
    const path = collectionPath(resource, options.namespace) + queryText({ labelSelector, fieldSelector });
    return this.#json('DELETE', path, options, deleteBody(options));
  }

  /**
   * Yields events until the server ends the stream, the signal aborts or the caller stops reading.
   * @throws StatusError for a rejected watch and for an ERROR event, for example with reason Expired
   */
  async *watch<T extends ApiObject>(
    resource: Resource<T>,
    options: WatchOptions = {},
  ): AsyncGenerator<WatchEvent<Stored<T>>> {
    yield* watchEvents<Stored<T>>(await this.#openWatch(resource, options), options.skipsManagedFields);
  }

  /**
   * As `watch`, but yields the events that arrived together, so that the caller need not await each.
   * @param onOpen called when the server has accepted the watch
   */
  async *watchBatches<T extends ApiObject>(
    resource: Resource<T>,
    options: WatchOptions = {},
    onOpen?: () => void,
  ): AsyncGenerator<Iterable<WatchEvent<Stored<T>>>> {
    const body = await this.#openWatch(resource, options);
    onOpen?.();
    yield* watchBatches<Stored<T>>(body, options.skipsManagedFields);
  }

  async #openWatch(resource: Resource, options: WatchOptions): Promise<ApiResponse['body']> {
    const { labelSelector, fieldSelector, resourceVersion, allowWatchBookmarks, timeoutSeconds } = options;
    const query = queryText({
      watch: true,
      labelSelector,
      fieldSelector,
      resourceVersion,
      allowWatchBookmarks,
      timeoutSeconds,
    });
    const response = await this.raw({
      method: 'GET',
      path: collectionPath(resource, options.namespace) + query,
      headers: { accept: 'application/json' },
      multiplexed: true,
      ...(options.signal === undefined ? {} : { signal: options.signal }),
    });
    return response.body;
  }

  /**
   * Sends a request to any path.
   * @throws StatusError unless the status is 2xx
   */
  async raw(request: ApiRequest): Promise<ApiResponse> {
    const response = await this.#transport.request(request);
    if (response.status >= 200 && response.status < 300) {
      return response;
    }
    throw await readStatusError(response, request);
  }

  /** A client on the same connections whose requests pass through `intercept`. Closing one of the two closes both. */
  intercepted(intercept: (request: ApiRequest, send: Transport['request']) => Promise<ApiResponse>): ApiClient {
    const send = (request: ApiRequest) => this.#transport.request(request);
    return new ApiClient({ request: (request) => intercept(request, send), close: () => this.close() });
  }

  /** A client on the same connections that adds these headers to each request. */
  withHeaders(headers: Readonly<Record<string, string>>): ApiClient {
    return this.intercepted((request, send) => send({ ...request, headers: { ...request.headers, ...headers } }));
  }

  close(): Promise<void> {
    return this.#transport.close();
  }

  async #json<R>(
    method: ApiRequest['method'],
    path: string,
    options: { readonly signal?: AbortSignal; readonly multiplexed?: boolean; readonly skipsManagedFields?: boolean },
    body?: unknown,
    contentType = 'application/json',
  ): Promise<R> {
    const response = await this.raw({
      method,
      path,
      whole: true,
      headers: body === undefined ? ACCEPT : { accept: ACCEPT.accept, 'content-type': contentType },
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
      ...(options.multiplexed === true ? { multiplexed: true } : {}),
      ...(options.signal === undefined ? {} : { signal: options.signal }),
    });
    return parseObject(await readBody(response), options.skipsManagedFields) as R;
  }
}

const ACCEPT = { accept: 'application/json' } as const;

function listPath(resource: Resource, options: ListOptions): string {
  const { labelSelector, fieldSelector, limit, continue: token, resourceVersion, resourceVersionMatch } = options;
  const query = { labelSelector, fieldSelector, limit, continue: token, resourceVersion, resourceVersionMatch };
  return collectionPath(resource, options.namespace) + queryText(query);
}

function writeQuery({ dryRun, fieldManager, fieldValidation }: WriteOptions, force?: boolean): string {
  return queryText({ dryRun: dryRun === true ? 'All' : undefined, fieldManager, fieldValidation, force });
}

/**
 * Adds apiVersion and kind, which list items lack. Subresources other than status have their own kind and are skipped.
 */
function withTypeMeta<T extends ApiObject>(resource: Resource<T>, object: T, subresource: string | undefined): T {
  if (object.kind !== undefined || (subresource !== undefined && subresource !== 'status')) {
    return object;
  }
  return { apiVersion: groupVersion(resource), kind: resource.kind, ...object };
}

function listedObject<T extends ApiObject>(resource: Resource<T>, item: Stored<T>): Stored<T> {
  return item.kind === undefined ? { kind: resource.kind, apiVersion: groupVersion(resource), ...item } : item;
}

function deleteBody(options: DeleteOptions): unknown {
  const { gracePeriodSeconds, propagationPolicy, preconditions, dryRun } = options;
  return {
    apiVersion: 'v1',
    kind: 'DeleteOptions',
    gracePeriodSeconds,
    propagationPolicy,
    preconditions,
    ...(dryRun === true ? { dryRun: ['All'] } : {}),
  };
}

/** An error quotes this much of a body that is no Status. All checks of /readyz fit, since the last one may fail. */
const ERROR_CHARACTERS_MAX = 4_096;

async function readStatusError(response: ApiResponse, request: ApiRequest): Promise<StatusError> {
  const text = (await readBody(response)).toString('utf8');
  try {
    const status: unknown = parseJson(text);
    if (isObject(status) && status['kind'] === 'Status') {
      return new StatusError(status as Status);
    }
  } catch {
    // Not JSON, so a proxy or another server responded. Its text goes into the message below.
  }
  return new StatusError({
    status: 'Failure',
    code: response.status,
    reason: response.status === 429 ? 'TooManyRequests' : 'Unknown',
    message: `${request.method} ${request.path} was answered with ${response.status}: ${text.slice(0, ERROR_CHARACTERS_MAX)}`,
  });
}
