import type { EndpointSlice } from '@wherry/api';
import { withoutUndefined } from '@wherry/formats';

const SERVICE_NAME_LABEL = 'kubernetes.io/service-name';
const MANAGED_BY_LABEL = 'endpointslice.kubernetes.io/managed-by';

export type PublishPlan =
  | { readonly kind: 'none' }
  | { readonly kind: 'create'; readonly slice: EndpointSlice; readonly why: string }
  | { readonly kind: 'update'; readonly slice: EndpointSlice; readonly why: string }
  /** addressType is immutable, so the slice is deleted and then created again. */
  | { readonly kind: 'replace'; readonly current: EndpointSlice; readonly why: string };

export interface OwnEndpoint {
  /** Name of the EndpointSlice. Each replica of a daemon needs its own. */
  readonly name: string;
  /** A Service without a selector, created when the cluster is set up. */
  readonly service: { readonly namespace: string; readonly name: string };
  /** Value of the managed-by label. */
  readonly manager: string;
  readonly address: string;
  /** Port names must match those of the Service. */
  readonly ports: NonNullable<EndpointSlice['ports']>;
}

/** The EndpointSlice that routes a Service's traffic to a daemon that does not run in a pod. */
export function ownSlice({ name, service, manager, address, ports }: OwnEndpoint): EndpointSlice {
  return {
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    metadata: {
      name,
      namespace: service.namespace,
      labels: { [SERVICE_NAME_LABEL]: service.name, [MANAGED_BY_LABEL]: manager },
    },
    addressType: address.includes(':') ? 'IPv6' : 'IPv4',
    endpoints: [{ addresses: [address], conditions: { ready: true, serving: true, terminating: false } }],
    ports,
  };
}

export function planPublication(desired: EndpointSlice, current: EndpointSlice | undefined): PublishPlan {
  if (current === undefined) {
    return { kind: 'create', slice: desired, why: 'the endpoint of this server is missing' };
  }
  if (current.addressType !== desired.addressType) {
    return {
      kind: 'replace',
      current,
      why: `the endpoint is of family ${current.addressType}, not ${desired.addressType}`,
    };
  }
  if (comparedFields(current) === comparedFields(desired)) {
    return { kind: 'none' };
  }
  const { resourceVersion, uid } = current.metadata ?? {};
  const metadata = {
    ...desired.metadata,
    labels: { ...current.metadata?.labels, ...desired.metadata?.labels },
    ...withoutUndefined({ resourceVersion, uid }),
  };
  return { kind: 'update', slice: { ...desired, metadata }, why: 'the endpoint does not point to this server' };
}

function comparedFields({ metadata, endpoints = [], ports = [] }: EndpointSlice): string {
  return JSON.stringify([
    metadata?.labels?.[SERVICE_NAME_LABEL],
    metadata?.labels?.[MANAGED_BY_LABEL],
    endpoints.map(({ addresses, conditions }) => [addresses, conditions?.ready, conditions?.serving ?? true]),
    ports.map(({ name, port, protocol }) => [name, port, protocol]),
  ]);
}
