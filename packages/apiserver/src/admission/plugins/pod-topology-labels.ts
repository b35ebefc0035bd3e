import { type Binding, resources } from '@wherry/api';
import type { ObjectReader } from '../../cache/object-reader.ts';
import type { AdmissionPlugin } from '../chain.ts';

/** The node labels that are copied to pods. */
export const topologyLabels = ['topology.kubernetes.io/zone', 'topology.kubernetes.io/region'] as const;

/** Copies the node's zone and region labels into a Binding, from which they reach the pod (KEP-4742). */
export function podTopologyLabels(reader: ObjectReader): AdmissionPlugin {
  return {
    name: 'PodTopologyLabels',
    resources: ['/pods'],
    admit({ operation, subresource }, object) {
      if (operation !== 'CREATE' || subresource !== 'binding') {
        return object;
      }
      const binding = object as Binding;
      const labels = reader.read(resources.nodes, '', binding.target.name ?? '')?.metadata?.labels ?? {};
      const present = topologyLabels.filter((label) => labels[label] !== undefined);
      if (present.length === 0) {
        return binding;
      }
      const added = Object.fromEntries(present.map((label) => [label, labels[label] ?? '']));
      return { ...binding, metadata: { ...binding.metadata, labels: { ...binding.metadata?.labels, ...added } } };
    },
  };
}
