import type { Labels } from '@wherry/api';
import { ownValue } from '@wherry/formats';

/** One node label as a column of domain ids. Nodes with the same value share an id; nodes without the label have -1. */
export class TopologyColumn {
  readonly #key: string;
  readonly #ids = new Map<string, number>();
  ids = new Int32Array(64).fill(-1);

  constructor(key: string) {
    this.#key = key;
  }

  /** All ids are below this. Ids are not reclaimed when a value disappears. */
  get idsEnd(): number {
    return this.#ids.size;
  }

  /** The id of a label value, if any node has had it. */
  idOf(value: string): number | undefined {
    return this.#ids.get(value);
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
    if (value === undefined) {
      this.ids[row] = -1;
      return;
    }
    const id = this.#ids.get(value) ?? this.#ids.size;
    this.#ids.set(value, id);
    this.ids[row] = id;
  }
}
