import { resources, type Service } from '@wherry/api';
import { InformerFactory, nodePlatform } from '@wherry/client';
import type { Host } from '@wherry/daemon';
import { formatHostPort, type HostPort } from '@wherry/formats';

/**
 * Watches for a Service of type LoadBalancer with this port.
 * @param onChange gets its address, or undefined when there no longer is one
 * @returns a readiness check
 */
export function followService(
  host: Host,
  kubeconfig: string,
  port: number,
  onChange: (address: HostPort | undefined) => void,
): () => string | undefined {
  const client = nodePlatform(host).connect(kubeconfig, { userAgent: 'wherry-balancer' });
  const services = new InformerFactory({ ...host, client }).informer(resources.services);
  let current: HostPort | undefined;
  services.onChange(({ object, previous }) => {
    if (![object, previous].some((service) => service?.spec?.type === 'LoadBalancer')) {
      return;
    }
    const address = serviceAddress(services.list(), port);
    if (address?.text === current?.text) {
      return;
    }
    current = address;
    host.logger.info({ address: address?.text }, address ? 'forwarding to a Service' : 'no Service has the port');
    onChange(address);
  });
  return () => (services.hasSynced ? undefined : 'caches have not synced');
}

/** If several Services balance the port, the oldest gets it, as with k3s' ServiceLB. */
export function serviceAddress(services: readonly Service[], port: number): HostPort | undefined {
  const age = ({ metadata }: Service) => `${metadata?.creationTimestamp} ${metadata?.namespace}/${metadata?.name}`;
  const candidates = services.filter((service) => balancesPort(service, port));
  candidates.sort((left, right) => (age(left) < age(right) ? -1 : 1));
  const ingresses = candidates.flatMap(({ status }) => status?.loadBalancer?.ingress ?? []);
  const [host] = ingresses.flatMap(({ ip }) => ip ?? []);
  return host === undefined ? undefined : { host, port, text: formatHostPort(host, port) };
}

function balancesPort({ spec }: Service, port: number): boolean {
  if (spec?.type !== 'LoadBalancer') {
    return false;
  }
  return (spec.ports ?? []).some((each) => each.port === port && each.protocol === 'TCP');
}
