// Upstream: pkg/scheduler/framework/plugins/tainttoleration/taint_toleration.go.
import { toleratesTaint, untoleratedTaint } from '@wherry/api';
import {
  type FilterPlugin,
  nodeBeginsTo,
  type Refusal,
  type ScorePlugin,
  scaleByLargest,
} from '../framework/plugin.ts';

const NAME = 'TaintToleration';

const REFUSAL: Refusal = { plugin: NAME, reasons: ['node(s) had untolerated taint(s)'], resolvable: false };

const REFUSING = ['NoSchedule', 'NoExecute'] as const;

export const taintToleration: FilterPlugin = {
  name: NAME,
  prepare: (pod, { table }) => ({
    kind: 'check',
    check(row) {
      if (!table.tainted.has(row)) {
        return undefined;
      }
      const taints = table.nodes[row]?.spec?.taints;
      return untoleratedTaint(taints, pod.tolerations, REFUSING) === undefined ? undefined : REFUSAL;
    },
    explain(row) {
      const taint = untoleratedTaint(table.nodes[row]?.spec?.taints, pod.tolerations, REFUSING);
      return taint === undefined ? undefined : `${taint.key}${taint.value ? `=${taint.value}` : ''}:${taint.effect}`;
    },
  }),
  mayHelp: (event, pod) =>
    nodeBeginsTo(event, (node) => untoleratedTaint(node.spec?.taints, pod.tolerations, REFUSING) === undefined),
};

/** Prefers nodes with fewer untolerated PreferNoSchedule taints. */
export const taintTolerationScore: ScorePlugin = {
  name: NAME,
  prepare(pod, { table }, rows) {
    const avoided = (row: number): number => {
      let count = 0;
      for (const taint of table.nodes[row]?.spec?.taints ?? []) {
        if (taint.effect === 'PreferNoSchedule' && !toleratesTaint(pod.tolerations, taint)) {
          count++;
        }
      }
      return count;
    };
    // Without such taints all nodes would score the same, so skip the plugin.
    if (table.tainted.size === 0 || !rows.some((row) => table.tainted.has(row) && avoided(row) > 0)) {
      return undefined;
    }
    return { score: avoided, normalize: (scores) => scaleByLargest(scores, true) };
  },
};
