// Upstream: pkg/proxy/serviceport.go, newBaseServiceInfo.
import { type EndpointSlice, objectKey, type Service, type ServicePort } from '@wherry/api';
import { IP_FAMILIES, type IpFamily } from '@wherry/formats';
import { addressesOf, cidrsOf } from './addresses.ts';
import { categorizeEndpoints, type Endpoint, endpointsOfPort, type NodeView, servingEndpoints } from './endpoints.ts';

export type Protocol = 'tcp' | 'udp' | 'sctp';

/**
 * Where the traffic of one frontend goes. `reject`: the Service has no endpoints. `drop`: it has some, but the traffic
 * policy allows none on this node.
 */
export type Target =
  | { readonly kind: 'forward'; readonly endpoints: readonly Endpoint[] }
  | { readonly kind: 'reject' }
  | { readonly kind: 'drop' };

/**
 * One port of a Service in one address family, as this node must serve it. Equal rules need no change of the data
 * plane.
 */
export interface ServiceRule {
  /** `namespace/name:port/protocol`, unique in the cluster; the protocol is `tcp6`, `udp6` or `sctp6` in IPv6. */
  readonly key: string;
  /** The port has no name, so the key has its number. */
  readonly isUnnamed?: true;
  readonly protocol: Protocol;
  readonly port: number;
  readonly clusterIp: string;
  /** 0 when there is none. */
  readonly nodePort: number;
  readonly externalIps: readonly string[];
  /** Load balancer ingress IPs with ipMode VIP, whose packets arrive with that destination. */
  readonly loadBalancerIps: readonly string[];
  /** loadBalancerSourceRanges; empty allows all sources. */
  readonly sourceRanges: readonly string[];
  /** ClientIP affinity timeout in seconds; 0 = no affinity. */
  readonly affinitySeconds: number;
  /** Traffic to the cluster IP. */
  readonly internal: Target;
  /** Set under internalTrafficPolicy Local. */
  readonly isInternalLocal?: true;
  /** Traffic to NodePort, external IPs and load balancer addresses. */
  readonly external: Target;
  /** True under externalTrafficPolicy Local, which preserves the client's address. */
  readonly keepsClientAddress: boolean;
  /**
   * Under externalTrafficPolicy Local: the target for pods and local processes that use an external frontend.
   * kube-proxy calls this short-circuiting.
   */
  readonly shortcut: Target;
  /** UDP only: all serving endpoints. Their flows continue, as TCP connections do, even when they get no new ones. */
  readonly serving?: readonly Endpoint[];
}

/** A Service with one of these labels belongs to another proxy, or is headless. */
const FOREIGN_LABELS = ['service.kubernetes.io/service-proxy-name', 'service.kubernetes.io/headless'] as const;
const AFFINITY_SECONDS_DEFAULT = 10_800;

/** The rules of a Service on this node, one for each family and port. Empty for headless and ExternalName Services. */
export function planService(
  service: Service | undefined,
  slices: readonly EndpointSlice[],
  node: NodeView,
): readonly ServiceRule[] {
  if (service === undefined) {
    return [];
  }
  const addresses = clusterIps(service);
  return IP_FAMILIES.flatMap((family) => {
    const [clusterIp] = addressesOf(family, addresses);
    if (clusterIp === undefined) {
      return [];
    }
    return (service.spec?.ports ?? []).map((port) => ruleOfPort(service, family, clusterIp, port, slices, node));
  });
}

function clusterIps({ spec, metadata }: Service): readonly string[] {
  if (spec === undefined || spec.type === 'ExternalName') {
    return [];
  }
  if (FOREIGN_LABELS.some((label) => metadata?.labels?.[label] !== undefined)) {
    return [];
  }
  return spec.clusterIPs ?? (spec.clusterIP === undefined ? [] : [spec.clusterIP]);
}

