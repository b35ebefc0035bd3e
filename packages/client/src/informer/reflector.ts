// Keeps a client's cache equal to the API server's objects of one resource.
//
// The problem. A controller reads the same objects again and again, and must hear of changes at once. Asking each time
// would overload the server, and a connection that carries changes can break at any moment.
//
// The idea. List once, and watch from the list's resourceVersion. Each event advances that version, and so does a
// bookmark, which has no other content. A watch that ends is resumed from there, on any API server. Only when the
// server has dropped that part of the history (410 Gone) is everything listed again.
//
// The invariant. The cache never goes back in time. A resumed watch misses no event and repeats none, and a later list
// asks for a version that is not older than the cache. Such a list skips the states in between, so code that uses the
// cache must act on the state that it finds, and not count events.
//
// `wherry lab run slow-watcher` shows a 410, and `wherry lab run stale-cache` a restart against a server that lags.
//
// Upstream: k8s.io/client-go/tools/cache/reflector.go, ListAndWatch.

import { type ApiObject, isExpired, isNotFound, objectKey, type Resource, type Stored } from '@wherry/api';
import { type Clock, jitter, type Logger, pause, type Random } from '@wherry/daemon';
import { rethrowBrokenInvariant, withoutUndefined } from '@wherry/formats';
import type { ApiClient } from '../api/api-client.ts';
import type { InformerCache } from './informer.ts';

interface Selection {
  readonly namespace?: string;
  readonly labelSelector?: string;
  readonly fieldSelector?: string;
}

export interface ReflectorOptions<T extends ApiObject> extends Selection {
  readonly client: ApiClient;
  readonly resource: Resource<T>;
  readonly cache: InformerCache<T> | InformerCache<Stored<T>>;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /** For a cache that drops them. */
  readonly skipsManagedFields?: boolean;
  /** See `InformerOptions`. */
  readonly incremental?: boolean;
}

/** Exponential backoff after a failure. It starts low, so that a restarted API server is used again at once. */
const BACKOFF_MS_MIN = 50;
const BACKOFF_MS_MAX = 5_000;
/** A connection that lasts this long resets the backoff. */
const STABLE_MS_MIN = 1_000;
/** Watch timeout, jittered up to twice this value so that clients do not reconnect together, as in client-go. */
const WATCH_SECONDS_MIN = 300;
/** Page size of a list. */
const PAGE_LIMIT = 10_000;

/** Runs until the signal aborts. Errors are logged and retried, never thrown. */
export async function reflect<T extends ApiObject>(options: ReflectorOptions<T>, signal: AbortSignal): Promise<void> {
  const { clock, random, logger, resource } = options;
  let backoffMs = BACKOFF_MS_MIN;
  let needsList = true;
  let isLost = false;
  const logState = (state: 'listed, watching' | 'watch lost' | 'watch resumed') => {
    isLost = state === 'watch lost';
    logger.info({ resource: resource.resource, resourceVersion: String(options.cache.resourceVersion) }, state);
  };
  while (!signal.aborted) {
    const startedMs = clock.monotonicMs();
    try {
      if (needsList) {
        await list(options, signal);
        logState('listed, watching');
        backoffMs = BACKOFF_MS_MIN;
      }
      needsList = false;
      await watch(options, signal, () => {
        if (isLost) logState('watch resumed');
      });
      if (signal.aborted) return;
      if (!isLost && clock.monotonicMs() - startedMs < WATCH_SECONDS_MIN * 1000) logState('watch lost');
      // Only a watch that lasted is renewed without a delay; otherwise this could become a busy loop.
      if (clock.monotonicMs() - startedMs > STABLE_MS_MIN) {
        backoffMs = BACKOFF_MS_MIN;
        continue;
      }
    } catch (error) {
      rethrowBrokenInvariant(error);
      if (signal.aborted) return;
      if (isExpired(error)) {
        logger.info({ resource: resource.resource }, 'watch expired, listing again');
        needsList = true;
      } else {
        isLost = true;
        // NotFound is expected for a short time after a CustomResourceDefinition is deleted.
        logger[isNotFound(error) ? 'info' : 'warn'](
          { resource: resource.resource, reason: describe(error), backoffMs },
          'list or watch failed',
        );
      }
    }
    // Only a connection that lasted shows that the server is back. One that fails at once increases the backoff.
    if (clock.monotonicMs() - startedMs > STABLE_MS_MIN) backoffMs = BACKOFF_MS_MIN;
    if (!(await pause(clock, jitter(random, backoffMs, 0.5), signal))) return;
    backoffMs = Math.min(backoffMs * 2, BACKOFF_MS_MAX);
  }
}

async function list<T extends ApiObject>(options: ReflectorOptions<T>, signal: AbortSignal): Promise<void> {
  const { client, resource, skipsManagedFields = false } = options;
  const cache = options.cache as InformerCache<Stored<T>>;
  const seen = cache.resourceVersion;
  const items: Stored<T>[] = [];
  let resourceVersion: string | undefined;
  let token: string | undefined;
  const onItem = (item: Stored<T>) => {
    const projected = cache.project(item);
    items.push(projected);
    if (options.incremental && !cache.hasSynced) cache.upsertProjected(projected);
  };
  do {
    const page = {
      ...selection(options),
      signal,
      limit: PAGE_LIMIT,
      multiplexed: true,
      skipsManagedFields,
      ...(token === undefined ? {} : { continue: token }),
      // A relist must not go back in time, even if the server's cache lags. The first list asks for the latest state.
      ...(token === undefined && seen > 0n
        ? { resourceVersion: String(seen), resourceVersionMatch: 'NotOlderThan' as const }
        : {}),
    };
    const metadata = await client.listEach(resource, page, onItem);
    resourceVersion ??= metadata?.resourceVersion;
    token = metadata?.continue;
  } while (token !== undefined && token !== '');
  cache.replaceProjected(items, resourceVersion ?? '');
}

async function watch<T extends ApiObject>(
  options: ReflectorOptions<T>,
  signal: AbortSignal,
  onEvent: () => void,
): Promise<void> {
  const { client, resource, cache, random, skipsManagedFields = false } = options;
  const batches = client.watchBatches(resource, {
    ...selection(options),
    signal,
    resourceVersion: String(cache.resourceVersion),
    allowWatchBookmarks: true,
    skipsManagedFields,
    timeoutSeconds: Math.floor(jitter(random, WATCH_SECONDS_MIN, 1)),
  });
  for await (const batch of batches) {
    for (const { type, object } of batch) {
      onEvent();
      switch (type) {
        case 'ADDED':
        case 'MODIFIED':
          cache.upsert(object);
          break;
        case 'DELETED':
          cache.remove(objectKey(object), object);
          break;
        case 'BOOKMARK':
          break;
      }
      cache.progress(object.metadata?.resourceVersion);
    }
  }
}

function selection({ namespace, labelSelector, fieldSelector }: Selection): Selection {
  return withoutUndefined({ namespace, labelSelector, fieldSelector });
}

function describe(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  return error.cause instanceof Error ? `${error.message}: ${error.cause.message}` : error.message;
}
