import { type ApiObject, type Binding, type Labels, resources } from '@wherry/api';
import type { ObjectReader } from '../../cache/object-reader.ts';
import type { AdmissionPlugin } from '../chain.ts';

/** The node labels that are copied to pods. */
const topologyLabels = ['topology.kubernetes.io/zone', 'topology.kubernetes.io/region'];

/** The object with the topology labels among `labels`. */
function withTopologyLabels<T extends ApiObject>(object: T, labels: Labels = {}): T {
  const present = topologyLabels.filter((label) => labels[label] !== undefined);
  if (present.length === 0) return object;
  const added = Object.fromEntries(present.map((label) => [label, labels[label]]));
  return { ...object, metadata: { ...object.metadata, labels: { ...object.metadata?.labels, ...added } } };
}

/** Copies the node's zone and region labels into a Binding, from which they reach the pod (KEP-4742). */
export function podTopologyLabels(reader: ObjectReader): AdmissionPlugin {
  return {
    name: 'PodTopologyLabels',
    resources: ['/pods'],
    admit({ operation, subresource }, object) {
      if (operation !== 'CREATE' || subresource !== 'binding') {
        return object;
      }
      const node = reader.cacheOf(resources.nodes).get('', (object as Binding).target.name ?? '');
      return withTopologyLabels(object, node?.attributes.labels);
    },
  };
}
