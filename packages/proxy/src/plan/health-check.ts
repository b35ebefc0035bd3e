import type { EndpointSlice, Service, Stored } from '@wherry/api';
import type { IpFamily } from '@wherry/formats';
import { endpointsOfPort } from './endpoints.ts';

/** The content of the response on a Service's healthCheckNodePort. */
export interface HealthCheck {
  readonly port: number;
  readonly namespace: string;
  readonly name: string;
  /**
   * Ready endpoints on this node, by family: a load balancer sends traffic in the family that it checks with.
   * Terminating endpoints do not count.
   */
  readonly localEndpoints: Readonly<Record<IpFamily, number>>;
}

/** Only a LoadBalancer Service with externalTrafficPolicy Local has a health check. */
export function planHealthCheck(
  service: Stored<Service> | undefined,
  slices: readonly EndpointSlice[],
  nodeName: string,
): HealthCheck | undefined {
  if (service === undefined) {
    return undefined;
  }
  const { type, externalTrafficPolicy, healthCheckNodePort = 0, ports = [] } = service.spec ?? {};
  if (type !== 'LoadBalancer' || externalTrafficPolicy !== 'Local' || healthCheckNodePort === 0) {
    return undefined;
  }
  const countReady = (family: IpFamily): number => {
    const endpoints = ports.flatMap((port) => endpointsOfPort(slices, port, nodeName, family));
    return new Set(endpoints.filter(({ local, ready }) => local && ready).map(({ ip }) => ip)).size;
  };
  const { namespace = '', name } = service.metadata;
  const localEndpoints = { IPv4: countReady('IPv4'), IPv6: countReady('IPv6') };
  return { port: healthCheckNodePort, namespace, name, localEndpoints };
}
