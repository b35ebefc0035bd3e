import type { EndpointSlice, Service, Stored } from '@wherry/api';

/** The lookups that the zone needs from the informer caches. */
export interface ClusterView {
  service(namespace: string, name: string): Stored<Service> | undefined;
  slicesOf(namespace: string, name: string): readonly EndpointSlice[];
  /** Whether the namespace has any Service. */
  hasServicesIn(namespace: string): boolean;
  /** @param address in canonical form */
  servicesAt(address: string): readonly Stored<Service>[];
  /** Slices with an endpoint at this address. */
  slicesAt(address: string): readonly EndpointSlice[];
  /** The SOA serial: the time of the last change, in seconds since the epoch. */
  readonly serial: number;
}
