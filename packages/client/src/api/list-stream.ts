import type { ApiList } from '@wherry/api';
import { parseObject } from './watch-stream.ts';

const QUOTE = 0x22;
const BACKSLASH = 0x5c;
const OPEN_LIST = 0x5b;
const CLOSE_LIST = 0x5d;
const OPEN_OBJECT = 0x7b;
const CLOSE_OBJECT = 0x7d;
/** The depth inside `items`, which is the only list at the top level. */
const ITEMS_DEPTH = 2;
/** Limit for one item, and for what surrounds the items. A stored object has at most 1.5 MiB. */
const PART_BYTES_MAX = 16 * 1024 * 1024;

/**
 * Reads the JSON of a list as it arrives, and passes each item's bytes to `onItem`. A page of 10,000 pods is 50 MB:
 * parsed whole, it would be in memory three times, and block the event loop for half a second.
 * @returns the list's metadata
 * @throws SyntaxError if the list is incomplete
 */
export async function readList(
  body: AsyncIterable<Uint8Array>,
  onItem: (bytes: Buffer) => void,
): Promise<ApiList<never>['metadata']> {
  const splitter = new Splitter(onItem);
  for await (const chunk of body) {
    splitter.push(Buffer.from(chunk.buffer, chunk.byteOffset, chunk.byteLength));
  }
  return (parseObject(Buffer.concat(splitter.envelope)) as ApiList<never>).metadata;
}

class Splitter {
  /** The list without its items. */
  readonly envelope: Buffer[] = [];
  readonly #onItem: (bytes: Buffer) => void;
  readonly #item: Buffer[] = [];
  /** Where the current bytes belong; undefined between items. */
  #part: Buffer[] | undefined = this.envelope;
  #depth = 0;
  #isInString = false;
  /** 1 if the last chunk ended in a backslash. */
  #skip = 0;

  constructor(onItem: (bytes: Buffer) => void) {
    this.#onItem = onItem;
  }

  push(chunk: Buffer): void {
    let start = 0;
    let at = this.#skip;
    let isInString = this.#isInString;
    for (; at < chunk.length; at++) {
      const byte = chunk[at];
      if (byte === QUOTE) {
        isInString = !isInString;
      } else if (isInString) {
        at += byte === BACKSLASH ? 1 : 0;
      } else if (byte === OPEN_OBJECT || byte === OPEN_LIST) {
        this.#depth++;
        if (this.#part === undefined) {
          this.#part = this.#item;
          start = at;
        } else if (this.#depth === ITEMS_DEPTH && byte === OPEN_LIST) {
          this.envelope.push(chunk.subarray(start, at + 1));
          this.#part = undefined;
        }
      } else if (byte === CLOSE_OBJECT || byte === CLOSE_LIST) {
        this.#depth--;
        if (this.#part === undefined) {
          this.#part = this.envelope;
          start = at;
        } else if (this.#depth === ITEMS_DEPTH && this.#part === this.#item) {
          const tail = chunk.subarray(start, at + 1);
          this.#onItem(this.#item.length === 0 ? tail : Buffer.concat([...this.#item.splice(0), tail]));
          this.#part = undefined;
        }
      }
    }
    this.#skip = at - chunk.length;
    this.#isInString = isInString;
    this.#part?.push(chunk.subarray(start));
    const sizeBytes = this.#part?.reduce((sum, { length }) => sum + length, 0) ?? 0;
    if (sizeBytes > PART_BYTES_MAX) {
      throw new Error(`An item of a list is larger than ${PART_BYTES_MAX} bytes`);
    }
  }
}
