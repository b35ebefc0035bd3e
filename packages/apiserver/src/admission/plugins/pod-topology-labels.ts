import { type ApiObject, type Binding, type Labels, type Pod, resources } from '@wherry/api';
import type { ObjectReader } from '../../cache/object-reader.ts';
import type { AdmissionPlugin } from '../chain.ts';

/** The node labels that are copied to pods. */
const topologyLabels = ['topology.kubernetes.io/zone', 'topology.kubernetes.io/region'];

/** The object with the topology labels among `labels`. */
function withTopologyLabels<T extends ApiObject>(object: T, labels: Labels = {}): T {
  const present = topologyLabels.filter((label) => labels[label] !== undefined);
  if (present.length === 0) {
    return object;
  }
  const added = Object.fromEntries(present.map((label) => [label, labels[label]]));
  return { ...object, metadata: { ...object.metadata, labels: { ...object.metadata?.labels, ...added } } };
}

/** Copies the node's zone and region labels into a new pod that names its node, or into its Binding (KEP-4742). */
export function podTopologyLabels(reader: ObjectReader): AdmissionPlugin {
  return {
    name: 'PodTopologyLabels',
    resources: ['/pods'],
    admit({ operation, subresource }, object) {
      const nodeName = operation === 'CREATE' ? chosenNode(subresource, object) : undefined;
      if (!nodeName) {
        return object;
      }
      return withTopologyLabels(object, reader.cacheOf(resources.nodes).get('', nodeName)?.attributes.labels);
    },
  };
}

function chosenNode(subresource: string, object: ApiObject): string | undefined {
  if (subresource === '') {
    return (object as Pod).spec?.nodeName;
  }
  if (subresource !== 'binding') {
    return undefined;
  }
  const { kind, name } = (object as Binding).target;
  return kind === 'Node' ? name : undefined;
}
