import type { ClusterView, WeightedScorePlugin } from './plugin.ts';
import type { PodInfo } from './pod-info.ts';

/** One plugin's scores, 0…100 for each row of the ranking. */
export interface RankedBy {
  readonly plugin: string;
  readonly weight: number;
  readonly scores: Uint8Array;
}

/** The feasible nodes, with their weighted total scores. */
export interface Ranking {
  readonly rows: Int32Array;
  readonly totals: Float64Array;
  /** Skipped plugins are omitted. */
  readonly by: readonly RankedBy[];
}

/** One plugin's raw scores, during a call of `rank`. */
let scratch = new Float64Array();

/** @param extra the extenders' score of a node */
export function rank(
  scores: readonly WeightedScorePlugin[],
  pod: PodInfo,
  view: ClusterView,
  rows: Int32Array,
  extra?: (nodeName: string) => number,
): Ranking {
  // Allocating a typed array's memory costs more than filling it, so the results share one buffer.
  const buffer = new ArrayBuffer(rows.length * (Float64Array.BYTES_PER_ELEMENT + scores.length));
  const totals = new Float64Array(buffer, 0, rows.length);
  if (scratch.length < rows.length) {
    scratch = new Float64Array(rows.length);
  }
  const own = scratch.subarray(0, rows.length);
  const by: RankedBy[] = [];
  for (const { plugin, weight } of scores) {
    const scorer = plugin.prepare(pod, view, rows);
    if (scorer === undefined) {
      continue;
    }
    for (let index = 0; index < rows.length; index++) {
      own[index] = scorer.score(rows[index] ?? -1);
    }
    scorer.normalize?.(own);
    for (let index = 0; index < rows.length; index++) {
      totals[index] = (totals[index] ?? 0) + weight * (own[index] ?? 0);
    }
    const kept = new Uint8Array(buffer, totals.byteLength + by.length * rows.length, rows.length);
    kept.set(own);
    by.push({ plugin: plugin.name, weight, scores: kept });
  }
  if (extra !== undefined) {
    rows.forEach((row, index) => {
      totals[index] = (totals[index] ?? 0) + extra(view.table.names[row] ?? '');
    });
  }
  return { rows, totals, by };
}
