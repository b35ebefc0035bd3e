import type { EndpointSlice, Node, Pod, Service, Stored } from '@wherry/api';
import { type IpFamily, parseApiTime } from '@wherry/formats';
import type { PlannedEvent } from '../../status/events.ts';
import { addressTypes, desiredGroups, isHeadless, type PortGroup } from './desired.ts';
import { withZoneHints } from './hinted-groups.ts';
import { packSlices, type SlicePlan } from './packing.ts';
import { isTopologyAware, type ZoneShares } from './zone-hints.ts';

/** Upstream's default. */
export const ENDPOINTS_PER_SLICE_MAX = 100;
export const MANAGED_BY_LABEL = 'endpointslice.kubernetes.io/managed-by';
export const MANAGED_BY = 'endpointslice-controller.k8s.io';
export const SERVICE_NAME_LABEL = 'kubernetes.io/service-name';
export const HEADLESS_LABEL = 'service.kubernetes.io/headless';

export const RESERVED_LABELS: readonly string[] = [MANAGED_BY_LABEL, SERVICE_NAME_LABEL, HEADLESS_LABEL];

export interface SliceInput {
  readonly service: Stored<Service>;
  /** The pods that the Service selects. */
  readonly pods: readonly Stored<Pod>[];
  readonly nodeOf: (name: string) => Node | undefined;
  /** Slices of the Service that this controller manages. */
  readonly slices: readonly EndpointSlice[];
  /** Called only for Services that use Topology Aware Routing. */
  readonly zoneShares: () => ZoneShares;
}

/** Plans the EndpointSlices of a Service from its pods. */
export function planSlices(input: SliceInput): SlicePlan & { readonly events: readonly PlannedEvent[] } {
  const { service, pods, nodeOf, slices } = input;
  const { name, namespace = '', uid, creationTimestamp } = service.metadata;
  const wanted = new Map<IpFamily, ReadonlyMap<string, PortGroup>>();
  const events: PlannedEvent[] = [];
  for (const family of addressTypes(service)) {
    const groups = desiredGroups(service, pods, nodeOf, family);
    if (isTopologyAware(service)) {
      const hinted = withZoneHints(groups, family, slices, input.zoneShares());
      wanted.set(family, hinted.groups);
      events.push(...hinted.events);
    } else {
      wanted.set(family, groups);
    }
  }
  const template = {
    generateName: `${name}-`,
    namespace,
    owner: { apiVersion: 'v1', kind: 'Service', name, uid, controller: true, blockOwnerDeletion: true },
    labels: sliceLabels(service),
    annotations: undefined,
    endpointsMax: ENDPOINTS_PER_SLICE_MAX,
    placeholder: true,
    deleting: service.metadata.deletionTimestamp !== undefined,
    createdMs: parseApiTime(creationTimestamp),
  };
  return { ...packSlices(template, wanted, slices), events };
}

/** The Service's labels plus the reserved ones. */
function sliceLabels(service: Stored<Service>): Readonly<Record<string, string>> {
  const own = Object.entries(service.metadata.labels ?? {}).filter(([key]) => !RESERVED_LABELS.includes(key));
  return {
    ...Object.fromEntries(own),
    ...(isHeadless(service) && { [HEADLESS_LABEL]: '' }),
    [SERVICE_NAME_LABEL]: service.metadata.name,
    [MANAGED_BY_LABEL]: MANAGED_BY,
  };
}
