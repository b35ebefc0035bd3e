import { type Resource, resourceTable, type Stored } from '@wherry/api';
import { type Change, type Informer, InformerCache, type InformerFactory } from '@wherry/client';
import { logWait, routineClock } from '@wherry/daemon';
import { incompleteDiscovery } from '../status/incomplete-discovery.ts';
import { metadataOnly } from './caches.ts';
import { Controller, type RuntimeContext } from './controller.ts';
import { type DiscoveredResource, discover, isCollectable } from './discovery.ts';
import { DISCOVERY_RETRIES, NEXT_DISCOVERY } from './waits.ts';

const KEY = 'discovery';

type Handler = (resource: DiscoveredResource, change: Change<Stored>) => void;

interface Watched {
  /** The version that was last served. */
  resource: DiscoveredResource;
  readonly cache: Informer<Stored>;
  /** Undefined for built-in resources, which use the shared informers. */
  readonly customCache: InformerCache<Stored> | undefined;
  /** Undefined while the resource is not served. */
  reflector: AbortController | undefined;
}

/**
 * Polls discovery and watches every resource that supports delete, for the garbage collector, quotas and namespaces. A
 * custom resource's cache holds only metadata, which is the same in all versions, so one cache survives a change of the
 * served version. If no version is served, the watch stops without reporting the cached objects as deleted: they may
 * still exist.
 */
export class ServedResources {
  readonly #context: RuntimeContext;
  readonly #factory: InformerFactory;
  readonly #controller: Controller;
  readonly #watched = new Map<string, Watched>();
  readonly #handlers: Handler[] = [];
  readonly #discovered = Promise.withResolvers<void>();
  #resources: readonly DiscoveredResource[] = [];
  /** Upstream's REST mapper: it is emptied in each period, and filled again when it is next needed. */
  #mapped: readonly DiscoveredResource[] | undefined;

  constructor(context: RuntimeContext, factory: InformerFactory) {
    this.#context = context;
    this.#factory = factory;
    this.#controller = new Controller(
      { ...context, clock: routineClock(context.clock) },
      {
        name: KEY,
        retries: { baseMs: 250, maxMs: 5_000, backOff: DISCOVERY_RETRIES },
        words: { message: 'failed to discover preferred resources' },
      },
    );
  }

  /** The resources for resolving a kind. They may include some that are not watched yet. */
  async mapped(signal: AbortSignal): Promise<readonly DiscoveredResource[]> {
    this.#mapped ??= (await discover(this.#context.client, signal)).resources;
    return this.#mapped;
  }

  isWatched(resource: Resource): boolean {
    return this.#watched.has(keyOf(resource));
  }

  /** Registers a handler for every object of every watched resource. Call it when the controller starts. */
  onChange(handler: Handler): void {
    if (this.#handlers.push(handler) > 1) {
      return;
    }
    this.#context.scope.signal.addEventListener('abort', () => this.#discovered.resolve(), { once: true });
    this.#controller.queue.add(KEY);
    this.#controller.run([], async (_, { signal }) => {
      const { resources: found, failed } = await discover(this.#context.client, signal);
      if (failed.length > 0) {
        // The first line is from upstream's garbage collector, and the others from its quota controller.
        this.#controller.logger.warn({ groups: failed }, 'failed to discover some groups');
        const err = incompleteDiscovery(failed);
        if (this.#resources.length === 0) {
          const message = 'Initial discovery check failure, continuing and counting on future sync update';
          this.#controller.logger.warn({ err }, message);
        }
        this.#controller.logger.warn({ err }, 'Error during resource discovery');
      }
      const isChanged = found.map(keyOf).join() !== this.#resources.map(keyOf).join();
      const periodMs = this.#context.lengthOf(NEXT_DISCOVERY);
      if (isChanged && this.#resources.length > 0) {
        logWait(this.#context.logger, { ...NEXT_DISCOVERY, ms: periodMs });
      }
      // Upstream fills the mapper at once if it has watches to change.
      this.#mapped = isChanged ? found : undefined;
      this.#syncWatches(found);
      this.#discovered.resolve();
      return { requeueAfterMs: periodMs };
    });
  }

  /** The informers of all watched resources, once the first discovery has finished. */
  async caches(): Promise<readonly Informer<Stored>[]> {
    await this.#discovered.promise;
    return [...this.#watched.values()].map(({ cache }) => cache);
  }

  /** Custom and aggregated resources that are served now, with their caches. */
  custom(): ReadonlyMap<DiscoveredResource, Informer<Stored>> {
    const served = [...this.#watched.values()].filter(({ reflector }) => reflector !== undefined);
    return new Map(served.map(({ resource, cache }) => [resource, cache]));
  }

  /** The resource in its currently served version. */
  current(resource: Resource): Resource {
    return this.#watched.get(keyOf(resource))?.resource ?? resource;
  }

  #syncWatches(discovered: readonly DiscoveredResource[]): void {
    this.#resources = discovered;
    const served = new Map(discovered.filter(isCollectable).map((resource) => [keyOf(resource), resource]));
    for (const [key, watched] of this.#watched) {
      const next = served.get(key);
      if (watched.customCache === undefined || isSame(next, watched.resource)) {
        continue;
      }
      watched.reflector?.abort();
      watched.reflector = undefined;
      if (next !== undefined) {
        watched.resource = next;
      } else if (watched.cache.size === 0) {
        this.#watched.delete(key);
      }
    }
    for (const [key, resource] of served) {
      const watched = this.#watched.get(key) ?? this.#add(resource);
      if (watched.customCache === undefined || watched.reflector !== undefined) {
        continue;
      }
      watched.reflector = new AbortController();
      this.#factory.feed(watched.customCache, resource as Resource<Stored>, watched.reflector.signal);
    }
  }

  #add(resource: DiscoveredResource): Watched {
    const key = keyOf(resource);
    const customCache = BUILT_IN.has(key) ? undefined : new InformerCache<Stored>({}, metadataOnly);
    const watched: Watched = {
      resource,
      customCache,
      cache: customCache ?? this.#context.caches.of(resource),
      reflector: undefined,
    };
    this.#watched.set(key, watched);
    watched.cache.onChange((change) => {
      for (const handler of this.#handlers) {
        handler(watched.resource, change);
      }
    });
    return watched;
  }
}

const keyOf = ({ group, resource }: Pick<Resource, 'group' | 'resource'>): string => `${group}/${resource}`;
const BUILT_IN: ReadonlySet<string> = new Set(resourceTable.map(keyOf));

function isSame(left: Resource | undefined, right: Resource): boolean {
  return left?.version === right.version && left.kind === right.kind && left.namespaced === right.namespaced;
}
