import { type Endpoint, type EndpointSlice, primarySlices, resources, type Service } from '@wherry/api';
import type { ObjectReader } from '../cache/object-reader.ts';
import type { Destination, PodName } from './outbound.ts';

/** A Service and the EndpointSlices of its primary IP family, from the watch cache. */
export function serviceEndpoints(reader: ObjectReader, namespace: string, name: string): ServiceEndpoints {
  const all = [...reader.all(resources.endpointslices, namespace)];
  const slices = all.filter(({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === name);
  const service = reader.read(resources.services, namespace, name);
  return { service, slices: primarySlices(service, slices) };
}

export interface ServiceEndpoints {
  /** Undefined when the Service does not exist. */
  readonly service: Service | undefined;
  readonly slices: readonly EndpointSlice[];
}

export const DEFAULT_SERVICE_PORT = 443;

export function readyAddresses(slices: readonly EndpointSlice[], portName: string): readonly Destination[] {
  return slices.flatMap(({ endpoints = [], ports = [] }) => {
    const port = ports.find(({ name = '' }) => name === portName)?.port;
    if (port === undefined) {
      return [];
    }
    const ready = endpoints.filter(({ conditions }) => conditions?.ready !== false);
    return ready.flatMap((endpoint) => {
      const [host] = endpoint.addresses;
      return host === undefined ? [] : [{ host, port, pod: podOf(endpoint) }];
    });
  });
}

/**
 * Where the requests for a Service's port go.
 * @param usesClusterIp --enable-aggregator-routing=false, with which the API server needs a kube-proxy beside it
 */
export function serverAddresses(
  port: number,
  { service, slices }: ServiceEndpoints,
  usesClusterIp = false,
): readonly Destination[] {
  const { type, externalName, clusterIP = 'None', ports = [] } = service?.spec ?? {};
  if (type === 'ExternalName') {
    return externalName === undefined ? [] : [{ host: externalName, port }];
  }
  const served = ports.find((servicePort) => servicePort.port === port);
  if (served === undefined) {
    return [];
  }
  if (usesClusterIp) {
    return clusterIP === 'None' ? [] : [{ host: clusterIP, port }];
  }
  return readyAddresses(slices, served.name ?? '');
}

/** Undefined for an endpoint that is not a pod. */
function podOf({ targetRef }: Endpoint): PodName | undefined {
  const { kind, namespace = '', name = '' } = targetRef ?? {};
  return kind === 'Pod' ? { namespace, name } : undefined;
}
