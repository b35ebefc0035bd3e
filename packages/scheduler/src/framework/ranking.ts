import type { ClusterView, WeightedScorePlugin } from './plugin.ts';
import type { PodInfo } from './pod-info.ts';

/** A plugin's opinion, 0…100 for each row of the ranking. */
export interface RankedBy {
  readonly plugin: string;
  readonly weight: number;
  readonly scores: Uint8Array;
}

/** Nodes compared, with the weighted sum of all opinions. */
export interface Ranking {
  readonly rows: Int32Array;
  readonly totals: Float64Array;
  /** Plugins to which all nodes are the same are left out. */
  readonly by: readonly RankedBy[];
}

/** @param extra points from outside the plugins, by node */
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
