// What happens to a watcher whose client does not read as fast as its events arrive.
// Upstream: k8s.io/apiserver/pkg/storage/cacher: add in cache_watcher.go, suggestedWatchChannelSize in watch_cache.go,
// and time_budget.go.
import { type Clock, declareWait } from '@wherry/daemon';
import type { CacheWatcher, ResourceCache, WatchScope } from './resource-cache.ts';
import { HISTORY_FRESH_MS } from './retention.ts';

/** The time for which a resource waits for its slow watchers. It grows by 50 ms in each second. */
const BUDGET = declareWait({
  id: 'slow-watcher-budget',
  ms: 100,
  upstream: {
    source: 'staging/src/k8s.io/apiserver/pkg/storage/cacher/time_budget.go, maxBudget',
    length: 'at most 100 ms',
  },
  standing: { kind: 'short' },
});
const BUDGET_GROWTH = 0.05;
/** Upstream has two channels of the same size for each watcher: before its filter, and after. */
const CHANNELS = 2;
const CHANNEL_SIZE_MIN = 10;
const CHANNEL_SIZE_MAX = { byNode: 10, ofAllNodes: 1_000, other: 100 };
/** The resources whose watchers upstream indexes by node. */
const indexedByNode = new Set(['/registry/pods/', '/registry/resourceslices/']);

export interface SlowWatchers {
  /** How many new events may wait for a watcher that starts now, once its connection is full. */
  backlogMax(cache: ResourceCache, scope: WatchScope): number;
  /** Called after the watchers have been woken for new events. */
  check(cache: ResourceCache): void;
}

interface Budget {
  leftMs: number;
  atMs: number;
  isWaiting: boolean;
}

/** Upstream's way: a watcher whose channels are full is closed, unless it catches up within the time budget. */
export class CloseSlowWatchers implements SlowWatchers {
  readonly #clock: Clock;
  readonly #budgets = new WeakMap<ResourceCache, Budget>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** A channel holds about one second of the resource's events. */
  backlogMax({ history, resource }: ResourceCache, { nodeName }: WatchScope): number {
    const perSecond = Math.ceil((history.capacity * 1000) / HISTORY_FRESH_MS);
    const indexed = nodeName === undefined ? CHANNEL_SIZE_MAX.ofAllNodes : CHANNEL_SIZE_MAX.byNode;
    const sizeMax = indexedByNode.has(resource.prefix) ? indexed : CHANNEL_SIZE_MAX.other;
    return CHANNELS * Math.min(Math.max(perSecond, CHANNEL_SIZE_MIN), sizeMax);
  }

  check(cache: ResourceCache): void {
    if (this.#budgets.get(cache)?.isWaiting) {
      return;
    }
    const slow = [...cache.watchers].filter((watcher) => watcher.checkBacklog() === 'overflows');
    if (slow.length > 0) {
      this.#awaitOrClose(cache, slow);
    }
  }

  #awaitOrClose(cache: ResourceCache, slow: readonly CacheWatcher[]): void {
    const nowMs = this.#clock.monotonicMs();
    const { leftMs = BUDGET.ms, atMs = nowMs } = this.#budgets.get(cache) ?? {};
    const waitMs = Math.min(leftMs + (nowMs - atMs) * BUDGET_GROWTH, BUDGET.ms);
    const budget: Budget = { leftMs: 0, atMs: nowMs, isWaiting: true };
    this.#budgets.set(cache, budget);
    this.#clock.setTimer(waitMs, () => {
      budget.isWaiting = false;
      const tooSlow = slow.filter((watcher) => watcher.checkBacklog() === 'overflows');
      for (const watcher of tooSlow) {
        watcher.terminate('tooSlow');
      }
      // A watcher that catches up does so with the next drain of its connection, which has used little of the time.
      if (tooSlow.length === 0) {
        budget.leftMs = waitMs;
      }
      this.check(cache);
    });
  }
}

/** The mitigation `patient-watchers`: a watcher may stay behind until its position leaves the history. */
export const keepSlowWatchers: SlowWatchers = {
  backlogMax: () => Number.POSITIVE_INFINITY,
  check: () => undefined,
};
