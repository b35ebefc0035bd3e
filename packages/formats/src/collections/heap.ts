/**
 * A binary heap that can delete any item in O(log n). Equal items come out in no particular order, but the same calls
 * always give the same order.
 *
 * heap-js searches the array for the item to delete, and the scheduler deletes from three heaps for each pod.
 */
export class Heap<T extends object> {
  readonly #isBefore: (a: T, b: T) => boolean;
  readonly #items: T[] = [];
  /** The index of each item. The first `delete` builds it, so a heap that only pushes and pops does not pay for it. */
  #positions: Map<T, number> | undefined;

  constructor(isBefore: (a: T, b: T) => boolean) {
    this.#isBefore = isBefore;
  }

  get size(): number {
    return this.#items.length;
  }

  peek(): T | undefined {
    return this.#items[0];
  }

  push(item: T): void {
    this.#put(item, this.#items.length);
    this.#up(this.#items.length - 1);
  }

  pop(): T | undefined {
    const first = this.#items[0];
    if (first !== undefined) {
      this.#remove(first, 0);
    }
    return first;
  }

  delete(item: T): boolean {
    this.#positions ??= new Map(this.#items.map((each, index) => [each, index]));
    const at = this.#positions.get(item);
    if (at === undefined) {
      return false;
    }
    this.#remove(item, at);
    return true;
  }

  *values(): Generator<T> {
    yield* this.#items;
  }

  /** The last item takes the place of the removed one, and then moves up or down to where it belongs. */
  #remove(item: T, at: number): void {
    this.#positions?.delete(item);
    const last = this.#items.pop();
    if (last === undefined || last === item) {
      return;
    }
    this.#put(last, at);
    const hasMovedUp = this.#up(at) !== at;
    if (!hasMovedUp) {
      this.#down(at);
    }
  }

  #put(item: T, at: number): void {
    this.#items[at] = item;
    this.#positions?.set(item, at);
  }

  /** @returns the item's new index */
  #up(from: number): number {
    let at = from;
    while (at > 0) {
      const parent = (at - 1) >> 1;
      if (!this.#swapIfBefore(at, parent)) {
        break;
      }
      at = parent;
    }
    return at;
  }

  #down(from: number): void {
    let at = from;
    for (;;) {
      const left = 2 * at + 1;
      const right = left + 1;
      let least = left;
      if (this.#precedes(right, left)) {
        least = right;
      }
      if (!this.#swapIfBefore(least, at)) {
        return;
      }
      at = least;
    }
  }

  #precedes(a: number, b: number): boolean {
    const itemA = this.#items[a];
    const itemB = this.#items[b];
    return itemA !== undefined && itemB !== undefined && this.#isBefore(itemA, itemB);
  }

  /** Swaps `child` with `parent` if it sorts before it. */
  #swapIfBefore(child: number, parent: number): boolean {
    if (!this.#precedes(child, parent)) {
      return false;
    }
    const above = this.#items[parent];
    const below = this.#items[child];
    if (above === undefined || below === undefined) {
      return false;
    }
    this.#put(below, parent);
    this.#put(above, child);
    return true;
  }
}
