// How many events a resource's history keeps.
// Upstream: k8s.io/apiserver/pkg/storage/cacher/watch_cache.go, resizeCacheLocked.

interface Capacity {
  readonly events: number;
  readonly bytes: number;
}
/** Events of one resource that are kept regardless of age. Upstream counts no bytes. */
export const HISTORY_MIN: Capacity = { events: 100, bytes: 4 << 20 };
/** Events this young are kept up to the largest limit. It covers the minute between two bookmarks. */
export const HISTORY_FRESH_MS = 75_000;
export const HISTORY_MAX: Capacity = { events: 102_400, bytes: 256 << 20 };

/** The contents of a history, oldest first. */
export interface Kept {
  readonly events: readonly { readonly revision: number; readonly sizeBytes: number }[];
  /** The arrival time of each event, on the monotonic clock. */
  readonly timesMs: readonly number[];
  /** The size of all events, uncompressed. */
  readonly sizeBytes: number;
}

/**
 * The methods return how many of the oldest events to drop. `pinnedAfter` is a revision from which a client is about to
 * watch.
 */
export interface Retention {
  /** The number of events for which there is room at present. */
  readonly capacity: number;
  afterAppend(kept: Kept, nowMs: number, pinnedAfter: number): number;
  /** Called regularly, also when no events arrive. */
  atSweep(kept: Kept, nowMs: number, pinnedAfter: number): number;
}

/**
 * Upstream's way: a ring in which each new event replaces the oldest. The ring doubles if that one is still fresh, and
 * halves if not even its newest quarter is.
 */
export class RingRetention implements Retention {
  capacity = HISTORY_MIN.events;

  afterAppend({ events, timesMs, sizeBytes }: Kept, nowMs: number): number {
    if (events.length > this.capacity) {
      this.#resize(timesMs, nowMs);
    }
    let drop = 0;
    let bytes = sizeBytes;
    while (events.length - drop > this.capacity || bytes > HISTORY_MAX.bytes) {
      bytes -= events[drop]?.sizeBytes ?? 0;
      drop += 1;
    }
    return drop;
  }

  atSweep(): number {
    return 0;
  }

  #resize(timesMs: readonly number[], nowMs: number): void {
    const ageMs = (index: number): number => nowMs - (timesMs[index] ?? nowMs);
    if (ageMs(0) < HISTORY_FRESH_MS) {
      this.capacity = Math.min(this.capacity * 2, HISTORY_MAX.events);
    } else if (ageMs(this.capacity - this.capacity / 4) > HISTORY_FRESH_MS) {
      this.capacity = Math.max(this.capacity / 2, HISTORY_MIN.events);
    }
  }
}

/** Matches the store's default compaction interval. Without an age limit, every history would fill up and stay full. */
export const HISTORY_KEPT_MS = 300_000;
export const HISTORY_KEPT: Capacity = { events: 10_000, bytes: 64 << 20 };
/** Old events are dropped in batches, because each drop moves the others. */
const TRIM_STEP = 512;
/** A trim goes down to this fraction of the byte limit, so that the next event does not need another. */
const TRIMMED_BYTES_FRACTION = 0.9;

/** The mitigation `patient-watchers`: events are kept for five minutes, and pinned ones count as fresh. */
export const retentionByAge: Retention = {
  capacity: HISTORY_MAX.events,
  afterAppend(kept, nowMs, pinnedAfter) {
    const { length } = kept.events;
    const capacity = capacityFor(kept, Math.min(TRIM_STEP, length >> 1), nowMs, pinnedAfter);
    const isOver = length > capacity.events + TRIM_STEP || kept.sizeBytes > capacity.bytes;
    return isOver ? surplusByAge(kept, nowMs, pinnedAfter) : 0;
  },
  atSweep: surplusByAge,
};

/** The limit that applies to the event at `index` and all later ones, by its age. */
function capacityFor({ events, timesMs }: Kept, index: number, nowMs: number, pinnedAfter: number): Capacity {
  const ageMs = nowMs - (timesMs[index] ?? nowMs);
  if (ageMs <= HISTORY_FRESH_MS || (events[index]?.revision ?? 0) > pinnedAfter) {
    return HISTORY_MAX;
  }
  return ageMs <= HISTORY_KEPT_MS ? HISTORY_KEPT : HISTORY_MIN;
}

function surplusByAge(kept: Kept, nowMs: number, pinnedAfter: number): number {
  const { events } = kept;
  let drop = 0;
  let bytes = kept.sizeBytes;
  const isOver = (capacity: Capacity) =>
    events.length - drop > capacity.events || bytes > capacity.bytes * TRIMMED_BYTES_FRACTION;
  while (events.length - drop > 1 && isOver(capacityFor(kept, drop, nowMs, pinnedAfter))) {
    bytes -= events[drop]?.sizeBytes ?? 0;
    drop += 1;
  }
  return drop;
}
