/** Some of the messages of one direction, which are numbered from 0. It excludes its end. */
export interface Range {
  readonly start: number;
  readonly end: number;
}

/** What each packet tells of the opposite direction. */
export interface Acknowledgement {
  /** All messages before this one have arrived. */
  readonly next: number;
  /** What has arrived beyond a gap (SACK, RFC 2018). */
  readonly selected: readonly Range[];
  /** When the last packet that came in order was sent (timestamps, RFC 7323). */
  readonly echoMs: number;
}

/** The receiving end of one direction. */
export class Receiver {
  acknowledgement: Acknowledgement;

  constructor(nowMs: number) {
    this.acknowledgement = { next: 0, selected: [], echoMs: nowMs };
  }

  /** @returns how many more messages can now be read in order */
  receive(range: Range, sentMs: number): number {
    const before = this.acknowledgement;
    const ranges = range.start < range.end ? [...before.selected, range] : before.selected;
    let { next } = before;
    for (const { start, end } of ranges.toSorted((one, other) => one.start - other.start)) {
      if (start <= next) {
        next = Math.max(next, end);
      }
    }
    const isInOrder = range.start <= before.next && range.end >= before.next;
    this.acknowledgement = {
      next,
      selected: ranges.filter(({ end }) => end > next),
      echoMs: isInOrder ? sentMs : before.echoMs,
    };
    return next - before.next;
  }
}
