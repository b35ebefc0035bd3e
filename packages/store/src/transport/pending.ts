/**
 * Requests in flight by number, oldest first. A plain Map would keep finished ones: when V8 rehashes a Map, the old
 * table still refers to its entries and to the new table. Once one table is in the old generation, all later ones
 * survive until a full collection, with the requests' buffers. That cost the store 40 MB under load.
 */
export class Pending<T> {
  readonly #cells = new Map<number, { value: T | undefined }>();

  get size(): number {
    return this.#cells.size;
  }

  set(number: number, value: T): void {
    this.#cells.set(number, { value });
  }

  get(number: number): T | undefined {
    return this.#cells.get(number)?.value;
  }

  /** Removes and returns a request. */
  take(number: number): T | undefined {
    const cell = this.#cells.get(number);
    if (cell === undefined) {
      return undefined;
    }
    const { value } = cell;
    cell.value = undefined;
    this.#cells.delete(number);
    return value;
  }

  takeAll(): T[] {
    return [...this.numbers()].map((number) => this.take(number) as T);
  }

  numbers(): Iterable<number> {
    return this.#cells.keys();
  }
}
