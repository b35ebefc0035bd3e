import { type Clock, declareWait, pause, routineClock } from '@wherry/daemon';
import type { WatchCache } from '../cache/watch-cache.ts';
import type { Watcher } from '../cache/watcher.ts';

const BOOKMARK_PERIOD = declareWait({
  id: 'watch-bookmarks',
  ms: 60_000,
  upstream: {
    source: 'staging/src/k8s.io/apiserver/pkg/storage/cacher/cacher.go, defaultBookmarkFrequency',
    length: 'every minute',
  },
  standing: { kind: 'unchecked', why: 'No condition of an experiment sees a bookmark.' },
});

/** Sends bookmarks to the watchers that allow them, every minute. */
export class Bookmarks {
  readonly #watchers = new Set<Watcher>();
  readonly #watchCache: WatchCache;
  readonly #clock: Clock;

  constructor(watchCache: WatchCache, clock: Clock) {
    this.#watchCache = watchCache;
    this.#clock = routineClock(clock);
  }

  add(watcher: Watcher): void {
    this.#watchers.add(watcher);
  }

  remove(watcher: Watcher): void {
    this.#watchers.delete(watcher);
  }

  /** Runs until the signal aborts. */
  async run(signal: AbortSignal): Promise<void> {
    while (await pause(this.#clock, BOOKMARK_PERIOD.ms, signal)) {
      for (const watcher of this.#watchers) {
        watcher.bookmark(this.#watchCache.revision);
      }
    }
  }
}
