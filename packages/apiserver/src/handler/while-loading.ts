// The requests to a server that listens, but has not filled its watch cache yet.
// Upstream: k8s.io/apiserver/pkg/admission/handler.go, WaitForReady, and pkg/util/notfoundhandler.

import { forbidden, StatusError, serviceUnavailable } from '@wherry/api';
import { declareWait } from '@wherry/daemon';
import type { WatchCache } from '../cache/watch-cache.ts';
import type { ApiResponse } from '../request/exchange.ts';
import { isMutating, type RequestInfo } from '../request/request-info.ts';
import { withStatusErrors } from '../resources/object-store.ts';

const ADMISSION_WAIT = declareWait({
  id: 'admission-waits-for-caches',
  ms: 10_000,
  upstream: { source: 'staging/src/k8s.io/apiserver/pkg/admission/handler.go, timeToWaitForReady', length: '10 s' },
  standing: {
    kind: 'unchecked',
    why: 'The caches are late only while a store is slow, and the official one takes no such fault.',
  },
});
/**
 * Upstream begins to fill its caches this long before it listens, so that with a healthy store a read seldom finds them
 * empty. If a mitigation has the server listen at once, a read waits for the rest of this time instead.
 */
export const HEAD_START_MS = 5_000;
/**
 * Upstream reads the roles after it has begun to fill all its caches, so a client that they authorize finds its cache
 * ready as a rule, also after a slow start. Here the custom resources are still missing then, and a read waits for them.
 */
const CUSTOM_RESOURCES_WAIT_MS_MAX = 10_000;
const RETRY_AFTER_SECONDS = 5;

/**
 * Keeps the empty cache from being taken for the truth. A write would pass no webhook, and a client that is told that a
 * custom resource does not exist might delete what depends on it.
 */
export async function serveWhileLoading(
  watchCache: WatchCache,
  info: RequestInfo,
  serve: () => Promise<ApiResponse>,
): Promise<ApiResponse> {
  if (info.isResourceRequest && isMutating(info.verb)) {
    await withStatusErrors(watchCache.fresh(ADMISSION_WAIT.ms));
    if (!watchCache.hasLoaded) {
      throw forbidden(info, info.name, 'not yet ready to handle request');
    }
  } else if (info.path.startsWith('/api')) {
    await watchCache.reached(0, readWaitMs(watchCache));
  }
  const response = await serve();
  if (response.status !== 404 || watchCache.hasLoaded) {
    return response;
  }
  const { status } = serviceUnavailable(
    'the request has been made before all known HTTP paths have been installed, please try again',
  );
  throw new StatusError({ ...status, details: { retryAfterSeconds: RETRY_AFTER_SECONDS } });
}

function readWaitMs({ revision, notReadyForMs = 0 }: WatchCache): number {
  const hasBuiltInResources = revision > 0;
  return hasBuiltInResources ? CUSTOM_RESOURCES_WAIT_MS_MAX : Math.max(0, HEAD_START_MS - notReadyForMs);
}
