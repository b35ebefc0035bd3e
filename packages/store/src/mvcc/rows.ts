declare const brand: unique symbol;

/** Row number of a key that exists, or has existed since the last compaction. */
export type KeyRow = number & { readonly [brand]: 'KeyRow' };

/** Row number of a version. It is reused after compaction removes the version. */
export type VersionRow = number & { readonly [brand]: 'VersionRow' };

const BLOCK_BITS = 10;
const BLOCK_ROWS = 1 << BLOCK_BITS;

/** The null row. Row 0 is never allocated. */
export const NONE = 0;

/**
 * A table of numbers stored off the JavaScript heap, so the garbage collector does not scan it. A row is contiguous,
 * about one cache line. The table grows by blocks without copying, and freed rows are reused.
 */
export class Rows {
  readonly #width: number;
  /** Two views of the same memory: 32-bit integers and 64-bit floats. */
  readonly #words: Int32Array[] = [];
  readonly #numbers: Float64Array[] = [];
  #end = NONE + 1;
  /** Head of the free list, which is linked through each row's first word. */
  #free = NONE;

  /** @param width 32-bit words per row; must be even */
  constructor(width: number) {
    this.#width = width;
  }

  /** Allocates a row. A reused row is not cleared. */
  add(): number {
    const row = this.#free;
    if (row !== NONE) {
      this.#free = this.word(row, 0);
      return row;
    }
    if (this.#end >> BLOCK_BITS === this.#words.length) {
      const block = new ArrayBuffer(BLOCK_ROWS * this.#width * Int32Array.BYTES_PER_ELEMENT);
      this.#words.push(new Int32Array(block));
      this.#numbers.push(new Float64Array(block));
    }
    return this.#end++;
  }

  remove(row: number): void {
    this.setWord(row, 0, this.#free);
    this.#free = row;
  }

  word(row: number, column: number): number {
    const block = this.#words[row >> BLOCK_BITS] as Int32Array;
    return block[(row & (BLOCK_ROWS - 1)) * this.#width + column] as number;
  }

  setWord(row: number, column: number, value: number): void {
    const block = this.#words[row >> BLOCK_BITS] as Int32Array;
    block[(row & (BLOCK_ROWS - 1)) * this.#width + column] = value;
  }

  /** @param column counted in 64-bit units */
  number(row: number, column: number): number {
    const block = this.#numbers[row >> BLOCK_BITS] as Float64Array;
    return block[(row & (BLOCK_ROWS - 1)) * (this.#width >> 1) + column] as number;
  }

  setNumber(row: number, column: number, value: number): void {
    const block = this.#numbers[row >> BLOCK_BITS] as Float64Array;
    block[(row & (BLOCK_ROWS - 1)) * (this.#width >> 1) + column] = value;
  }
}
