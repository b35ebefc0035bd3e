import { type ApiObject, type Resource, resources, resourceTable } from '@wherry/api';
import { type Change, type Informer, InformerCache, type InformerFactory } from '@wherry/client';
import { metadataOnly } from './caches.ts';
import type { ControllerContext } from './context.ts';
import { Keyed, type KeyedContext } from './controller.ts';
import { collectable, type DiscoveredResource, discover } from './discovery.ts';

/** How often to ask what is served (upstream's period). */
const RESYNC_MS = 30_000;
/** After a change of a CustomResourceDefinition or an APIService; changes in this time share one request. */
const GATHER_MS = 1_000;
const KEY = 'discovery';

type Handler = (resource: DiscoveredResource, change: Change<ApiObject>) => void;

interface Watched {
  /** As it was last served. */
  resource: DiscoveredResource;
  readonly cache: Informer<ApiObject>;
  /** Undefined for built-in resources, whose caches are shared and never stop. */
  readonly own: InformerCache<ApiObject> | undefined;
  /** Undefined while it is not served. */
  reflector: AbortController | undefined;
}

/**
 * Follows discovery, and watches every resource whose objects can be deleted. The cache of a custom resource holds
 * metadata only, which is the same in all versions: when another version is served, the same cache is fed from that.
 * When none is served its watch stops, and objects that it still has are not reported as deleted, for they may exist.
 */
export class ServedResources {
  readonly #context: KeyedContext & Pick<ControllerContext, 'client' | 'caches'>;
  readonly #factory: InformerFactory;
  readonly #keyed: Keyed;
  readonly #watched = new Map<string, Watched>();
  readonly #handlers: Handler[] = [];
  readonly #discovered = Promise.withResolvers<void>();
  #resources: readonly DiscoveredResource[] = [];

  constructor(context: KeyedContext & Pick<ControllerContext, 'client' | 'caches'>, factory: InformerFactory) {
    this.#context = context;
    this.#factory = factory;
    this.#keyed = new Keyed(context, KEY, { baseMs: 250, maxMs: 5_000 });
  }

  /** All that the last discovery found. */
  get resources(): readonly DiscoveredResource[] {
    return this.#resources;
  }

  /** Calls back for each object of each watched resource and for every change. To be called as a controller starts. */
  onChange(handler: Handler): void {
    if (this.#handlers.push(handler) > 1) return;
    this.#context.scope.signal.addEventListener('abort', () => this.#discovered.resolve(), { once: true });
    this.#keyed.queue.add(KEY);
    this.#keyed.run(1, [], async (_, signal) => {
      this.#follow((await discover(this.#context.client, signal)).resources);
      this.#discovered.resolve();
      return { requeueAfterMs: RESYNC_MS };
    });
  }

  /** The caches that there are once the first discovery has ended. */
  async caches(): Promise<readonly Informer<ApiObject>[]> {
    await this.#discovered.promise;
    return [...this.#watched.values()].map(({ cache }) => cache);
  }

  /** Custom and aggregated resources that are served now, with their caches. */
  custom(): ReadonlyMap<DiscoveredResource, Informer<ApiObject>> {
    const served = [...this.#watched.values()].filter(({ reflector }) => reflector !== undefined);
    return new Map(served.map(({ resource, cache }) => [resource, cache]));
  }

  /** The resource in the version that is served now. */
  current(resource: Resource): Resource {
    return this.#watched.get(keyOf(resource))?.resource ?? resource;
  }

  #follow(discovered: readonly DiscoveredResource[]): void {
    this.#resources = discovered;
    const served = new Map(discovered.filter(collectable).map((resource) => [keyOf(resource), resource]));
    for (const [key, watched] of this.#watched) {
      const next = served.get(key);
      if (watched.own === undefined || isSame(next, watched.resource)) continue;
      watched.reflector?.abort();
      watched.reflector = undefined;
      if (next !== undefined) watched.resource = next;
      else if (watched.cache.size === 0) this.#watched.delete(key);
    }
    for (const [key, resource] of served) {
      const watched = this.#watched.get(key) ?? this.#add(resource);
      if (watched.own === undefined || watched.reflector !== undefined) continue;
      watched.reflector = new AbortController();
      this.#factory.feed(watched.own, resource, watched.reflector.signal);
    }
  }

  #add(resource: DiscoveredResource): Watched {
    const key = keyOf(resource);
    const own = BUILT_IN.has(key) ? undefined : new InformerCache<ApiObject>({}, metadataOnly);
    const watched: Watched = { resource, own, cache: own ?? this.#context.caches.of(resource), reflector: undefined };
    this.#watched.set(key, watched);
    watched.cache.onChange((change) => {
      if (DEFINING.has(key)) this.#keyed.queue.addAfter(KEY, GATHER_MS);
      for (const handler of this.#handlers) handler(watched.resource, change);
    });
    return watched;
  }
}

const keyOf = ({ group, resource }: Pick<Resource, 'group' | 'resource'>): string => `${group}/${resource}`;
const BUILT_IN: ReadonlySet<string> = new Set(resourceTable.map(keyOf));
const DEFINING: ReadonlySet<string> = new Set([resources.customresourcedefinitions, resources.apiservices].map(keyOf));

function isSame(left: Resource | undefined, right: Resource): boolean {
  return left?.version === right.version && left.kind === right.kind && left.namespaced === right.namespaced;
}
