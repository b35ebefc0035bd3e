import type { Endpoint, EndpointSlice, Service, Stored } from '@wherry/api';
import type { ClusterView } from './cluster-view.ts';
import { type Address, dashed, parseAddress } from './names.ts';

/** An address and port that a name resolves to. */
export interface Target {
  readonly address: Address;
  /** The name that resolves to only this address, relative to `svc.<zone>`. */
  readonly host: string;
  /** Undefined when no port is declared. There is no SRV record then. */
  readonly port: number | undefined;
}

/** The endpoint, port and protocol that a query names before `name.namespace.svc`. An absent part matches all. */
export interface Selection {
  readonly endpoint?: string;
  readonly port?: string;
  readonly protocol?: string;
}

interface NamedPort {
  readonly name?: string;
  readonly protocol?: string;
  readonly port?: number;
}

/** An endpoint's name and a headless Service resolve to endpoints; any other Service resolves to its cluster IPs. */
export function targetsOf(view: ClusterView, service: Stored<Service>, selection: Selection): readonly Target[] {
  if (service.spec?.clusterIP === 'None' || selection.endpoint !== undefined) {
    const { namespace = '', name } = service.metadata;
    return view.slicesOf(namespace, name).flatMap((slice) => endpointTargets(service, slice, selection));
  }
  const { clusterIPs, clusterIP, ports = [] } = service.spec ?? {};
  const addresses = addressesIn(clusterIPs ?? (clusterIP === undefined ? [] : [clusterIP]));
  return ports
    .filter((port) => selects(selection, port))
    .flatMap(({ port }) => addresses.map((address) => ({ address, host: serviceHost(service), port })));
}

function endpointTargets(service: Stored<Service>, slice: EndpointSlice, selection: Selection): readonly Target[] {
  // A slice without ports still has addresses.
  const declared: readonly NamedPort[] = slice.ports?.length ? slice.ports : [{}];
  const ports = declared.filter((port) => selects(selection, port));
  if (ports.length === 0) {
    return [];
  }
  return (slice.endpoints ?? [])
    .filter((endpoint) => isPublished(service, endpoint))
    .flatMap((endpoint) =>
      addressesIn(endpoint.addresses ?? []).flatMap((address) => {
        const name = endpointName(endpoint, address);
        if (selection.endpoint !== undefined && selection.endpoint !== name) {
          return [];
        }
        return ports.map(({ port }) => ({ address, host: `${name}.${serviceHost(service)}`, port }));
      }),
    );
}

/** The names of the endpoints of `slice` at `address`, relative to `svc.<zone>`. */
export function endpointHostsAt(service: Stored<Service>, slice: EndpointSlice, address: Address): readonly string[] {
  return (slice.endpoints ?? [])
    .filter((endpoint) => isPublished(service, endpoint))
    .filter((endpoint) => addressesIn(endpoint.addresses ?? []).some(({ text }) => text === address.text))
    .map((endpoint) => `${endpointName(endpoint, address)}.${serviceHost(service)}`);
}

export function serviceHost(service: Stored<Service>): string {
  return `${service.metadata.name}.${service.metadata.namespace ?? ''}`;
}

/** An endpoint without a `ready` condition counts as ready. */
function isPublished(service: Stored<Service>, endpoint: Endpoint): boolean {
  return endpoint.conditions?.ready !== false || service.spec?.publishNotReadyAddresses === true;
}

function endpointName(endpoint: Endpoint, address: Address): string {
  return endpoint.hostname ? endpoint.hostname.toLowerCase() : dashed(address.text);
}

function addressesIn(texts: readonly string[]): readonly Address[] {
  return texts.map(parseAddress).filter((address) => address !== undefined);
}

function selects({ port, protocol }: Selection, declared: NamedPort): boolean {
  return (
    (port === undefined || port === (declared.name ?? '').toLowerCase()) &&
    (protocol === undefined || protocol === (declared.protocol ?? '').toLowerCase())
  );
}
