import type { EndpointSlice, Service, ServicePort } from '@wherry/api';
import { IP_FAMILIES, type IpFamily } from '@wherry/formats';
import { addressesOf, cidrsOf } from './addresses.ts';
import { categorizeEndpoints, type Endpoint, endpointsOfPort, type NodeView, servingEndpoints } from './endpoints.ts';

export type Protocol = 'tcp' | 'udp' | 'sctp';

/** Where traffic of one door of a service goes. `drop` is upstream's answer when endpoints exist, but none the policy allows. */
export type Target =
  | { readonly kind: 'forward'; readonly endpoints: readonly Endpoint[] }
  | { readonly kind: 'reject' }
  | { readonly kind: 'drop' };

/**
 * What one port of one Service asks of this node in one address family: that of its cluster IP, which all its addresses
 * share. A value: two equal rules need no change of the data plane.
 */
export interface ServiceRule {
  /** `namespace/name:port/protocol`, unique in the cluster; the protocol is `tcp6`, `udp6` or `sctp6` in IPv6. */
  readonly key: string;
  readonly protocol: Protocol;
  readonly port: number;
  readonly clusterIp: string;
  /** 0 = none. */
  readonly nodePort: number;
  readonly externalIps: readonly string[];
  /** Addresses a load balancer gave the service and whose packets it leaves as they are (ipMode VIP). */
  readonly loadBalancerIps: readonly string[];
  /** Who may use the load balancer's addresses, as CIDRs; empty: everybody. */
  readonly sourceRanges: readonly string[];
  /** ClientIP affinity timeout in seconds; 0 = no affinity. */
  readonly affinitySeconds: number;
  /** Traffic to the cluster IP. */
  readonly internal: Target;
  /** Traffic to NodePort, external IPs and load balancer addresses. */
  readonly external: Target;
  /** externalTrafficPolicy Local: the client's address is kept. */
  readonly keepsClientAddress: boolean;
  /** externalTrafficPolicy Local only: where pods and processes of this node go through the same doors. */
  readonly shortcut: Target;
  /** UDP only: all endpoints that serve. Their flows go on, as TCP connections do, also when they get no new ones. */
  readonly serving?: readonly Endpoint[];
}

/** Services with one of these belong to another proxy, or to none. */
const FOREIGN_LABELS = ['service.kubernetes.io/service-proxy-name', 'service.kubernetes.io/headless'] as const;
const AFFINITY_SECONDS_DEFAULT = 10_800;

/** The rules of one Service on this node, one per family and port; empty when it has no virtual address (headless, ExternalName). */
export function planService(
  service: Service | undefined,
  slices: readonly EndpointSlice[],
  node: NodeView,
): readonly ServiceRule[] {
  if (service === undefined) return [];
  const addresses = clusterIps(service);
  return IP_FAMILIES.flatMap((family) => {
    const [clusterIp] = addressesOf(family, addresses);
    if (clusterIp === undefined) return [];
    return (service.spec?.ports ?? []).map((port) => ruleOfPort(service, family, clusterIp, port, slices, node));
  });
}

function clusterIps({ spec, metadata }: Service): readonly string[] {
  if (spec === undefined || spec.type === 'ExternalName') return [];
  if (FOREIGN_LABELS.some((label) => metadata?.labels?.[label] !== undefined)) return [];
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
  const { metadata, spec = {} } = service;
  const protocol = (port.protocol ?? 'TCP').toLowerCase() as Protocol;
  const candidates = endpointsOfPort(slices, port, node.nodeName, family);
  const { cluster, local } = categorizeEndpoints(candidates, node);
  const target = (localOnly: boolean): Target => {
    if (cluster.length === 0) return { kind: 'reject' };
    if (!localOnly) return { kind: 'forward', endpoints: cluster };
    return local.length === 0 ? { kind: 'drop' } : { kind: 'forward', endpoints: local };
  };
  const keepsClientAddress = spec.externalTrafficPolicy === 'Local';
  return {
    key: `${metadata?.namespace ?? ''}/${metadata?.name ?? ''}:${port.name ?? port.port}/${protocol}${family === 'IPv6' ? '6' : ''}`,
    protocol,
    port: port.port,
    clusterIp,
    nodePort: port.nodePort ?? 0,
    externalIps: addressesOf(family, spec.externalIPs ?? []),
    loadBalancerIps: loadBalancerIps(service, family),
    sourceRanges: sourceRanges(service, family),
    affinitySeconds: affinitySeconds(service),
    internal: target(spec.internalTrafficPolicy === 'Local'),
    external: target(keepsClientAddress),
    keepsClientAddress,
    shortcut: target(false),
    ...(protocol === 'udp' && { serving: servingEndpoints(candidates) }),
  };
}

/** A load balancer of mode Proxy ends connections itself: its address must be reached also from here. */
function loadBalancerIps(service: Service, family: IpFamily): readonly string[] {
  if (service.spec?.type !== 'LoadBalancer') return [];
  const ingress = service.status?.loadBalancer?.ingress ?? [];
  return addressesOf(
    family,
    ingress.flatMap(({ ip, ipMode }) => (ip !== undefined && ipMode !== 'Proxy' ? [ip] : [])),
  );
}

const SOURCE_RANGES_ANNOTATION = 'service.beta.kubernetes.io/load-balancer-source-ranges';

/** Ranges of the other family alone allow nobody here, unless they allow everybody: who is not named is kept out. */
function sourceRanges(service: Service, family: IpFamily): readonly string[] {
  if (service.spec?.type !== 'LoadBalancer') return [];
  const annotation = service.metadata?.annotations?.[SOURCE_RANGES_ANNOTATION]?.trim() ?? '';
  const { loadBalancerSourceRanges: named = [] } = service.spec;
  const given = named.length > 0 || annotation === '' ? named : annotation.split(',');
  const ranges = given.map((range) => range.trim());
  const usable = cidrsOf(family, ranges);
  const decisive = usable.length > 0 ? usable : IP_FAMILIES.flatMap((other) => cidrsOf(other, ranges));
  if (decisive.some((range) => range.endsWith('/0'))) return [];
  return ranges.length > 0 && usable.length === 0 ? [NOBODY[family]] : [...new Set(usable)].sort();
}

/** Addresses no packet comes from. */
const NOBODY = { IPv4: '255.255.255.255/32', IPv6: 'ff00::/128' } as const;

function affinitySeconds(service: Service): number {
  if (service.spec?.sessionAffinity !== 'ClientIP') return 0;
  return service.spec.sessionAffinityConfig?.clientIP?.timeoutSeconds ?? AFFINITY_SECONDS_DEFAULT;
}
