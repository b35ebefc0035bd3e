import type { ChangeEvent } from './event.ts';

interface Room {
  readonly events: number;
  readonly bytes: number;
}
/** Changes of one resource that late or slow watchers can still catch up from, however old they are: as many as upstream's. */
export const HISTORY_MIN: Room = { events: 100, bytes: 4 << 20 };
/** As long as the store keeps its past by default. Without an age, the room of every resource fills, over hours, and stays full. */
export const HISTORY_KEPT_MS = 300_000;
export const HISTORY_KEPT: Room = { events: 10_000, bytes: 64 << 20 };
/**
 * More of them are kept while they are as young as this, as upstream does: where thousands of pods start, the usual room is
 * that of seconds, and whoever lists all anew for want of it falls behind further.
 */
export const HISTORY_FRESH_MS = 75_000;
export const HISTORY_MAX: Room = { events: 102_400, bytes: 256 << 20 };
/** Events whose encoded frames are kept: what most watchers still have to send. Others can be encoded again. */
const FRAMES_KEPT = 256;
/** Forgotten events are dropped from the array in steps, because each drop moves the rest. */
const TRIM_STEP = 512;

/**
 * A resource's recent past: an array with a moving base, so that a position stays valid while old events go.
 * Positions count all events ever appended.
 */
export class History {
  #events: ChangeEvent[] = [];
  /** When each of them came. */
  #timesMs: number[] = [];
  #base = 0;
  #bytes = 0;
  /** Events at or below this revision are gone, or were never here. */
  #forgottenRevision: number;

  constructor(startRevision: number) {
    this.#forgottenRevision = startRevision;
  }

  /**
   * @param nowMs monotonic
   * @param wantedAfter a revision that somebody is about to watch from: what came after it counts as young
   */
  append(event: ChangeEvent, nowMs: number, wantedAfter = Number.POSITIVE_INFINITY): void {
    this.#events.push(event);
    this.#timesMs.push(nowMs);
    this.#bytes += event.sizeBytes;
    this.#events[this.#events.length - 1 - FRAMES_KEPT]?.dropFrames();
    const room = this.#roomFor(Math.min(TRIM_STEP, this.#events.length >> 1), nowMs, wantedAfter);
    if (this.#events.length > room.events + TRIM_STEP || this.#bytes > room.bytes) this.#trim(nowMs, wantedAfter);
  }

  /** Gives back what has grown old, and all frames, also those made for late watchers. Parameters as for `append`. */
  sweep(nowMs: number, wantedAfter = Number.POSITIVE_INFINITY): void {
    this.#trim(nowMs, wantedAfter);
    for (const event of this.#events) event.dropFrames();
  }

  /** What an event and all after it may take, by its age. */
  #roomFor(index: number, nowMs: number, wantedAfter: number): Room {
    const ageMs = nowMs - (this.#timesMs[index] ?? nowMs);
    if (ageMs <= HISTORY_FRESH_MS || (this.#events[index]?.revision ?? 0) > wantedAfter) return HISTORY_MAX;
    return ageMs <= HISTORY_KEPT_MS ? HISTORY_KEPT : HISTORY_MIN;
  }

  #trim(nowMs: number, wantedAfter: number): void {
    let drop = 0;
    let bytes = this.#bytes;
    const isOver = (room: Room) => this.#events.length - drop > room.events || bytes > room.bytes * 0.9;
    while (this.#events.length - drop > 1 && isOver(this.#roomFor(drop, nowMs, wantedAfter))) {
      bytes -= this.#events[drop]?.sizeBytes ?? 0;
      drop += 1;
    }
    if (drop === 0) return;
    this.#forgottenRevision = this.#events[drop - 1]?.revision ?? this.#forgottenRevision;
    this.#events = this.#events.slice(drop);
    this.#timesMs = this.#timesMs.slice(drop);
    this.#base += drop;
    this.#bytes = bytes;
  }

  /** Position just after the newest event. */
  get end(): number {
    return this.#base + this.#events.length;
  }

  get oldestRevision(): number {
    return this.#forgottenRevision;
  }

  /** The event at a position; undefined when it was forgotten. */
  at(position: number): ChangeEvent | undefined {
    return this.#events[position - this.#base];
  }

  /** Position of the first event after `revision`; undefined when some of those were forgotten. */
  positionAfter(revision: number): number | undefined {
    if (revision < this.#forgottenRevision) {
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
