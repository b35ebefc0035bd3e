import type { AffinityTerm } from './pod-info.ts';

/** A term, and how many pods have it on each node that has any. */
export interface HeldTerm {
  readonly term: AffinityTerm;
  readonly podsByRow: Map<number, number>;
}

/**
 * Affinity terms of one kind that placed pods have. Each new pod must be held against all of them, and pods of one workload have
 * the same: so they are kept once, whatever the number of pods.
 */
export class HeldTerms implements Iterable<HeldTerm> {
  readonly #byKey = new Map<string, HeldTerm>();

  /** A pod with these terms has come to (1) or left (-1) a node. */
  changed(terms: readonly AffinityTerm[], row: number, sign: 1 | -1): void {
    for (const term of terms) {
      const key = `${term.weight} ${term.topologyKey} ${term.selects}`;
      const held = this.#byKey.get(key) ?? { term, podsByRow: new Map<number, number>() };
      const pods = (held.podsByRow.get(row) ?? 0) + sign;
      if (pods > 0) held.podsByRow.set(row, pods);
      else held.podsByRow.delete(row);
      if (held.podsByRow.size > 0) this.#byKey.set(key, held);
      else this.#byKey.delete(key);
    }
  }

  [Symbol.iterator](): Iterator<HeldTerm> {
    return this.#byKey.values();
  }
}
