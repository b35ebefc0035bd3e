import type { Entry } from './entry.ts';

/** The order is brought up to date when this part of the names has changed, if no list has asked before. */
const CHANGED_SHARE_MAX = 1 / 64;

/**
 * Entries of one namespace in name order, which is the store's key order. Lists take the array as it is, so one that is still
 * being sent keeps its revision. Changes are merged into a new array many at a time: each by itself would move half of all.
 */
export class SortedEntries {
  readonly #byName = new Map<string, Entry>();
  #sorted: readonly Entry[] = [];
  readonly #changed = new Set<string>();

  get size(): number {
    return this.#byName.size;
  }

  get(name: string): Entry | undefined {
    return this.#byName.get(name);
  }

  /** An array that will never change. */
  lend(): readonly Entry[] {
    if (this.#changed.size > 0) this.#merge();
    return this.#sorted;
  }

  set(entry: Entry): Entry | undefined {
    const previous = this.#byName.get(entry.name);
    this.#byName.set(entry.name, entry);
    this.#note(entry.name);
    return previous;
  }

  delete(name: string): Entry | undefined {
    const previous = this.#byName.get(name);
    if (this.#byName.delete(name)) this.#note(name);
    return previous;
  }

  #note(name: string): void {
    if (this.#changed.add(name).size > this.#sorted.length * CHANGED_SHARE_MAX) this.#merge();
  }

  #merge(): void {
    const old = this.#sorted;
    const merged: Entry[] = [];
    let taken = 0;
    const takeUntil = (end: number): void => {
      for (; taken < end; taken++) merged.push(old[taken] as Entry);
    };
    for (const name of [...this.#changed].sort()) {
      takeUntil(lowerBound(old, name));
      if (old[taken]?.name === name) taken++;
      const entry = this.#byName.get(name);
      if (entry !== undefined) merged.push(entry);
    }
    takeUntil(old.length);
    this.#sorted = merged;
    this.#changed.clear();
  }
}

/** Index of the first entry whose name is not below `name`. */
export function lowerBound(sorted: readonly Entry[], name: string): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    const entry = sorted[middle];
    if (entry !== undefined && entry.name < name) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return low;
}
