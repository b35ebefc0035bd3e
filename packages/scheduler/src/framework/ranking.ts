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

/** @param extra the extenders' score of a node */
export function rank(
  scores: readonly WeightedScorePlugin[],
  pod: PodInfo,
  view: ClusterView,
  rows: Int32Array,
  extra?: (nodeName: string) => number,
): Ranking {
  const totals = new Float64Array(rows.length);
  const own = new Float64Array(rows.length);
  const by: RankedBy[] = [];
  for (const { plugin, weight } of scores) {
    const scorer = plugin.prepare(pod, view, rows);
    if (scorer === undefined) continue;
    for (let index = 0; index < rows.length; index++) own[index] = scorer.score(rows[index] ?? -1);
    scorer.normalize?.(own);
    for (let index = 0; index < rows.length; index++) totals[index] = (totals[index] ?? 0) + weight * (own[index] ?? 0);
    by.push({ plugin: plugin.name, weight, scores: new Uint8Array(own) });
  }
  if (extra !== undefined) {
    rows.forEach((row, index) => {
      totals[index] = (totals[index] ?? 0) + extra(view.table.names[row] ?? '');
    });
  }
  return { rows, totals, by };
}
