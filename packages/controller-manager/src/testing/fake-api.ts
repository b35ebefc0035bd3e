import {
  type ApiObject,
  alreadyExists,
  conflict,
  notFound,
  type ObjectMeta,
  type Resource,
  resourceTable,
  type Status,
  StatusError,
} from '@wherry/api';
import { ApiClient, type ApiRequest, type ApiResponse, type Transport } from '@wherry/client';
import { type Clock, type Random, randomSuffix } from '@wherry/daemon';
import { rfc3339 } from '@wherry/formats';
import { mergePatch, strategicPatch } from './patches.ts';

interface Watcher {
  readonly collection: string;
  readonly namespace: string;
  push(line: string): void;
}

/** A recorded watch event, replayed to watches that start later. */
interface RecordedEvent {
  readonly revision: number;
  readonly collection: string;
  readonly namespace: string;
  readonly line: string;
}

function matches(event: RecordedEvent, watcher: Watcher): boolean {
  if (event.collection !== watcher.collection) {
    return false;
  }
  return watcher.namespace === '' || watcher.namespace === event.namespace;
}

interface Target {
  readonly resource: Resource;
  readonly namespace: string;
  readonly name: string;
  readonly subresource: string;
}

type FakeObject = ApiObject & { readonly spec?: Record<string, unknown>; readonly status?: unknown };

/**
 * An in-memory API server for controller tests: CRUD, watches, resourceVersions and finalizers, but no admission,
 * defaulting or validation. A deleted pod stays until its grace period is set to zero.
 */
export class FakeApi implements Transport {
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #objects = new Map<string, FakeObject>();
  readonly #watchers = new Set<Watcher>();
  readonly #history: RecordedEvent[] = [];
  /** The write requests, for example `POST pods ns`. */
  readonly writes: string[] = [];
  /** Returns the error with which a write or the read of a scale fails, if any. */
  fail: ((request: string) => StatusError | undefined) | undefined;
  /** Handlers of aggregated APIs, by path. */
  readonly extensions = new Map<string, (query: URLSearchParams) => object>();
  /** Custom resources, each in the one version that is served. */
  custom: readonly Resource[] = [];
  /** Paths of all GET requests. */
  readonly reads: string[] = [];
  #revision = 1;

  constructor(clock: Clock, random: Random) {
    this.#clock = clock;
    this.#random = random;
  }

  get client(): ApiClient {
    return new ApiClient(this);
  }

