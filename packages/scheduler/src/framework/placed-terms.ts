import type { AffinityTerm } from './pod-info.ts';

/** An affinity term, with the number of pods that have it on each node. */
export interface PlacedTerm {
  readonly term: AffinityTerm;
  readonly podsByRow: Map<number, number>;
}

/**
 * The distinct affinity terms of placed pods. Every incoming pod is matched against all of them. The pods of one
 * workload have equal terms, so each term is stored once.
 */
export class PlacedTerms implements Iterable<PlacedTerm> {
  readonly #byKey = new Map<string, PlacedTerm>();

  /** Records that a pod with these terms was added to (1) or removed from (-1) a node. */
  changed(terms: readonly AffinityTerm[], row: number, sign: 1 | -1): void {
    for (const term of terms) {
      const key = `${term.weight} ${term.topologyKey} ${term.selectionKey}`;
      const placed = this.#byKey.get(key) ?? { term, podsByRow: new Map<number, number>() };
      const pods = (placed.podsByRow.get(row) ?? 0) + sign;
      if (pods > 0) {
        placed.podsByRow.set(row, pods);
      } else {
        placed.podsByRow.delete(row);
      }
      if (placed.podsByRow.size > 0) {
        this.#byKey.set(key, placed);
      } else {
        this.#byKey.delete(key);
      }
    }
  }

  [Symbol.iterator](): Iterator<PlacedTerm> {
    return this.#byKey.values();
  }
}
