// What the watch cache does when its watch on the store fails.
// Upstream: k8s.io/apiserver/pkg/storage/cacher/cacher.go, startCaching, and client-go's retry_with_deadline.go.
import { declareWait } from '@wherry/daemon';
import { isStorageError } from '../storage/storage.ts';

/** How long the watch is opened again after its first error. */
export const WATCH_RETRIES = declareWait({
  id: 'watch-cache-retries',
  kind: 'delay',
  reason: 'the watch cache tried in vain to watch the store',
  ms: 30_000,
  upstream: {
    source: 'staging/src/k8s.io/apiserver/pkg/storage/cacher/cacher.go, MaxInternalErrorRetryDuration',
    length: '30 s',
  },
  standing: { kind: 'checked', experiment: 'watch-cache-retries' },
});
/** An error this long after the previous one counts as a first error. */
const RESET_AFTER_MS = 60_000;

/**
 * - `resume`: watch again from the same revision.
 * - `reinitialize`: end all clients' watches, and refuse lists and watches until the store has been listed again.
 * - `reload`: list the store again, and serve the old contents meanwhile.
 */
export type RecoveryStep = 'resume' | 'reinitialize' | 'reload';

export const RELIST_PAUSE = declareWait({
  id: 'watch-cache-relist',
  kind: 'retry',
  awaits: 'store',
  reason: 'the watch cache waited to list the store again',
  ms: 1_000,
  upstream: {
    source: 'staging/src/k8s.io/apiserver/pkg/storage/cacher/cacher.go, NewCacherFromConfig',
    length: '1 s before each list',
  },
  standing: { kind: 'checked', experiment: 'watch-cache-retries' },
});

export interface Recovery {
  /** Whether a member without a leader fails the watch. A store that cannot be reached at all never does. */
  readonly requireLeader: boolean;
  /** When the errors began that it has tried to outlast. */
  readonly firstErrorMs?: number;
  /** @param nowMs monotonic */
  after(error: unknown, nowMs: number): RecoveryStep;
}

/** Upstream's way: a cache that cannot follow the store stops serving. */
export class RetryThenReinitialize implements Recovery {
  readonly requireLeader = true;
  firstErrorMs = 0;
  #lastErrorMs = Number.NEGATIVE_INFINITY;

  after(error: unknown, nowMs: number): RecoveryStep {
    if (nowMs - this.#lastErrorMs >= RESET_AFTER_MS) {
      this.firstErrorMs = nowMs;
    }
    const mayRetry = !isStorageError(error, 'compacted') && nowMs - this.firstErrorMs <= WATCH_RETRIES.ms;
    this.#lastErrorMs = mayRetry ? nowMs : Number.NEGATIVE_INFINITY;
    return mayRetry ? 'resume' : 'reinitialize';
  }
}

/** The mitigation `cache-without-quorum`. */
export const keepServing: Recovery = {
  requireLeader: false,
  after: (error) => (isStorageError(error, 'compacted') ? 'reload' : 'resume'),
};
