import { type EndpointSlice, type Service, type Stored, type StoredMeta, serviceKeyOf } from '@wherry/api';
import type { Informer } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import { withoutUndefined } from '@wherry/formats';
import type { ClusterView } from '../zone/cluster-view.ts';
import { parseAddress } from '../zone/names.ts';

const BY_NAMESPACE = 'namespace';
const BY_ADDRESS = 'address';
const BY_SERVICE = 'service';

/** Informer options for Services: only the fields that DNS needs, indexed by namespace and cluster IP. */
export const serviceCache = {
  indexers: {
    [BY_NAMESPACE]: (service: Service) => [service.metadata?.namespace ?? ''],
    [BY_ADDRESS]: (service: Service) => canonical(service.spec?.clusterIPs ?? [service.spec?.clusterIP ?? '']),
  },
  project: ({ metadata, spec }: Stored<Service>): Service => ({
    metadata: identity(metadata),
    spec: withoutUndefined({
      type: spec?.type,
      clusterIP: spec?.clusterIP,
      clusterIPs: spec?.clusterIPs,
      externalName: spec?.externalName,
      publishNotReadyAddresses: spec?.publishNotReadyAddresses,
      ports: spec?.ports?.map(({ name, protocol, port }) => ({ port, ...withoutUndefined({ name, protocol }) })),
    }),
  }),
};

/** Informer options for EndpointSlices: only the fields that DNS needs, indexed by Service and address. */
export const sliceCache = {
  indexers: {
    [BY_SERVICE]: (slice: EndpointSlice) => [serviceKeyOf(slice)].filter((key) => key !== undefined),
    [BY_ADDRESS]: (slice: EndpointSlice) =>
      canonical((slice.endpoints ?? []).flatMap(({ addresses }) => addresses ?? [])),
  },
  project: ({ metadata, addressType, endpoints, ports }: Stored<EndpointSlice>): EndpointSlice => ({
    metadata: { ...identity(metadata), ...withoutUndefined({ labels: metadata.labels }) },
    addressType,
    endpoints: (endpoints ?? []).map(({ addresses, hostname, conditions }) => ({
      addresses,
      ...withoutUndefined({ hostname, conditions }),
    })),
    ...withoutUndefined({ ports }),
  }),
};

/** Implements the zone's view of the cluster on the two informer caches. */
export class InformerView implements ClusterView {
  readonly #services: Informer<Stored<Service>>;
  readonly #slices: Informer<EndpointSlice>;
  #serial: number;

  constructor(services: Informer<Stored<Service>>, slices: Informer<EndpointSlice>, clock: Clock) {
    this.#services = services;
    this.#slices = slices;
    this.#serial = seconds(clock);
    const changed = () => {
      this.#serial = seconds(clock);
    };
    services.onChange(changed);
    slices.onChange(changed);
  }

  get serial(): number {
    return this.#serial;
  }

  /** Whether both informers have synced. Until then, a missing name does not justify NXDOMAIN. */
  get isComplete(): boolean {
    return this.#services.hasSynced && this.#slices.hasSynced;
  }

  service(namespace: string, name: string): Stored<Service> | undefined {
    return this.#services.get(`${namespace}/${name}`);
  }

  slicesOf(namespace: string, name: string): readonly EndpointSlice[] {
    return this.#slices.byIndex(BY_SERVICE, `${namespace}/${name}`);
  }

  hasServicesIn(namespace: string): boolean {
    return this.#services.byIndex(BY_NAMESPACE, namespace).length > 0;
  }

  servicesAt(address: string): readonly Stored<Service>[] {
    return this.#services.byIndex(BY_ADDRESS, address);
  }

  slicesAt(address: string): readonly EndpointSlice[] {
    return this.#slices.byIndex(BY_ADDRESS, address);
  }
}

function seconds(clock: Clock): number {
  return Math.floor(clock.now() / 1000);
}

function canonical(addresses: readonly string[]): readonly string[] {
  return [...new Set(addresses.map((address) => parseAddress(address)?.text).filter((text) => text !== undefined))];
}

function identity({ name, namespace, uid, resourceVersion }: StoredMeta) {
  return withoutUndefined({ name, namespace, uid, resourceVersion });
}
