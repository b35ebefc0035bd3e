// Whether the watch cache can answer a read.
// Upstream: k8s.io/apiserver/pkg/storage/cacher/ready.go, and waitUntilFreshAndBlock in watch_cache.go.
import { StatusError, timeout, tooManyRequests } from '@wherry/api';
import { REVISION_WAIT_MS_MAX, withStatusErrors } from '../resources/object-store.ts';
import type { StoredContext } from './context.ts';

const RETRY_AFTER_SECONDS_MAX = 30;
/** The exponent by which Retry-After grows in each second, so that it doubles every 11.6 s. */
const RETRY_AFTER_GROWTH = 0.06;

/** @throws StatusError TooManyRequests while the cache is (re)initializing */
export function checkCacheIsReady({ registry }: StoredContext): void {
  const { notReadyForMs } = registry.watchCache;
  if (notReadyForMs === undefined) return;
  const seconds = Math.floor(Math.exp((RETRY_AFTER_GROWTH * notReadyForMs) / 1000));
  throw tooManyRequests('storage is (re)initializing', Math.min(seconds, RETRY_AFTER_SECONDS_MAX));
}

/** Waits until the cache has every write acknowledged so far. Returns false if it lags by more than 3 s. */
export function catchUp({ registry, signal }: StoredContext): Promise<boolean> {
  return withStatusErrors(registry.watchCache.fresh(REVISION_WAIT_MS_MAX, signal));
}

/**
 * Waits until the cache has at least this revision.
 * @throws StatusError Timeout after 3 s
 */
export async function awaitRevision({ registry: { watchCache } }: StoredContext, revision: number): Promise<void> {
  const isReached = await watchCache.reached(revision, REVISION_WAIT_MS_MAX);
  if (!isReached) throw revisionTooLarge(revision, watchCache.revision);
}

export function revisionTooLarge(revision: number, current: number): StatusError {
  const error = timeout(`Too large resource version: ${revision}, current: ${current}`, 1);
  const causes = [{ reason: 'ResourceVersionTooLarge', message: 'Too large resource version' }];
  return new StatusError({ ...error.status, details: { ...error.status.details, causes } });
}
