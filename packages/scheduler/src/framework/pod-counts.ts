import type { PodInfo } from './pod-info.ts';

/** The size of the cache; the least recently used query is evicted. */
const QUERIES_MAX = 512;

interface Query {
  readonly matches: (pod: PodInfo) => boolean;
  readonly dependsOnNamespaces: boolean;
  counts: Int32Array;
}

interface Rows {
  readonly rowsEnd: number;
  readonly pods: readonly ReadonlyMap<string, PodInfo>[];
}

/**
 * Counts the pods on each node that match a query, such as "namespace shop, app=web". The pods of one workload make the
 * same queries, so each is counted once and then updated incrementally.
 */
export class PodCounts {
  readonly #table: Rows;
  readonly #queries = new Map<string, Query>();

  constructor(table: Rows) {
    this.#table = table;
  }

  /**
   * @param key identifies `matches`: equal keys must mean equal predicates
   * @returns the counts by row; the array is live, so do not keep it
   */
  of(key: string, matches: (pod: PodInfo) => boolean, dependsOnNamespaces = false): Int32Array {
    const known = this.#queries.get(key);
    if (known !== undefined) {
      this.#queries.delete(key);
      this.#queries.set(key, known);
      if (known.counts.length < this.#table.rowsEnd) known.counts = grown(known.counts, this.#table.rowsEnd);
      return known.counts;
    }
    const counts = new Int32Array(Math.max(64, this.#table.rowsEnd));
    for (let row = 0; row < this.#table.rowsEnd; row++) {
      let count = 0;
      for (const pod of this.#table.pods[row]?.values() ?? []) if (matches(pod)) count++;
      counts[row] = count;
    }
    if (this.#queries.size >= QUERIES_MAX) {
      const oldest = this.#queries.keys().next().value;
      if (oldest !== undefined) this.#queries.delete(oldest);
    }
    this.#queries.set(key, { matches, dependsOnNamespaces, counts });
    return counts;
  }

  /** Records that a pod was added to (1) or removed from (-1) a node. */
  changed(pod: PodInfo, row: number, sign: 1 | -1): void {
    for (const query of this.#queries.values()) {
      if (!query.matches(pod)) continue;
      if (row >= query.counts.length) query.counts = grown(query.counts, row + 1);
      query.counts[row] = (query.counts[row] ?? 0) + sign;
    }
  }

  /** Drops the queries that depend on namespace labels. Call it when those change. */
  forgetNamespaces(): void {
    for (const [key, query] of this.#queries) if (query.dependsOnNamespaces) this.#queries.delete(key);
  }
}

function grown(counts: Int32Array, length: number): Int32Array {
  const result = new Int32Array(Math.max(length, counts.length * 2));
  result.set(counts);
  return result;
}
