// Keeps a client's cache equal to the API server's objects of one resource.
//
// The problem. A controller reads the same objects again and again, and must hear of changes at once. Asking each time
// would overload the server, and a connection that carries changes can break at any moment.
//
// The idea. List once, and watch from the list's resourceVersion. Each event advances that version, and so does a
// bookmark, which has no other content. A watch that ends is resumed from there, on any API server. When the
// server has dropped that part of the history (410 Gone), everything is listed again. `rules/reconnect.ts` has the other
// reasons for a list, and the back-off.
//
// The invariant. The cache never goes back in time, unless the store does. A resumed watch misses no event and repeats
// none, and a later list asks for a version that is not older than the cache. Such a list skips the states in between,
// so code that uses the cache must act on the state that it finds, and not count events.
//
// `wherry lab run slow-watcher` shows a 410, and `wherry lab run stale-cache` a restart against a server that lags.
//
// Upstream: k8s.io/client-go/tools/cache/reflector.go, ListAndWatch.

import { type ApiObject, isExpired, isNotFound, objectKey, type Resource, StatusError, type Stored } from '@wherry/api';
import {
  backOff,
  type Clock,
  declareWait,
  inGoWording,
  jitter,
  type Logger,
  logWait,
  logWaitFromNow,
  type Random,
} from '@wherry/daemon';
import { describeError, hasCode, rethrowBrokenInvariant, withoutUndefined } from '@wherry/formats';
import type { ApiClient } from '../api/api-client.ts';
import { type Ending, REFLECTOR_BACKOFF, type Reconnect } from '../rules/reconnect.ts';
import { isConnectionLost, UNANSWERED_PING } from '../transport/session.ts';
import { DIAL_TIMEOUT } from '../transport/session-pool.ts';
import { isTimeout } from '../transport/transport.ts';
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
  readonly reconnect: Reconnect;
  /** Saves parsing `managedFields`, for a cache that drops them anyway. */
  readonly skipsManagedFields?: boolean;
  /** See `InformerOptions`. */
  readonly incremental?: boolean;
}

/** Watch timeout, jittered up to twice this value so that clients do not reconnect together, as in client-go. */
const WATCH_TIMEOUT = declareWait({
  id: 'watch-timeout',
  ms: 300_000,
  upstream: {
    source: 'staging/src/k8s.io/client-go/tools/cache/reflector.go, defaultMinWatchTimeout',
    length: '5 to 10 min',
  },
  standing: {
    kind: 'unchecked',
    why: 'A watch that times out is resumed at once, so no object shows when that happens.',
  },
});

/** A list that takes this long, with its failed attempts, is logged. */
const TRACED_MS_MIN = 10_000;

/** Runs until the signal aborts. Errors are logged and retried, never thrown. */
export async function reflect<T extends ApiObject>(options: ReflectorOptions<T>, signal: AbortSignal): Promise<void> {
  const { clock, logger, resource, reconnect } = options;
  let needsList = true;
  let isLost = false;
  let listingSinceMs: number | undefined;
  const logState = (state: 'listed, watching' | 'watch lost' | 'watch resumed') => {
    isLost = state === 'watch lost';
    logger.info({ resource: resource.resource, resourceVersion: String(options.cache.resourceVersion) }, state);
  };

  while (!signal.aborted) {
    const attempt: Attempt = { during: 'list', hasListed: false, hadEvents: false, startedMs: clock.monotonicMs() };
    try {
      if (needsList) {
        listingSinceMs ??= attempt.startedMs;
        await listOrLatest(options, signal);
        traceIfLong(options, listingSinceMs);
        listingSinceMs = undefined;
        attempt.hasListed = true;
        logState('listed, watching');
      }
      await watch(options, attempt, signal, () => {
        if (isLost) {
          logState('watch resumed');
        }
      });
    } catch (error) {
      rethrowBrokenInvariant(error);
      attempt.error = error;
    }
    if (signal.aborted) {
      return;
    }

    const { error, startedMs } = attempt;
    const endedMs = clock.monotonicMs();
    const { lists, waitMs } = reconnect.after({ ...attempt, endedMs });
    needsList = lists;

    if (error === undefined) {
      if (!isLost && endedMs - startedMs < WATCH_TIMEOUT.ms) {
        logState('watch lost');
      }
    } else if (isExpired(error)) {
      logger.info({ resource: resource.resource }, 'watch expired, listing again');
    } else {
      isLost = true;
      const problem = isNotFound(error)
        ? 'the server could not find the requested resource'
        : inGoWording(describeError(error));
      const type = `*${resource.version}.${resource.kind}`;
      const reason = attempt.during === 'list' ? `failed to list ${type}: ${problem}` : problem;
      // NotFound is expected for a short time after a CustomResourceDefinition is deleted.
      logger[isNotFound(error) ? 'info' : 'warn'](
        { resource: resource.resource, type, reason, backoffMs: Math.round(waitMs) },
        'Failed to watch',
      );
    }

    logWaits(options, { ...attempt, endedMs }, waitMs);
    if (waitMs > 0 && (await backOff(clock, waitMs, signal))) {
      logWait(logger, {
        ...REFLECTOR_BACKOFF,
        ms: waitMs,
        leftMs: endedMs + waitMs - clock.monotonicMs(),
        watches: resource.resource,
        isCancelled: true,
      });
      // List again, as after a restart. A server that has just started would end a resumed watch with 410, and so cause
      // another back-off.
      reconnect.reset();
      needsList = true;
    }
  }
}

