import type { TopologyColumn } from './topology-column.ts';

/** Sums per topology domain, for example pods per zone. Nodes without the topology label add nothing and read as 0. */
export class DomainSums {
  readonly column: TopologyColumn;
  readonly #sums: Int32Array;
  #isEmpty = true;

  constructor(column: TopologyColumn) {
    this.column = column;
    this.#sums = new Int32Array(column.idsEnd);
  }

  /** Nothing was added to any domain. */
  get isEmpty(): boolean {
    return this.#isEmpty;
  }

  /** The sum of the node's domain. */
  at(row: number): number {
    const id = this.column.at(row);
    return id < 0 ? 0 : (this.#sums[id] ?? 0);
  }

  add(row: number, amount: number): void {
    const id = this.column.at(row);
    if (id < 0) {
      return;
    }
    this.#sums[id] = (this.#sums[id] ?? 0) + amount;
    this.#isEmpty = false;
  }

  /** @param counts by row */
  addAll(counts: Int32Array, weight = 1, includes?: (row: number) => boolean): this {
    for (let row = 0; row < counts.length; row++) {
      const count = counts[row] ?? 0;
      if (count !== 0 && (includes?.(row) ?? true)) {
        this.add(row, count * weight);
      }
    }
    return this;
  }
}
