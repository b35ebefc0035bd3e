import type { Endpoint, EndpointAddress, EndpointSlice, EndpointSubset, Endpoints, Service, Stored } from '@wherry/api';
import { canonicalIp, familyOf, type IpFamily, pick } from '@wherry/formats';
import { type DesiredEndpoint, endpointKey, type PortGroup, portsKey } from '../endpoint-slice/desired.ts';
import { packSlices, type SlicePlan, TRIGGER_TIME } from '../endpoint-slice/packing.ts';
import { MANAGED_BY_LABEL, SERVICE_NAME_LABEL } from '../endpoint-slice/plan.ts';
import { hasSelector } from '../endpoint-slice/selection.ts';

export const MIRROR_MANAGED_BY = 'endpointslicemirroring-controller.k8s.io';
const SKIP_LABEL = 'endpointslice.kubernetes.io/skip-mirror';
/** Marks Endpoints that are legacy leader election locks. */
const LEADER_ANNOTATION = 'control-plane.alpha.kubernetes.io/leader';
const NOT_COPIED: readonly string[] = [TRIGGER_TIME, 'kubectl.kubernetes.io/last-applied-configuration'];
/** Upstream's default, which is also the size of a mirrored slice. */
export const ENDPOINTS_PER_SUBSET_MAX = 1000;

/** The Endpoints of a Service without a selector are mirrored, so that consumers only need to read EndpointSlices. */
export function isMirrored(endpoints: Stored<Endpoints> | undefined, service: Service | undefined): boolean {
  if (endpoints === undefined || service === undefined || hasSelector(service)) {
    return false;
  }
  const { labels, annotations } = endpoints.metadata;
  return labels?.[SKIP_LABEL] !== 'true' && annotations?.[LEADER_ANNOTATION] === undefined;
}

export function planMirror(endpoints: Stored<Endpoints>, slices: readonly EndpointSlice[]): SlicePlan {
  const { name, namespace = '', uid, labels, annotations } = endpoints.metadata;
  const copied = Object.entries(annotations ?? {}).filter(([key]) => !NOT_COPIED.includes(key));
  const frame = {
    generateName: `${name}-`,
    namespace,
    owner: { apiVersion: 'v1', kind: 'Endpoints', name, uid, controller: true, blockOwnerDeletion: true },
    labels: { ...labels, [SERVICE_NAME_LABEL]: name, [MANAGED_BY_LABEL]: MIRROR_MANAGED_BY },
    annotations: Object.fromEntries(copied),
    endpointsMax: ENDPOINTS_PER_SUBSET_MAX,
    placeholder: false,
    deleting: endpoints.metadata.deletionTimestamp !== undefined,
    createdMs: undefined,
  };
  return packSlices(frame, groupsOf(endpoints), slices);
}

/** How many addresses are beyond the limit of their subset. */
export function skippedAddresses({ subsets = [] }: Endpoints): number {
  const sizes = subsets.map(
    ({ addresses = [], notReadyAddresses = [] }) => addresses.length + notReadyAddresses.length,
  );
  return sizes.reduce((sum, size) => sum + Math.max(0, size - ENDPOINTS_PER_SUBSET_MAX), 0);
}

function groupsOf(endpoints: Stored<Endpoints>): ReadonlyMap<IpFamily, ReadonlyMap<string, PortGroup>> {
  const wanted = new Map<IpFamily, Map<string, PortGroup & { endpoints: Map<string, DesiredEndpoint> }>>([
    ['IPv4', new Map()],
    ['IPv6', new Map()],
  ]);
  for (const subset of endpoints.subsets ?? []) {
    const ports = (subset.ports ?? []).map((port) => ({
      ...port,
      name: port.name ?? '',
      protocol: port.protocol ?? 'TCP',
    }));
    for (const [address, ready] of addressesOf(subset)) {
      const groups = wanted.get(familyOf(address.ip));
      const group = groups?.get(portsKey(ports)) ?? { ports, endpoints: new Map<string, DesiredEndpoint>() };
      const endpoint = endpointOf(address, ready);
      group.endpoints.set(endpointKey(endpoint), { endpoint, sinceMs: undefined });
      groups?.set(portsKey(ports), group);
    }
  }
  return wanted;
}

function addressesOf(subset: EndpointSubset): readonly (readonly [EndpointAddress, boolean])[] {
  const ready = (subset.addresses ?? []).map((address) => [address, true] as const);
  const notReady = (subset.notReadyAddresses ?? []).map((address) => [address, false] as const);
  return [...ready, ...notReady].slice(0, ENDPOINTS_PER_SUBSET_MAX);
}

function endpointOf(address: EndpointAddress, ready: boolean): Endpoint {
  return {
    addresses: [canonicalIp(address.ip)],
    conditions: { ready },
    ...pick(address, 'hostname', 'nodeName', 'targetRef'),
  };
}
