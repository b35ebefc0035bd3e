import type { EndpointSlice, Service } from '@wherry/api';
import type { IpFamily } from '@wherry/formats';
import { endpointsOfPort } from './endpoints.ts';

/** What a load balancer that asks on a service's health check node port is told. */
export interface HealthCheck {
  readonly port: number;
  readonly namespace: string;
  readonly name: string;
  /**
   * Ready endpoints on this node: a load balancer that asks by IPv6 sends its traffic that way. Those that only serve
   * their last requests attract nobody new.
   */
  readonly localEndpoints: Readonly<Record<IpFamily, number>>;
}

/** Services with externalTrafficPolicy Local have a port that says whether this node can serve them; others have none. */
export function planHealthCheck(
  service: Service | undefined,
  slices: readonly EndpointSlice[],
  nodeName: string,
): HealthCheck | undefined {
  const { type, externalTrafficPolicy, healthCheckNodePort = 0, ports = [] } = service?.spec ?? {};
  if (type !== 'LoadBalancer' || externalTrafficPolicy !== 'Local' || healthCheckNodePort === 0) return undefined;
  const readyOf = (family: IpFamily): number => {
    const endpoints = ports.flatMap((port) => endpointsOfPort(slices, port, nodeName, family));
    return new Set(endpoints.filter(({ local, ready }) => local && ready).map(({ ip }) => ip)).size;
  };
  return {
    port: healthCheckNodePort,
    namespace: service?.metadata?.namespace ?? '',
    name: service?.metadata?.name ?? '',
    localEndpoints: { IPv4: readyOf('IPv4'), IPv6: readyOf('IPv6') },
  };
}
