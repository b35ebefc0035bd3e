import type { Entry } from './entry.ts';

/** Pending changes are merged once they exceed this share of the entries, or earlier when a list needs them. */
const CHANGED_SHARE_MAX = 1 / 64;

/**
 * The entries of one namespace, sorted by name as in the store. Lists use the array without copying it, so a list that
 * is still being sent keeps its revision. Changes are merged into a new array in batches, because each single insertion
 * would move half the array.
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

  /** The sorted entries; the array is never modified. */
  snapshot(): readonly Entry[] {
    if (this.#changed.size > 0) this.#merge();
    return this.#sorted;
  }

  set(entry: Entry): Entry | undefined {
    const previous = this.#byName.get(entry.name);
    this.#byName.set(entry.name, entry);
    this.#markChanged(entry.name);
    return previous;
  }

  delete(name: string): Entry | undefined {
    const previous = this.#byName.get(name);
    if (this.#byName.delete(name)) this.#markChanged(name);
    return previous;
  }

  #markChanged(name: string): void {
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
