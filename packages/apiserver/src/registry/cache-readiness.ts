// Whether the watch cache can answer a read.
// Upstream: k8s.io/apiserver/pkg/storage/cacher/ready.go, and waitUntilFreshAndBlock in watch_cache.go.
import { StatusError, timeout, tooManyRequests } from '@wherry/api';
import { messageOf } from '@wherry/formats';
import { unreadableError } from '../cache/unreadable-objects.ts';
import { awaitConversion } from '../resources/custom-conversion.ts';
import { REVISION_WAIT, withStatusErrors } from '../resources/object-store.ts';
import type { FillFailure, StoredContext } from './context.ts';

const RETRY_AFTER_SECONDS_MAX = 30;
/** The exponent by which Retry-After grows in each second, so that it doubles every 11.6 s. */
const RETRY_AFTER_GROWTH = 0.06;

/** @throws StatusError TooManyRequests while the cache is (re)initializing */
export function checkCacheIsReady({ registry }: StoredContext): void {
  const { notReadyForMs } = registry.watchCache;
  if (notReadyForMs !== undefined) {
    throw initializing(notReadyForMs);
  }
}

/** Upstream has a cache for each version of a resource, and fills it with all objects or not at all. */
export function wholeCacheFailure({ kind, storedKind }: StoredContext): ReturnType<FillFailure> {
  const { group, resource, cache } = storedKind;
  // Upstream has no cache of events.
  if (group === '' && resource === 'events') {
    return undefined;
  }
  const { listFailure } = cache;
  if (listFailure) {
    return initializing(listFailure.forMs, unreadableError(listFailure.cause, 'list'));
  }
  return awaitConversion(kind, cache.entries())?.then(
    () => undefined,
    (error: unknown) => {
      cache.fillFailed(error);
      return initializing(0, error);
    },
  );
}

function initializing(forMs: number, cause?: unknown): StatusError {
  const seconds = Math.floor(Math.exp((RETRY_AFTER_GROWTH * forMs) / 1000));
  const detail = cause === undefined ? '' : `: ${messageOf(cause)}`;
  return tooManyRequests(`storage is (re)initializing${detail}`, Math.min(seconds, RETRY_AFTER_SECONDS_MAX));
}

/** Waits until the cache has every write acknowledged so far. Returns false if it lags by more than 3 s. */
export function catchUp({ registry, storedKind, signal }: StoredContext): Promise<boolean> {
  return withStatusErrors(registry.watchCache.freshForList(storedKind.cache, REVISION_WAIT.ms, signal));
}

/**
 * Waits until the cache has at least this revision.
 * @throws StatusError Timeout after 3 s
 */
export async function awaitRevision({ registry: { watchCache } }: StoredContext, revision: number): Promise<void> {
  const isReached = await watchCache.reached(revision, REVISION_WAIT.ms);
  if (!isReached) {
    throw revisionTooLarge(revision, watchCache.revision);
  }
}

export function revisionTooLarge(revision: number, current: number): StatusError {
  const error = timeout(`Too large resource version: ${revision}, current: ${current}`, 1);
  const causes = [{ reason: 'ResourceVersionTooLarge', message: 'Too large resource version' }];
  return new StatusError({ ...error.status, details: { ...error.status.details, causes } });
}
