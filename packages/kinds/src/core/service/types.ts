// These functions tell from a Service's type which allocations it needs.
import type { Service, ServiceSpec } from '@wherry/api';

export function specOf(service: Service): ServiceSpec {
  return service.spec ?? {};
}

export function isHeadless(spec: ServiceSpec): boolean {
  return spec.clusterIPs?.length === 1 ? spec.clusterIPs[0] === 'None' : spec.clusterIP === 'None';
}

/** True for a headless Service too: 'None' is a cluster IP value that updates must keep. */
export function needsClusterIp(spec: ServiceSpec): boolean {
  return spec.type !== 'ExternalName';
}

export function mayHaveNodePort({ type }: ServiceSpec): boolean {
  return type === 'LoadBalancer' || type === 'NodePort';
}

/** Whether ports without a node port get one allocated. */
export function needsNodePort(spec: ServiceSpec): boolean {
  if (spec.type === 'LoadBalancer') {
    return spec.allocateLoadBalancerNodePorts !== false;
  }
  return spec.type === 'NodePort';
}

/** With `externalTrafficPolicy: Local`, a load balancer probes this port to find the nodes that have endpoints. */
export function needsHealthCheckPort(spec: ServiceSpec): boolean {
  return spec.type === 'LoadBalancer' && spec.externalTrafficPolicy === 'Local';
}

export function isExternallyAccessible(spec: ServiceSpec): boolean {
  if (spec.type === 'LoadBalancer' || spec.type === 'NodePort') {
    return true;
  }
  return spec.type === 'ClusterIP' && (spec.externalIPs ?? []).length > 0;
}
