import { ChangeEvent } from './event.ts';
import { type Compression, PackedEvents } from './packed-events.ts';
import type { Retention } from './retention.ts';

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
  readonly #events: (ChangeEvent | PackedEvent)[] = [];
  readonly #kept = { events: this.#events, timesMs: [] as number[], sizeBytes: 0 };
  readonly #retention: Retention;
  #base = 0;
  /** The index of the first event that is not compressed, and the size of the events from there. */
  #unpackedFrom = 0;
  #unpackedBytes = 0;
  /** Events at or below this revision are not in the history. */
  #droppedRevision: number;
  readonly #compression: Compression | undefined;

  /** @param compression without it, old events stay as they are */
  constructor(startRevision: number, retention: Retention, compression?: Compression) {
    this.#retention = retention;
    this.#compression = compression;
    this.#droppedRevision = startRevision;
  }

  /**
   * @param nowMs monotonic
   * @param pinnedAfter a revision from which a client is about to watch
   */
  append(event: ChangeEvent, nowMs: number, pinnedAfter = Number.POSITIVE_INFINITY): void {
    this.#events.push(event);
    this.#kept.timesMs.push(nowMs);
    this.#kept.sizeBytes += event.sizeBytes;
    this.#unpackedBytes += event.sizeBytes;
    const olderUnpackedBytes = this.#unpackedBytes - event.sizeBytes;
    if (this.#compression && olderUnpackedBytes > UNPACKED_BYTES_MAX) {
      this.#pack(this.#compression);
    }
    this.#drop(this.#retention.afterAppend(this.#kept, nowMs, pinnedAfter));
  }

  /** Drops old events. The parameters are those of `append`. */
  sweep(nowMs: number, pinnedAfter = Number.POSITIVE_INFINITY): void {
    this.#drop(this.#retention.atSweep(this.#kept, nowMs, pinnedAfter));
  }

  #pack(compression: Compression): void {
    const events: ChangeEvent[] = [];
    for (const leftBytes = this.#unpackedBytes - PACK_BYTES; this.#unpackedBytes > leftBytes;) {
      const event = this.#events[this.#unpackedFrom + events.length] as ChangeEvent;
      events.push(event);
      this.#unpackedBytes -= event.sizeBytes;
    }
    const pack = new PackedEvents(events, compression);
    for (const [index, { revision, sizeBytes }] of events.entries()) {
      this.#events[this.#unpackedFrom++] = { revision, sizeBytes, pack, index };
    }
  }

  #drop(count: number): void {
    if (count === 0) {
      return;
    }
    for (const { revision, sizeBytes } of this.#events.splice(0, count)) {
      this.#droppedRevision = revision;
      this.#kept.sizeBytes -= sizeBytes;
    }
    this.#kept.timesMs.splice(0, count);
    this.#base += count;
    this.#unpackedFrom = Math.max(0, this.#unpackedFrom - count);
    this.#unpackedBytes = Math.min(this.#unpackedBytes, this.#kept.sizeBytes);
  }

  /** The number of events for which there is room at present. */
  get capacity(): number {
    return this.#retention.capacity;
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
