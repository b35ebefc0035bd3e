import type { ApiObject, Resource, Stored } from '@wherry/api';
import type { Clock, Logger, Mitigated, Random, Scope } from '@wherry/daemon';
import { Interner } from '@wherry/formats';
import type { ApiClient } from '../api/api-client.ts';
import { type ClientRules, clientRules } from '../rules/mitigations.ts';
import type { IndexFunction } from './indexer.ts';
import { type Informer, InformerCache, withoutManagedFields } from './informer.ts';
import { reflect } from './reflector.ts';

export interface InformerOptions<T extends ApiObject> {
  readonly namespace?: string;
  readonly labelSelector?: string;
  readonly fieldSelector?: string;
  readonly indexers?: Readonly<Record<string, IndexFunction<Stored<T>>>>;
  /**
   * Trims each object before it is cached. Keep the `StoredMeta` fields that readers use. managedFields are always
   * dropped.
   */
  readonly project?: (object: Stored<T>) => T;
  /**
   * Equal parts of the cached objects share their memory. For numerous objects: pods and nodes.
   * @default false
   */
  readonly interned?: boolean;
  /**
   * The objects of the first list are cached and reported as they arrive, so readers must wait for `synced`. All at
   * once, 150,000 pods block the event loop for seconds, and a leader can lose its lease.
   * @default false
   */
  readonly incremental?: boolean;
}

/** A cache that a reflector fills, until the signal aborts. */
export interface ReflectedCache {
  readonly resource: Resource;
  readonly selection: Pick<InformerOptions<ApiObject>, 'namespace' | 'labelSelector' | 'fieldSelector'>;
  readonly cache: Informer<ApiObject>;
  readonly signal: AbortSignal;
}

/** A daemon passes its `Host` and a client. */
export interface InformerFactoryOptions extends Mitigated {
  readonly client: ApiClient;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /** Owns the reflectors. */
  readonly scope: Scope;
  /** Only the host of a simulated daemon has this callback, so that the lab can compare each cache with the store. */
  readonly onReflect?: (reflected: ReflectedCache) => void;
}

/**
 * Creates informers that run until the scope closes. Unlike client-go's shared factory, each call makes a new cache.
 */
export class InformerFactory {
  readonly #options: InformerFactoryOptions;
  readonly #rules: ClientRules;

  constructor(options: InformerFactoryOptions) {
    this.#options = options;
    this.#rules = clientRules(options);
  }

  informer<T extends ApiObject>(resource: Resource<T>, options: InformerOptions<T> = {}): Informer<Stored<T>> {
    const { client, clock, random, logger, scope } = this.#options;
    const { indexers = {}, project, interned, ...selection } = options;
    const interner = interned === true ? new Interner() : undefined;
    const cache = new InformerCache<Stored<T>>(indexers, (object) => {
      const trimmed = withoutManagedFields(object);
      const projected = project === undefined ? trimmed : (project(trimmed) as Stored<T>);
      return interner?.intern(projected) ?? projected;
    });
    const reconnect = this.#rules.newReconnect(random);
    scope.run(`reflect ${resource.resource}`, (signal) => {
      this.#options.onReflect?.({ resource, selection, cache, signal });
      return reflect<T>(
        { client, resource, cache, clock, random, logger, reconnect, skipsManagedFields: true, ...selection },
        signal,
      );
    });
    return cache;
  }

  /**
   * Runs a reflector for all objects of a resource into the caller's cache, until `stop` aborts or the scope closes.
   */
  feed<T extends ApiObject>(cache: InformerCache<T>, resource: Resource<T>, stop: AbortSignal): void {
    const { client, clock, random, logger, scope } = this.#options;
    const reconnect = this.#rules.newReconnect(random);
    scope.run(`reflect ${resource.resource}`, (closed) => {
      const signal = AbortSignal.any([closed, stop]);
      this.#options.onReflect?.({ resource, selection: {}, cache, signal });
      return reflect({ client, resource, cache, clock, random, logger, reconnect }, signal);
    });
  }
}
