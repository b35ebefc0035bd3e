import { sha256 } from '@wherry/formats';

/** Longer messages are cut. This is the limit that the API sets for the note of an Event. */
export const MESSAGE_BYTES_MAX = 1_024;

/** Distinct names per millisecond. */
const NAMES_PER_MS = 1_000_000;

/**
 * Generates event names in upstream's form, `<object>.<nanoseconds in hex>`. A counter stands in for the nanoseconds.
 */
export class EventNames {
  #counter: number;

  /**
   * @param source the reporting component; it seeds the counter, so that names of different components do not collide
   */
  constructor(source: string) {
    this.#counter = sha256(source).readUInt32BE() % NAMES_PER_MS;
  }

  next(object: string, nowMs: number): string {
    this.#counter = (this.#counter + 1) % NAMES_PER_MS;
    return `${object}.${(BigInt(Math.floor(nowMs)) * BigInt(NAMES_PER_MS) + BigInt(this.#counter)).toString(16)}`;
  }
}
