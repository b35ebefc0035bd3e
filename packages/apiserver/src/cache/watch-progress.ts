// Upstream has a watch on the store for each resource, which shows no write to another. So a consistent list asks the
// store for that watch's progress, at most every 100 ms. Here one watch serves all resources, and only the wait is left.
//
// Upstream: k8s.io/apiserver/pkg/storage/cacher/progress/watch_progress.go.
import { type Clock, declareWait } from '@wherry/daemon';

export const PROGRESS_PERIOD = declareWait({
  id: 'watch-progress',
  ms: 100,
  promptMs: 0,
  upstream: {
    source: 'staging/src/k8s.io/apiserver/pkg/storage/cacher/progress/watch_progress.go, progressRequestPeriod',
    length: 'until 100 ms after the last such list of the resource, if another resource was written since',
  },
  standing: { kind: 'short' },
});

/** How far the watch of one resource is known to have come. */
export class WatchProgress {
  readonly #clock: Clock;
  readonly #periodMs: number;
  readonly #storeRevision: () => number;
  #reportedRevision = 0;
  #requestedMs = Number.NEGATIVE_INFINITY;
  /** The next request, which all waiting lists share. */
  #next: Promise<void> | undefined;

  /** @param storeRevision what the store would report now */
  constructor(clock: Clock, periodMs: number, storeRevision: () => number) {
    this.#clock = clock;
    this.#periodMs = periodMs;
    this.#storeRevision = storeRevision;
  }

  /**
   * @param changedAt the revision of the resource's latest event
   * @returns what to wait for; undefined if the revision is known to be reached
   */
  reach(revision: number, changedAt: number): Promise<void> | undefined {
    if (revision <= Math.max(changedAt, this.#reportedRevision)) {
      return undefined;
    }
    const leftMs = this.#requestedMs + this.#periodMs - this.#clock.monotonicMs();
    if (leftMs <= 0 && this.#next === undefined) {
      this.#request();
      return undefined;
    }
    this.#next ??= this.#clock.sleep(leftMs).then(() => {
      this.#next = undefined;
      this.#request();
    });
    return this.#next;
  }

  #request(): void {
    this.#requestedMs = this.#clock.monotonicMs();
    this.#reportedRevision = this.#storeRevision();
  }
}
