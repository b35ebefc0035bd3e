// Upstream: k8s.io/endpointslice/utils.go.

import {
  type DiscoveryV1EndpointPort,
  type Endpoint,
  isPodReady,
  isPodTerminal,
  type Node,
  type Pod,
  type Service,
  type ServicePort,
  type Stored,
} from '@wherry/api';
import { familyOf, type IpFamily } from '@wherry/formats';
import { readySinceMs } from '../../pods/readiness.ts';
import { canonicalJson } from '../../pods/template-hash.ts';
import { isTopologyAware, ZONE_LABEL } from './zone-hints.ts';

/** Endpoints with the same list of ports; only those can share a slice. */
export interface PortGroup {
  readonly ports: readonly DiscoveryV1EndpointPort[];
  readonly endpoints: ReadonlyMap<string, DesiredEndpoint>;
}

export interface DesiredEndpoint {
  readonly endpoint: Endpoint;
  /** When the pod's readiness last changed; undefined if unknown. */
  readonly sinceMs: number | undefined;
}

export function isHeadless(service: Service): boolean {
  return service.spec?.clusterIP === 'None';
}

/** The Service's IP families. */
export function addressTypes({ spec }: Service): readonly IpFamily[] {
  const { clusterIP = '', ipFamilies = [] } = spec ?? {};
  if (ipFamilies.length === 0) {
    return [familyOf(clusterIP)];
  }
  return ipFamilies.map((family) => (family === 'IPv6' ? 'IPv6' : 'IPv4'));
}

/** The Service's endpoints of one family, grouped by resolved ports: a named port may differ between pods. */
export function desiredGroups(
  service: Service,
  pods: readonly Stored<Pod>[],
  nodeOf: (name: string) => Node | undefined,
  addressType: IpFamily,
): ReadonlyMap<string, PortGroup> {
  const groups = new Map<
    string,
    { ports: readonly DiscoveryV1EndpointPort[]; endpoints: Map<string, DesiredEndpoint> }
  >();
  for (const pod of pods) {
    const addresses = podAddresses(pod).filter((address) => familyOf(address) === addressType);
    if (addresses.length === 0 || isPodTerminal(pod)) {
      continue;
    }
    if (lacksNode(service, pod, nodeOf)) {
      continue;
    }
    const node = nodeOf(pod.spec?.nodeName ?? '');
    const ports = endpointPorts(service, pod);
    const group = groups.get(portsKey(ports)) ?? { ports, endpoints: new Map<string, DesiredEndpoint>() };
    const endpoint = podEndpoint(service, pod, node, addresses);
    group.endpoints.set(endpointKey(endpoint), { endpoint, sinceMs: readySinceMs(pod) });
    groups.set(portsKey(ports), group);
  }
  return groups;
}

/** Whether a pod gets no endpoint only because its node is gone. If the node returns, its watch event queues the Service. */
export function lacksNode(service: Service, pod: Pod, nodeOf: (name: string) => Node | undefined): boolean {
  if (service.spec?.publishNotReadyAddresses === true || nodeOf(pod.spec?.nodeName ?? '') !== undefined) {
    return false;
  }
  return podAddresses(pod).length > 0 && !isPodTerminal(pod);
}

export function portsKey(ports: readonly DiscoveryV1EndpointPort[]): string {
  return ports
    .map((port) => canonicalJson([port.name ?? '', port.port ?? 0, port.protocol ?? 'TCP', port.appProtocol ?? '']))
    .sort()
    .join();
}

/** The identity of an endpoint, independent of its conditions. */
export function endpointKey(endpoint: Endpoint): string {
  return `${endpoint.targetRef?.uid ?? ''} ${[...endpoint.addresses].sort().join()}`;
}

export function podAddresses(pod: Pod): readonly string[] {
  const { podIPs, podIP } = pod.status ?? {};
  if (podIPs !== undefined && podIPs.length > 0) {
    return podIPs.map(({ ip }) => ip).filter((ip) => ip !== '');
  }
  return podIP === undefined || podIP === '' ? [] : [podIP];
}

function podEndpoint(
  service: Service,
  pod: Stored<Pod>,
  node: Node | undefined,
  addresses: readonly string[],
): Endpoint {
  const { name, namespace = '', uid, deletionTimestamp } = pod.metadata;
  const serving = isPodReady(pod);
  const terminating = deletionTimestamp !== undefined;
  const ready = service.spec?.publishNotReadyAddresses === true || (serving && !terminating);
  const zone = node?.metadata?.labels?.[ZONE_LABEL];
  const nodeName = pod.spec?.nodeName;
  const hints = ready ? hintsFor(service, zone, nodeName) : undefined;
  const hostname = endpointHostname(service, pod);
  return {
    addresses,
    conditions: { ready, serving, terminating },
    targetRef: { kind: 'Pod', namespace, name, uid },
    ...(nodeName !== undefined && { nodeName }),
    ...(zone !== undefined && { zone }),
    ...(hostname !== undefined && { hostname }),
    ...(hints !== undefined && { hints }),
  };
}

/** A pod gets a DNS hostname if its subdomain is the Service's name. */
export function endpointHostname(service: Service, pod: Stored<Pod>): string | undefined {
  const { hostname, subdomain } = pod.spec ?? {};
  if (hostname === undefined || hostname === '' || subdomain !== service.metadata?.name) {
    return undefined;
  }
  return hostname;
}

function hintsFor(service: Service, zone: string | undefined, nodeName: string | undefined): Endpoint['hints'] {
  const distribution = service.spec?.trafficDistribution ?? '';
  // Topology Aware Routing assigns hints to all endpoints together; see `withZoneHints`.
  if (isTopologyAware(service) || !['PreferClose', 'PreferSameZone', 'PreferSameNode'].includes(distribution)) {
    return undefined;
  }
  const forNode = distribution === 'PreferSameNode' ? nodeName : undefined;
  if (zone === undefined && forNode === undefined) {
    return undefined;
  }
  return {
    ...(zone !== undefined && { forZones: [{ name: zone }] }),
    ...(forNode !== undefined && { forNodes: [{ name: forNode }] }),
  };
}

function endpointPorts(service: Service, pod: Stored<Pod>): DiscoveryV1EndpointPort[] {
  const ports: DiscoveryV1EndpointPort[] = [];
  for (const servicePort of service.spec?.ports ?? []) {
    const port = findPort(pod, servicePort);
    if (port === undefined) {
      continue;
    }
    ports.push({
      name: servicePort.name ?? '',
      port,
      protocol: servicePort.protocol ?? 'TCP',
      ...(servicePort.appProtocol !== undefined && { appProtocol: servicePort.appProtocol }),
    });
  }
  return ports;
}

/** Resolves a Service's targetPort on a pod. A name is looked up in containers and sidecars. */
export function findPort(pod: Pod, servicePort: ServicePort): number | undefined {
  const target = servicePort.targetPort ?? servicePort.port;
  if (typeof target === 'number') {
    return target === 0 ? servicePort.port : target;
  }
  const sidecars = (pod.spec?.initContainers ?? []).filter((container) => container.restartPolicy === 'Always');
  for (const container of [...(pod.spec?.containers ?? []), ...sidecars]) {
    for (const port of container.ports ?? []) {
      if (port.name === target && (port.protocol ?? 'TCP') === (servicePort.protocol ?? 'TCP')) {
        return port.containerPort;
      }
    }
  }
  return undefined;
}