function traceIfLong<T extends ApiObject>({ clock, logger, resource }: ReflectorOptions<T>, startedMs: number): void {
  const totalMs = Math.round(clock.monotonicMs() - startedMs);
  if (totalMs >= TRACED_MS_MIN) {
    // Upstream's number in brackets is a random one.
    const trace = `Trace[${Math.round(startedMs)}]: "Reflector ListAndWatch" (total time: ${totalMs}ms)`;
    logger.info({ resource: resource.resource }, trace);
  }
}

function logWaits<T extends ApiObject>(
  { logger, resource }: ReflectorOptions<T>,
  ending: Ending,
  waitMs: number,
): void {
  const watches = resource.resource;
  const timeout = ending.during === 'stream' || isConnectionLost(ending.error) ? UNANSWERED_PING : DIAL_TIMEOUT;
  logWait(logger, { ...timeout, ms: unansweredMs(ending), watches });
  logWaitFromNow(logger, { ...REFLECTOR_BACKOFF, ms: waitMs, watches });
}

/** How long a failed attempt has waited for the server. */
function unansweredMs({ during, error, startedMs, endedMs }: Ending): number {
  if (during === 'stream') {
    return isTimeout(error) ? Math.min(endedMs - startedMs, UNANSWERED_PING.ms) : 0;
  }
  return error === undefined || hasCode(error, 'ECONNREFUSED') ? 0 : endedMs - startedMs;
}

/** How far an attempt has come. */
type Attempt = { -readonly [K in keyof Omit<Ending, 'endedMs'>]: Ending[K] };

/** A later list must not go back in time, even if the server's cache lags. The first asks for the latest state. */
async function listOrLatest<T extends ApiObject>(options: ReflectorOptions<T>, signal: AbortSignal): Promise<void> {
  const seen = options.cache.resourceVersion;
  try {
    await list(options, seen, signal);
  } catch (error) {
    // A store that was restored from a snapshot may not reach that version for a long time.
    if (seen === 0n || !isTooLargeVersion(error)) {
      throw error;
    }
    await list(options, 0n, signal);
  }
}

function isTooLargeVersion(error: unknown): boolean {
  const causes = error instanceof StatusError ? error.status.details?.causes : undefined;
  return causes?.some(({ reason }) => reason === 'ResourceVersionTooLarge') === true;
}

/** @param seen the oldest version that will do; 0 for the latest */
async function list<T extends ApiObject>(
  options: ReflectorOptions<T>,
  seen: bigint,
  signal: AbortSignal,
): Promise<void> {
  const { client, resource, skipsManagedFields = false } = options;
  const cache = options.cache as InformerCache<Stored<T>>;
  const { first, later } = options.reconnect.pageLimits;
  const items: Stored<T>[] = [];
  let resourceVersion: string | undefined;
  let token: string | undefined;
  const onItem = (item: Stored<T>) => {
    const projected = cache.project(item);
    items.push(projected);
    if (options.incremental && !cache.hasSynced) {
      cache.upsertProjected(projected);
    }
  };

  do {
    const page = {
      ...selection(options),
      signal,
      ...withoutUndefined({ limit: seen === 0n ? first : later }),
      multiplexed: true,
      isInformerList: true,
      skipsManagedFields,
      ...(token === undefined ? {} : { continue: token }),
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
  attempt: Attempt,
  signal: AbortSignal,
  onEvent: () => void,
): Promise<void> {
  const { client, resource, cache, clock, random, skipsManagedFields = false } = options;
  attempt.during = 'open';
  attempt.startedMs = clock.monotonicMs();

  const request = {
    ...selection(options),
    signal,
    resourceVersion: String(cache.resourceVersion),
    allowWatchBookmarks: true,
    skipsManagedFields,
    timeoutSeconds: Math.floor(jitter(random, WATCH_TIMEOUT.ms / 1000, 1)),
  };
  const batches = client.watchBatches(resource, request, () => {
    attempt.during = 'stream';
  });

  for await (const batch of batches) {
    for (const { type, object } of batch) {
      attempt.hadEvents = true;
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