function ruleOfPort(
  service: Service,
  family: IpFamily,
  clusterIp: string,
  port: ServicePort,
  slices: readonly EndpointSlice[],
  node: NodeView,
): ServiceRule {
  const { spec = {} } = service;
  const protocol = (port.protocol ?? 'TCP').toLowerCase() as Protocol;
  const candidates = endpointsOfPort(slices, port, node.nodeName, family);
  const { cluster, local } = categorizeEndpoints(candidates, node);
  const target = (localOnly: boolean): Target => {
    if (cluster.length === 0) {
      return { kind: 'reject' };
    }
    if (!localOnly) {
      return { kind: 'forward', endpoints: cluster };
    }
    return local.length === 0 ? { kind: 'drop' } : { kind: 'forward', endpoints: local };
  };
  const keepsClientAddress = spec.externalTrafficPolicy === 'Local';
  return {
    key: `${objectKey(service)}:${port.name ?? port.port}/${protocol}${family === 'IPv6' ? '6' : ''}`,
    ...(!port.name && { isUnnamed: true }),
    protocol,
    port: port.port,
    clusterIp,
    nodePort: port.nodePort ?? 0,
    externalIps: addressesOf(family, spec.externalIPs ?? []),
    loadBalancerIps: loadBalancerIps(service, family),
    sourceRanges: sourceRanges(service, family),
    affinitySeconds: affinitySeconds(service),
    internal: target(spec.internalTrafficPolicy === 'Local'),
    ...(spec.internalTrafficPolicy === 'Local' && { isInternalLocal: true }),
    external: target(keepsClientAddress),
    keepsClientAddress,
    shortcut: target(false),
    ...(protocol === 'udp' && { serving: servingEndpoints(candidates) }),
  };
}

/** A load balancer with ipMode Proxy terminates connections itself, so traffic to its address is not intercepted. */
function loadBalancerIps(service: Service, family: IpFamily): readonly string[] {
  if (service.spec?.type !== 'LoadBalancer') {
    return [];
  }
  const ingress = service.status?.loadBalancer?.ingress ?? [];
  return addressesOf(
    family,
    ingress.flatMap(({ ip, ipMode }) => (ip !== undefined && ipMode !== 'Proxy' ? [ip] : [])),
  );
}

const SOURCE_RANGES_ANNOTATION = 'service.beta.kubernetes.io/load-balancer-source-ranges';

/** If only ranges of the other family are given, no source of this family is allowed, unless they include a /0. */
function sourceRanges(service: Service, family: IpFamily): readonly string[] {
  if (service.spec?.type !== 'LoadBalancer') {
    return [];
  }
  const annotation = service.metadata?.annotations?.[SOURCE_RANGES_ANNOTATION]?.trim() ?? '';
  const { loadBalancerSourceRanges: named = [] } = service.spec;
  const given = named.length > 0 || annotation === '' ? named : annotation.split(',');
  const ranges = given.map((range) => range.trim());
  const usable = cidrsOf(family, ranges);
  const decisive = usable.length > 0 ? usable : IP_FAMILIES.flatMap((other) => cidrsOf(other, ranges));
  if (decisive.some((range) => range.endsWith('/0'))) {
    return [];
  }
  return ranges.length > 0 && usable.length === 0 ? [NO_SOURCE[family]] : [...new Set(usable)].sort();
}

/** Ranges that no packet has as its source. */
const NO_SOURCE = { IPv4: '255.255.255.255/32', IPv6: 'ff00::/128' } as const;

function affinitySeconds(service: Service): number {
  if (service.spec?.sessionAffinity !== 'ClientIP') {
    return 0;
  }
  return service.spec.sessionAffinityConfig?.clientIP?.timeoutSeconds ?? AFFINITY_SECONDS_DEFAULT;
}

/** The external IPs and load balancer IPs, each once. */
export function externalAddresses(rule: ServiceRule): readonly string[] {
  return [...new Set([...rule.externalIps, ...rule.loadBalancerIps])];
}
