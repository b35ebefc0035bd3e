import type { Entry } from './entry.ts';

/** Added and deleted names are merged once they exceed this share of all, or earlier when a list needs them. */
const PENDING_SHARE_MAX = 1 / 64;

/** A name's place in the order, which an update does not change. */
interface Slot {
  readonly name: string;
  /** Undefined once deleted. */
  entry: Entry | undefined;
}

/**
 * The entries of one namespace, sorted by name as in the store. New names are merged into the order in batches, because
 * each single insertion would move half the array.
 */
export class SortedEntries {
  readonly #byName = new Map<string, Slot>();
  #sorted: readonly Slot[] = [];
  #added: Slot[] = [];
  #deleted = 0;
  #snapshot: readonly Entry[] | undefined;

  get size(): number {
    return this.#byName.size;
  }

  get(name: string): Entry | undefined {
    return this.#byName.get(name)?.entry;
  }

  /** The sorted entries. The array is never modified, so a list that is still being sent keeps its revision. */
  snapshot(): readonly Entry[] {
    if (this.#added.length + this.#deleted > 0) {
      this.#merge();
    }
    this.#snapshot ??= this.#sorted.map(({ entry }) => entry as Entry);
    return this.#snapshot;
  }

  /** @returns the entry that it replaces */
  set(entry: Entry): Entry | undefined {
    const known = this.#byName.get(entry.name);
    if (known !== undefined) {
      return this.#replace(known, entry);
    }
    const slot = { name: entry.name, entry };
    this.#byName.set(slot.name, slot);
    this.#added.push(slot);
    this.#namesChanged();
    return undefined;
  }

  delete(name: string): Entry | undefined {
    const slot = this.#byName.get(name);
    if (slot === undefined) {
      return undefined;
    }
    const previous = this.#replace(slot, undefined);
    this.#byName.delete(name);
    this.#deleted++;
    this.#namesChanged();
    return previous;
  }

  #replace(slot: Slot, entry: Entry | undefined): Entry | undefined {
    const previous = slot.entry;
    slot.entry = entry;
    this.#snapshot = undefined;
    return previous;
  }

  #namesChanged(): void {
    this.#snapshot = undefined;
    if (this.#added.length + this.#deleted > this.#sorted.length * PENDING_SHARE_MAX) {
      this.#merge();
    }
  }

  #merge(): void {
    const existing = (slots: readonly Slot[]) =>
      this.#deleted === 0 ? slots : slots.filter(({ entry }) => entry !== undefined);
    const old = existing(this.#sorted);
    const merged = new Array<Slot>(this.size);
    let taken = 0;
    let length = 0;
    const takeUntil = (end: number): void => {
      while (taken < end) {
        merged[length++] = old[taken++] as Slot;
      }
    };
    for (const slot of existing(this.#added).toSorted((a, b) => (a.name < b.name ? -1 : 1))) {
      takeUntil(lowerBound(old, slot.name));
      merged[length++] = slot;
    }
    takeUntil(old.length);
    this.#sorted = merged;
    this.#added = [];
    this.#deleted = 0;
  }
}

/** Index of the first item whose name is not below `name`. */
export function lowerBound(sorted: readonly { readonly name: string }[], name: string): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    const item = sorted[middle];
    if (item !== undefined && item.name < name) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return low;
}
