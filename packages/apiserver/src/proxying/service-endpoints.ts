import type { Service } from '@wherry/api';
import { type EndpointSlice, primarySlices, resources } from '@wherry/api';
import type { ObjectReader } from '../cache/object-reader.ts';
import type { Destination } from './dialer.ts';
import { podOf } from './pod-tunnel.ts';

/** A Service and the slices by which its endpoints are reached, as the watch cache has them. */
export function serviceFacts(reader: ObjectReader, namespace: string, name: string): ServiceFacts {
  const slices: EndpointSlice[] = [];
  for (const slice of reader.all(resources.endpointslices, namespace)) {
    if (slice.metadata?.labels?.['kubernetes.io/service-name'] === name) slices.push(slice);
  }
  const service = reader.read(resources.services, namespace, name);
  return { service, slices: primarySlices(service, slices) };
}

export interface ServiceFacts {
  /** undefined: there is none of that name. */
  readonly service: Service | undefined;
  readonly slices: readonly EndpointSlice[];
}

export const defaultServicePort = 443;

export function readyAddresses(slices: readonly EndpointSlice[], portName: string): readonly Destination[] {
  return slices.flatMap(({ endpoints = [], ports = [] }) => {
    const port = ports.find(({ name = '' }) => name === portName)?.port;
    if (port === undefined) return [];
    const ready = endpoints.filter(({ conditions }) => conditions?.ready !== false);
    return ready.flatMap((endpoint) => {
      const [host] = endpoint.addresses;
      return host === undefined ? [] : [{ host, port, pod: podOf(endpoint) }];
    });
  });
}

/**
 * Where the service's requests may go, all equally good. Endpoints, not the cluster IP: no proxy need run beside an API
 * server (upstream's --enable-aggregator-routing).
 */
export function serverAddresses(port: number, { service, slices }: ServiceFacts): readonly Destination[] {
  const { type, externalName, ports = [] } = service?.spec ?? {};
  if (type === 'ExternalName') return externalName === undefined ? [] : [{ host: externalName, port }];
  const served = ports.find((one) => one.port === port);
  return served === undefined ? [] : readyAddresses(slices, served.name ?? '');
}
