// Upstream: pkg/scheduler/framework/plugins/nodeunschedulable/node_unschedulable.go.
import { type Taint, toleratesTaint } from '@wherry/api';
import { type FilterPlugin, nodeBeginsTo, type Refusal, SKIP } from '../framework/plugin.ts';

const CORDONED: Taint = { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' };

const REFUSAL: Refusal = { plugin: 'NodeUnschedulable', reasons: ['node(s) were unschedulable'], resolvable: false };

/** A cordoned node accepts only pods that tolerate the unschedulable taint. */
export const nodeUnschedulable: FilterPlugin = {
  name: 'NodeUnschedulable',
  prepare(pod, { table }) {
    if (table.cordoned.size === 0 || toleratesTaint(pod.tolerations, CORDONED)) {
      return SKIP;
    }
    return { kind: 'check', check: (row) => (table.cordoned.has(row) ? REFUSAL : undefined) };
  },
  mayHelp: (event) => nodeBeginsTo(event, (node) => node.spec?.unschedulable !== true),
};
