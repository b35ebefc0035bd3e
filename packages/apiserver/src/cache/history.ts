import { ChangeEvent } from './event.ts';
import { type Compression, PackedEvents } from './packed-events.ts';

interface Capacity {
  readonly events: number;
  readonly bytes: number;
}
/** Events of one resource that are kept regardless of age, as many as upstream's minimum. */
export const HISTORY_MIN: Capacity = { events: 100, bytes: 4 << 20 };
/** Matches the store's default compaction interval. Without an age limit, every history would fill up and stay full. */
export const HISTORY_KEPT_MS = 300_000;
export const HISTORY_KEPT: Capacity = { events: 10_000, bytes: 64 << 20 };
/**
 * As upstream, events this young are kept up to a larger limit. While thousands of pods start, the normal limit covers
 * only seconds, and a client that has to relist falls further behind.
 */
export const HISTORY_FRESH_MS = 75_000;
export const HISTORY_MAX: Capacity = { events: 102_400, bytes: 256 << 20 };
/** Old events are dropped in batches, because each drop copies the array. */
const TRIM_STEP = 512;
/** When more than this is not compressed, the oldest `PACK_BYTES` of it are, which takes about a millisecond. */
const UNPACKED_BYTES_MAX = 2 << 20;
const PACK_BYTES = 512 << 10;

/** What remains of an event in `pack`. */
interface PackedEvent {
  readonly revision: number;
  readonly sizeBytes: number;
  readonly pack: PackedEvents;
  readonly index: number;
}

/**
 * A resource's recent events. A position counts all events ever appended, so it stays valid while old events are
 * dropped.
 */
export class History {
  #events: (ChangeEvent | PackedEvent)[] = [];
  /** The arrival time of each event. */
  #timesMs: number[] = [];
  #base = 0;
  /** The size of all events, uncompressed. */
  #bytes = 0;
  /** The index of the first event that is not compressed, and the size of the events from there. */
  #unpackedFrom = 0;
  #unpackedBytes = 0;
  /** Events at or below this revision are not in the history. */
  #droppedRevision: number;
  readonly #compression: Compression | undefined;

  /** @param compression without it, old events stay as they are */
  constructor(startRevision: number, compression?: Compression) {
    this.#compression = compression;
    this.#droppedRevision = startRevision;
  }

  /**
   * @param nowMs monotonic
   * @param pinnedAfter a revision from which a client is about to watch; later events count as young
   */
  append(event: ChangeEvent, nowMs: number, pinnedAfter = Number.POSITIVE_INFINITY): void {
    this.#events.push(event);
    this.#timesMs.push(nowMs);
    this.#bytes += event.sizeBytes;
    this.#unpackedBytes += event.sizeBytes;
    if (this.#compression && this.#unpackedBytes - event.sizeBytes > UNPACKED_BYTES_MAX) this.#pack(this.#compression);
    const capacity = this.#capacityFor(Math.min(TRIM_STEP, this.#events.length >> 1), nowMs, pinnedAfter);
    if (this.#events.length > capacity.events + TRIM_STEP || this.#bytes > capacity.bytes)
      this.#trim(nowMs, pinnedAfter);
  }

  /** Drops old events. The parameters are those of `append`. */
  sweep(nowMs: number, pinnedAfter = Number.POSITIVE_INFINITY): void {
    this.#trim(nowMs, pinnedAfter);
  }

  #pack(compression: Compression): void {
    const events: ChangeEvent[] = [];
    for (const leftBytes = this.#unpackedBytes - PACK_BYTES; this.#unpackedBytes > leftBytes; ) {
      const event = this.#events[this.#unpackedFrom + events.length] as ChangeEvent;
      events.push(event);
      this.#unpackedBytes -= event.sizeBytes;
    }
    const pack = new PackedEvents(events, compression);
    for (const [index, { revision, sizeBytes }] of events.entries()) {
      this.#events[this.#unpackedFrom++] = { revision, sizeBytes, pack, index };
    }
  }

  /** The limit that applies to the event at `index` and all later ones, by its age. */
  #capacityFor(index: number, nowMs: number, pinnedAfter: number): Capacity {
    const ageMs = nowMs - (this.#timesMs[index] ?? nowMs);
    if (ageMs <= HISTORY_FRESH_MS || (this.#events[index]?.revision ?? 0) > pinnedAfter) return HISTORY_MAX;
    return ageMs <= HISTORY_KEPT_MS ? HISTORY_KEPT : HISTORY_MIN;
  }

  #trim(nowMs: number, pinnedAfter: number): void {
    let drop = 0;
    let bytes = this.#bytes;
    const isOver = (capacity: Capacity) => this.#events.length - drop > capacity.events || bytes > capacity.bytes * 0.9;
    while (this.#events.length - drop > 1 && isOver(this.#capacityFor(drop, nowMs, pinnedAfter))) {
      bytes -= this.#events[drop]?.sizeBytes ?? 0;
      drop += 1;
    }
    if (drop === 0) return;
    this.#droppedRevision = this.#events[drop - 1]?.revision ?? this.#droppedRevision;
    this.#events = this.#events.slice(drop);
    this.#timesMs = this.#timesMs.slice(drop);
    this.#base += drop;
    this.#bytes = bytes;
    this.#unpackedFrom = Math.max(0, this.#unpackedFrom - drop);
    this.#unpackedBytes = Math.min(this.#unpackedBytes, bytes);
  }

  /** Position just after the newest event. */
  get end(): number {
    return this.#base + this.#events.length;
  }

  get oldestRevision(): number {
    return this.#droppedRevision;
  }

  /** Undefined when the event has been dropped. */
  at(position: number): ChangeEvent | undefined {
    const event = this.#events[position - this.#base];
    return event instanceof ChangeEvent ? event : event?.pack.unpacked()[event.index];
  }

  /** The position of the first event after `revision`; undefined when some of those events have been dropped. */
  positionAfter(revision: number): number | undefined {
    if (revision < this.#droppedRevision) {
      return undefined;
    }
    let low = 0;
    let high = this.#events.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#events[middle]?.revision ?? 0) <= revision) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return this.#base + low;
  }
}
