import { getOrInsert } from '@wherry/formats';
import type { PodTraits } from './pod-info.ts';

/** The size of the cache; the least recently used query is evicted. */
const QUERIES_MAX = 512;

interface Query {
  readonly matches: (pod: PodTraits) => boolean;
  readonly dependsOnNamespaces: boolean;
  counts: Int32Array;
}

/** Placed pods that no query can tell apart, usually those of one workload. */
interface Group extends PodTraits {
  readonly countsByRow: Map<number, number>;
  /** The queries that match it. */
  queries: Query[];
}

/**
 * Counts the pods on each node that match a query, such as "namespace shop, app=web". The pods of one workload make the
 * same queries, so each is counted once and then updated incrementally. A query is evaluated once for each group.
 */
export class PodCounts {
  readonly #table: { readonly rowsEnd: number };
  readonly #queries = new Map<string, Query>();
  readonly #groups = new Map<string, Group>();

  constructor(table: { readonly rowsEnd: number }) {
    this.#table = table;
  }

  /**
   * @param key identifies `matches`: equal keys must mean equal predicates
   * @returns the counts by row; the array is live, so do not keep it
   */
  of(key: string, matches: Query['matches'], dependsOnNamespaces = false): Int32Array {
    const known = this.#queries.get(key);
    if (known !== undefined) {
      this.#queries.delete(key);
      this.#queries.set(key, known);
      if (known.counts.length < this.#table.rowsEnd) {
        known.counts = grown(known.counts, this.#table.rowsEnd);
      }
      return known.counts;
    }
    const query = { matches, dependsOnNamespaces, counts: new Int32Array(Math.max(64, this.#table.rowsEnd)) };
    for (const group of this.#groups.values()) {
      if (!matches(group)) {
        continue;
      }
      group.queries.push(query);
      for (const [row, count] of group.countsByRow) {
        add(query, row, count);
      }
    }
    const [oldest] = this.#queries;
    if (oldest !== undefined && this.#queries.size >= QUERIES_MAX) {
      this.#forget(...oldest);
    }
    this.#queries.set(key, query);
    return query.counts;
  }

  /** Records that a pod was added to (1) or removed from (-1) a node. */
  changed({ namespace, labels, terminating }: PodTraits, row: number, sign: 1 | -1): void {
    const key = JSON.stringify([namespace, labels, terminating]);
    const { countsByRow, queries } = getOrInsert(this.#groups, key, () => {
      const group: Group = { namespace, labels, terminating, countsByRow: new Map(), queries: [] };
      group.queries = [...this.#queries.values()].filter(({ matches }) => matches(group));
      return group;
    });
    for (const query of queries) {
      add(query, row, sign);
    }
    const count = (countsByRow.get(row) ?? 0) + sign;
    if (count === 0) {
      countsByRow.delete(row);
    } else {
      countsByRow.set(row, count);
    }
    if (countsByRow.size === 0) {
      this.#groups.delete(key);
    }
  }

  /** Drops the queries that depend on namespace labels. Call it when those change. */
  forgetNamespaces(): void {
    for (const [key, query] of this.#queries) {
      if (query.dependsOnNamespaces) {
        this.#forget(key, query);
      }
    }
  }

  #forget(key: string, query: Query): void {
    this.#queries.delete(key);
    for (const group of this.#groups.values()) {
      if (group.queries.includes(query)) {
        group.queries = group.queries.filter((other) => other !== query);
      }
    }
  }
}

function add(query: Query, row: number, count: number): void {
  if (row >= query.counts.length) {
    query.counts = grown(query.counts, row + 1);
  }
  query.counts[row] = (query.counts[row] ?? 0) + count;
}

function grown(counts: Int32Array, length: number): Int32Array {
  const result = new Int32Array(Math.max(length, counts.length * 2));
  result.set(counts);
  return result;
}
