import type { Labels } from '@wherry/api';
import { getOrInsert, ownValue } from '@wherry/formats';

/** One node label as a column of domain ids. Nodes with the same value share an id; nodes without the label have -1. */
export class TopologyColumn {
  readonly #key: string;
  readonly #ids = new Map<string, number>();
  /** The index is a domain's id. Each entry has the label's value, and how many nodes have it. */
  readonly #domains: { value: string; nodes: number }[] = [];
  readonly #freeIds: number[] = [];
  ids = new Int32Array(64).fill(-1);

  constructor(key: string) {
    this.#key = key;
  }

  /** All ids are below this. The id of a value that no node has any more is used again. */
  get idsEnd(): number {
    return this.#domains.length;
  }

  /** The number of values that nodes have. */
  get size(): number {
    return this.#ids.size;
  }

  at(row: number): number {
    return this.ids[row] ?? -1;
  }

  set(row: number, labels: Labels | undefined): void {
    if (row >= this.ids.length) {
      const ids = new Int32Array(Math.max(row + 1, this.ids.length * 2)).fill(-1);
      ids.set(this.ids);
      this.ids = ids;
    }
    const value = ownValue(labels, this.#key);
    const before = this.at(row);
    // The row joins before it leaves, so that a value that stays keeps its id.
    this.ids[row] = value === undefined ? -1 : this.#join(value);
    this.#leave(before);
  }

  #join(value: string): number {
    const id = getOrInsert(this.#ids, value, () => this.#freeIds.pop() ?? this.#domains.length);
    this.#domains[id] = { value, nodes: (this.#domains[id]?.nodes ?? 0) + 1 };
    return id;
  }

  #leave(id: number): void {
    const domain = this.#domains[id];
    if (domain === undefined) {
      return;
    }
    domain.nodes--;
    if (domain.nodes > 0) {
      return;
    }
    this.#ids.delete(domain.value);
    this.#freeIds.push(id);
  }
}
