import type { AttemptRecord } from './attempt-record.ts';

const RECORDS_MAX = 5_000;
/** Limit on the node entries of all records together, which dominate their memory. */
const NODES_MAX = 200_000;

/** A bounded log of recent scheduling attempts. The oldest records are evicted. */
export class AttemptLog {
  readonly #records = new Set<AttemptRecord>();
  readonly #recordsMax: number;
  readonly #nodesMax: number;
  #nodes = 0;

  constructor(recordsMax = RECORDS_MAX, nodesMax = NODES_MAX) {
    this.#recordsMax = recordsMax;
    this.#nodesMax = nodesMax;
  }

  add(record: AttemptRecord): void {
    this.#records.add(record);
    this.#nodes += nodeCount(record);
    for (const oldest of this.#records) {
      // Always keep the newest record, whatever its size.
      if (oldest === record || (this.#records.size <= this.#recordsMax && this.#nodes <= this.#nodesMax)) {
        return;
      }
      this.#records.delete(oldest);
      this.#nodes -= nodeCount(oldest);
    }
  }

  /** The records of one pod, newest first. */
  of(pod: string): readonly AttemptRecord[] {
    return [...this.#records].filter((record) => record.pod === pod).reverse();
  }
}

function nodeCount({ refusals, scores }: AttemptRecord): number {
  return refusals.nodes.length + (scores?.nodes.length ?? 0);
}
