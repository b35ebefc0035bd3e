// Upstream: pkg/scheduler/framework/plugins/nodedeclaredfeatures/nodedeclaredfeatures.go.
import { featuresForScheduling, type Node, undeclaredFeatures } from '@wherry/api';
import { type FilterPlugin, nodeBeginsTo, type Refusal, SKIP } from '../framework/plugin.ts';

const REFUSAL: Refusal = {
  plugin: 'NodeDeclaredFeatures',
  reasons: ["node(s) didn't match Pod's required features"],
  resolvable: false,
};

function declares(node: Node | undefined, features: readonly string[]): boolean {
  return undeclaredFeatures(node, features).length === 0;
}

/** A pod fits only the nodes whose kubelets declare the features that it uses. */
export const nodeDeclaredFeatures: FilterPlugin = {
  name: 'NodeDeclaredFeatures',
  prepare({ pod }, { table }) {
    const features = featuresForScheduling(pod.spec);
    if (features.length === 0) {
      return SKIP;
    }
    return {
      kind: 'check',
      check: (row) => (declares(table.nodes[row], features) ? undefined : REFUSAL),
      explain: (row) => undeclaredFeatures(table.nodes[row], features).join(', '),
    };
  },
  mayHelp: (event, { pod }) => nodeBeginsTo(event, (node) => declares(node, featuresForScheduling(pod.spec))),
};
