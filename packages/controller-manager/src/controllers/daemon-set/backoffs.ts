import type { DaemonSet } from '@wherry/api';

const WAIT_MS_MIN = 1_000;
const WAIT_MS_MAX = 15 * 60_000;

/**
 * The back-off for replacing failed daemon pods, for each node and generation of a DaemonSet: a corrected spec starts
 * without one. Times are those of the monotonic clock.
 */
export class Backoffs {
  readonly #byKey = new Map<string, { readonly untilMs: number; readonly waitMs: number }>();

  /** How long a failed pod is kept. Upstream keeps one that it finds within the back-off for the whole of its length. */
  leftMs(set: DaemonSet, node: string, nowMs: number): number {
    const backoff = this.#byKey.get(keyOf(set, node));
    if (backoff === undefined || nowMs >= backoff.untilMs) {
      return 0;
    }
    return backoff.waitMs;
  }

  /** Starts or doubles the back-off. It resets after twice its maximum without a failure. */
  extend(set: DaemonSet, node: string, nowMs: number): void {
    // Expired entries are dropped here, or those of deleted nodes and DaemonSets would stay.
    for (const [key, { untilMs }] of this.#byKey) {
      if (nowMs - untilMs > 2 * WAIT_MS_MAX) {
        this.#byKey.delete(key);
      }
    }
    const known = this.#byKey.get(keyOf(set, node));
    const waitMs = known === undefined ? WAIT_MS_MIN : Math.min(known.waitMs * 2, WAIT_MS_MAX);
    this.#byKey.set(keyOf(set, node), { untilMs: nowMs + waitMs, waitMs });
  }
}

function keyOf({ metadata, status }: DaemonSet, node: string): string {
  return `${metadata?.uid}/${status?.observedGeneration}/${node}`;
}