  /** All objects of a resource. */
  list<T extends ApiObject>(resource: Resource<T>): T[] {
    const prefix = `${collectionOf(resource)} `;
    return [...this.#objects].filter(([key]) => key.startsWith(prefix)).map(([, object]) => object as T);
  }

  async request(request: ApiRequest): Promise<ApiResponse> {
    try {
      const url = new URL(request.path, 'http://fake');
      if (url.pathname === '/api' || url.pathname === '/apis') {
        return json(200, discoveryOf(url.pathname === '/api', this.custom));
      }
      const extension = this.extensions.get(url.pathname);
      if (extension !== undefined) {
        return json(200, extension(url.searchParams));
      }
      if (request.method === 'GET') {
        this.reads.push(url.pathname);
      }
      const target = parse(decodeURIComponent(url.pathname), this.custom);
      const body: unknown = request.body === undefined ? undefined : JSON.parse(String(request.body));
      if (request.method === 'GET') {
        if (url.searchParams.get('watch') === 'true') {
          return this.#watch(target, Number(url.searchParams.get('resourceVersion')), request.signal);
        }
        if (target.subresource === 'scale') {
          const failure = this.fail?.(`GET ${target.resource.resource}/scale ${target.name}`);
          if (failure !== undefined) {
            throw failure;
          }
          return json(200, scaleOf(this.#get(target)));
        }
        return json(200, target.name === '' ? this.#listOf(target) : this.#get(target));
      }
      const summary = `${request.method} ${target.resource.resource}${target.subresource && `/${target.subresource}`} ${target.name}`;
      const failure = this.fail?.(summary);
      if (failure !== undefined) {
        throw failure;
      }
      this.writes.push(summary.trim());
      return json(200, this.#write(request.method, target, body, request.headers?.['content-type'] ?? ''));
    } catch (error) {
      if (error instanceof StatusError) {
        return json(error.code, error.status);
      }
      throw error;
    }
  }

  async close(): Promise<void> {}

  #write(method: ApiRequest['method'], target: Target, body: unknown, contentType: string): ApiObject | Status {
    switch (method) {
      case 'POST':
        return this.#create(target, body as FakeObject);
      case 'PUT':
        if (target.subresource === 'scale') {
          const replicas = (body as FakeObject).spec?.['replicas'];
          return scaleOf(this.#update(target, (old) => ({ ...old, spec: { ...old.spec, replicas } })));
        }
        return this.#update(target, () => body as FakeObject);
      case 'PATCH':
        return this.#update(target, (old) => {
          const merge = contentType.includes('strategic') ? strategicPatch : mergePatch;
          return merge(old, body) as FakeObject;
        });
      default:
        return this.#delete(target, (body ?? {}) as DeleteBody);
    }
  }

  #create(target: Target, object: FakeObject): FakeObject {
    const given = object.metadata ?? {};
    const name = given.name ?? `${given.generateName ?? ''}${randomSuffix(this.#random)}`;
    const full = { ...target, name };
    if (this.#objects.has(keyOf(full))) {
      throw alreadyExists(target.resource, name);
    }
    const metadata: ObjectMeta = {
      ...given,
      name,
      ...(target.namespace !== '' && { namespace: target.namespace }),
      uid: this.#random.uuid(),
      creationTimestamp: rfc3339(this.#clock.now()),
      generation: 1,
    };
    return this.#store(full, { ...object, metadata }, 'ADDED');
  }

  #update(target: Target, change: (old: FakeObject) => FakeObject): FakeObject {
    const old = this.#get(target);
    const next = change(old);
    const { resourceVersion, uid } = next.metadata ?? {};
    if (resourceVersion !== undefined && resourceVersion !== old.metadata?.resourceVersion) {
      throw conflict(target.resource, target.name, 'the object has been modified');
    }
    if (uid !== undefined && uid !== old.metadata?.uid) {
      throw conflict(target.resource, target.name, 'uid mismatch');
    }
    const merged: FakeObject =
      target.subresource === 'status'
        ? {
            ...old,
            metadata: {
              ...old.metadata,
              ...(next.metadata?.annotations && { annotations: next.metadata.annotations }),
              ...(next.metadata?.finalizers && { finalizers: next.metadata.finalizers }),
            },
            status: next.status,
          }
        : { ...next, ...(old.status !== undefined && { status: old.status }) };
    const respecified = JSON.stringify(merged.spec) !== JSON.stringify(old.spec);
    const generation = (old.metadata?.generation ?? 0) + Number(respecified);
    const stored: FakeObject = { ...merged, metadata: { ...merged.metadata, generation } };
    if (
      JSON.stringify({ ...stored, metadata: { ...stored.metadata, resourceVersion: '' } }) ===
      JSON.stringify({ ...old, metadata: { ...old.metadata, resourceVersion: '' } })
    ) {
      return old;
    }
    if (this.#canRemove(stored)) {
      return this.#remove(target, stored);
    }
    return this.#store(target, stored, 'MODIFIED');
  }

  /** Whether the object is being deleted and has no finalizers or grace period left. */
  #canRemove({ metadata, spec }: FakeObject): boolean {
    const finalizers = [...(metadata?.finalizers ?? []), ...((spec?.['finalizers'] as string[] | undefined) ?? [])];
    return (
      metadata?.deletionTimestamp !== undefined &&
      finalizers.length === 0 &&
      (metadata.deletionGracePeriodSeconds ?? 0) === 0
    );
  }

  #delete(target: Target, options: DeleteBody): ApiObject | Status {
    if (target.name === '') {
      for (const { metadata } of this.#listOf(target).items) {
        this.#delete({ ...target, name: metadata?.name ?? '', namespace: metadata?.namespace ?? '' }, options);
      }
      return { status: 'Success' } as Status;
    }
    const old = this.#get(target);
    const { uid, resourceVersion } = options.preconditions ?? {};
    if (uid !== undefined && uid !== old.metadata?.uid) {
      throw conflict(target.resource, target.name, 'uid mismatch');
    }
    if (resourceVersion !== undefined && resourceVersion !== old.metadata?.resourceVersion) {
      throw conflict(target.resource, target.name, 'version mismatch');
    }
    const others = (old.metadata?.finalizers ?? []).filter(
      (entry) => entry !== 'orphan' && entry !== 'foregroundDeletion',
    );
    const added = { Orphan: ['orphan'], Foreground: ['foregroundDeletion'], Background: [] }[
      options.propagationPolicy ?? 'Background'
    ];
    const graceful = target.resource.resource === 'pods' && old.spec?.['nodeName'] !== undefined;
    const stored: FakeObject = {
      ...old,
      metadata: {
        ...old.metadata,
        deletionTimestamp: old.metadata?.deletionTimestamp ?? rfc3339(this.#clock.now()),
        deletionGracePeriodSeconds: graceful ? (options.gracePeriodSeconds ?? 30) : 0,
        finalizers: [...others, ...added],
      },
    };
    if (this.#canRemove(stored)) {
      return this.#remove(target, stored);
    }
    return this.#store(target, stored, 'MODIFIED');
  }

  #remove(target: Target, object: FakeObject): FakeObject {
    this.#objects.delete(keyOf(target));
    const metadata = { ...object.metadata, resourceVersion: String(++this.#revision) };
    this.#broadcast(target, 'DELETED', { ...object, metadata });
    return object;
  }

  #store(target: Target, object: FakeObject, type: 'ADDED' | 'MODIFIED'): FakeObject {
    const metadata = { ...object.metadata, resourceVersion: String(++this.#revision) };
    const stored = { ...object, metadata };
    this.#objects.set(keyOf(target), stored);
    this.#broadcast(target, type, stored);
    return stored;
  }

  #broadcast(target: Target, type: string, object: FakeObject): void {
    const line = `${JSON.stringify({ type, object })}\n`;
    const { namespace } = target;
    const event = { revision: this.#revision, collection: collectionOf(target.resource), namespace, line };
    this.#history.push(event);
    for (const watcher of this.#watchers) {
      if (matches(event, watcher)) {
        watcher.push(line);
      }
    }
  }

  #get(target: Target): FakeObject {
    const found = this.#objects.get(keyOf(target));
    if (found === undefined) {
      throw notFound(target.resource, target.name);
    }
    return found;
  }

  #listOf({ resource, namespace }: Target): { metadata: ObjectMeta; items: ApiObject[] } {
    const items = this.list(resource).filter(({ metadata }) => namespace === '' || metadata?.namespace === namespace);
    return { metadata: { resourceVersion: String(this.#revision) }, items };
  }

  #watch(target: Target, since: number, signal: AbortSignal | undefined): ApiResponse {
    const lines: string[] = [];
    let wake = (): void => {};
    const watcher: Watcher = {
      collection: collectionOf(target.resource),
      namespace: target.namespace,
      push: (line) => {
        lines.push(line);
        wake();
      },
    };
    this.#watchers.add(watcher);
    const missed = this.#history.filter((event) => event.revision > since && matches(event, watcher));
    lines.push(...missed.map(({ line }) => line));
    const watchers = this.#watchers;
    async function* body(): AsyncGenerator<Uint8Array> {
      try {
        while (signal?.aborted !== true) {
          const line = lines.shift();
          if (line !== undefined) {
            yield Buffer.from(line);
          } else {
            await new Promise<void>((resolve) => {
              wake = resolve;
              signal?.addEventListener('abort', () => resolve(), { once: true });
            });
          }
        }
      } finally {
        watchers.delete(watcher);
      }
    }
    return { status: 200, headers: {}, body: body() };
  }
}

interface DeleteBody {
  readonly preconditions?: { readonly uid?: string; readonly resourceVersion?: string };
  readonly propagationPolicy?: 'Orphan' | 'Foreground' | 'Background';
  readonly gracePeriodSeconds?: number;
}

function json(status: number, value: unknown): ApiResponse {
  async function* body(): AsyncGenerator<Uint8Array> {
    yield Buffer.from(JSON.stringify(value));
  }
  return { status, headers: {}, body: body() };
}

const collectionOf = ({ group, resource }: Resource): string => `${group}/${resource}`;
const keyOf = ({ resource, namespace, name }: Target): string => `${collectionOf(resource)} ${namespace}/${name}`;

function parse(path: string, custom: readonly Resource[]): Target {
  const parts = path.split('/').filter((part) => part !== '');
  const group = parts[0] === 'api' ? '' : (parts[1] ?? '');
  const rest = parts.slice(parts[0] === 'api' ? 2 : 3);
  const scoped = rest[0] === 'namespaces' && rest.length > 2 && !['finalize', 'status'].includes(rest[2] ?? '');
  const namespace = scoped ? (rest[1] ?? '') : '';
  const [plural = '', name = '', subresource = ''] = scoped ? rest.slice(2) : rest;
  const served = [...resourceTable, ...custom.filter(({ version }) => version === parts[2])];
  const resource = served.find((entry) => entry.group === group && entry.resource === plural);
  if (resource === undefined) {
    throw notFound({ group, resource: plural }, '');
  }
  return { resource, namespace, name, subresource };
}

function scaleOf({ metadata, spec, status }: FakeObject): FakeObject {
  const { replicas = 0 } = (status ?? {}) as { readonly replicas?: number };
  const labels = (spec?.['selector'] as { matchLabels?: Record<string, string> } | undefined)?.matchLabels ?? {};
  const selector = Object.entries(labels).map(([key, value]) => `${key}=${value}`);
  return {
    ...(metadata !== undefined && { metadata }),
    spec: { replicas: spec?.['replicas'] },
    status: { replicas, selector: selector.join() },
  };
}

function discoveryOf(core: boolean, custom: readonly Resource[]): object {
  const all = ['create', 'delete', 'get', 'list', 'patch', 'watch'];
  const groups = Map.groupBy(
    [...resourceTable, ...custom.map((entry) => ({ ...entry, preferred: true, verbs: all }))].filter(
      ({ group, preferred }) => preferred && (group === '') === core,
    ),
    ({ group }) => group,
  );
  const items = [...groups].map(([name, entries]) => ({
    metadata: { name },
    versions: [
      {
        version: entries[0]?.version,
        resources: entries.map(({ resource, kind, namespaced, verbs }) => ({
          resource,
          scope: namespaced ? 'Namespaced' : 'Cluster',
          verbs,
          responseKind: { kind },
        })),
      },
    ],
  }));
  return { items };
}
