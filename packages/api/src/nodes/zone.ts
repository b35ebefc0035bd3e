// Upstream: k8s.io/component-helpers/node/topology/helpers.go, GetZoneKey.
import type { Node } from '../generated/types.ts';

/** `region:zone`. The deprecated labels take precedence, and nodes without any of the labels form one zone. */
export function zoneKeyOf(node: Node): string {
  const labels = node.metadata?.labels ?? {};
  const region = labels['failure-domain.beta.kubernetes.io/region'] ?? labels['topology.kubernetes.io/region'];
  const zone = labels['failure-domain.beta.kubernetes.io/zone'] ?? labels['topology.kubernetes.io/zone'];
  return `${region ?? ''}:${zone ?? ''}`;
}
