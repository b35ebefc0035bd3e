const BLOCK_BITS = 10;
/** Rows per block. With blocks, growing and dropping never copy the list. */
const BLOCK_ROWS = 1 << BLOCK_BITS;

/** A FIFO list of row numbers, stored off the JavaScript heap. */
export class RowList<Row extends number> {
  /** All blocks but the last are full. */
  readonly #blocks: Int32Array[] = [];
  /** Rows at the front of the first block that are dropped already. */
  #start = 0;
  #length = 0;

  get length(): number {
    return this.#length;
  }

  push(row: Row): void {
    const index = this.#start + this.#length++;
    if (index >> BLOCK_BITS === this.#blocks.length) {
      this.#blocks.push(new Int32Array(BLOCK_ROWS));
    }
    (this.#blocks[index >> BLOCK_BITS] as Int32Array)[index & (BLOCK_ROWS - 1)] = row;
  }

  /** The row at `position`, counted from the oldest one kept. The position must exist. */
  at(position: number): Row {
    const index = this.#start + position;
    return (this.#blocks[index >> BLOCK_BITS] as Int32Array)[index & (BLOCK_ROWS - 1)] as Row;
  }

  /** Drops the `count` oldest rows. */
  drop(count: number): void {
    this.#start += count;
    this.#length -= count;
    const done = this.#start >> BLOCK_BITS;
    if (done === 0) {
      return;
    }
    this.#blocks.splice(0, done);
    this.#start -= done * BLOCK_ROWS;
  }
}
