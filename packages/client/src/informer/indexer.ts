import { getOrInsert } from '@wherry/formats';

export type IndexFunction<T> = (object: T) => readonly string[];

/** Indexes refer to an object through its entry, which stays the same while the object is updated. */
interface Entry<T> {
  object: T;
}

interface Index<T> {
  readonly valuesOf: IndexFunction<T>;
  readonly entries: Map<string, Set<Entry<T>>>;
}

const NONE: readonly string[] = [];

/** Objects by key, with secondary indexes. The counterpart of client-go's `cache.Indexer`. */
export class Indexer<T> {
  readonly #entries = new Map<string, Entry<T>>();
  readonly #indexes = new Map<string, Index<T>>();

  constructor(functions: Readonly<Record<string, IndexFunction<T>>> = {}) {
    for (const [name, valuesOf] of Object.entries(functions)) {
      this.#indexes.set(name, { valuesOf, entries: new Map() });
    }
  }

  get size(): number {
    return this.#entries.size;
  }

  get(key: string): T | undefined {
    return this.#entries.get(key)?.object;
  }

  keys(): IterableIterator<string> {
    return this.#entries.keys();
  }

  values(): T[] {
    return objectsOf(this.#entries.values());
  }

  /** @throws when no index has this name */
  byIndex(name: string, value: string): T[] {
    const index = this.#indexes.get(name);
    if (index === undefined) {
      throw new RangeError(`No index "${name}"`);
    }
    const entries = index.entries.get(value);
    return entries === undefined ? [] : objectsOf(entries.values());
  }

  /** @returns the object that the key had before */
  set(key: string, object: T): T | undefined {
    const known = this.#entries.get(key);
    const previous = known?.object;
    const entry = known ?? { object };
    entry.object = object;
    if (known === undefined) {
      this.#entries.set(key, entry);
    }
    for (const index of this.#indexes.values()) {
      const before = previous === undefined ? NONE : index.valuesOf(previous);
      const after = index.valuesOf(object);
      if (after === before) {
        continue;
      }
      for (const value of before) {
        if (!after.includes(value)) {
          removeFrom(index, value, entry);
        }
      }
      for (const value of after) {
        if (!before.includes(value)) {
          getOrInsert(index.entries, value, () => new Set()).add(entry);
        }
      }
    }
    return previous;
  }

  delete(key: string): T | undefined {
    const entry = this.#entries.get(key);
    if (entry === undefined) {
      return undefined;
    }
    this.#entries.delete(key);
    for (const index of this.#indexes.values()) {
      for (const value of index.valuesOf(entry.object)) {
        removeFrom(index, value, entry);
      }
    }
    return entry.object;
  }
}

function objectsOf<T>(entries: Iterable<Entry<T>>): T[] {
  const objects: T[] = [];
  for (const { object } of entries) {
    objects.push(object);
  }
  return objects;
}

function removeFrom<T>({ entries }: Index<T>, value: string, entry: Entry<T>): void {
  const indexed = entries.get(value);
  indexed?.delete(entry);
  if (indexed?.size === 0) {
    entries.delete(value);
  }
}
