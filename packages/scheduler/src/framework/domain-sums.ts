import type { TopologyColumn } from './topology-column.ts';

/** Numbers of nodes, added up for each value of a label: pods by zone, say. Nodes without the label add nothing and have 0. */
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
    if (id < 0) return;
    this.#sums[id] = (this.#sums[id] ?? 0) + amount;
    this.#isEmpty = false;
  }

  /** @param counts by row */
  addAll(counts: Int32Array, weight = 1, includes?: (row: number) => boolean): this {
    for (let row = 0; row < counts.length; row++) {
      const count = counts[row] ?? 0;
      if (count !== 0 && (includes?.(row) ?? true)) this.add(row, count * weight);
    }
    return this;
  }
}
