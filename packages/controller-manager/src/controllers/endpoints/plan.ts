import {
  type EndpointAddress,
  type EndpointPort,
  type EndpointSubset,
  type Endpoints,
  isPodReady,
  isPodTerminal,
  type Pod,
  type Service,
  type ServicePort,
} from '@wherry/api';
import { familyOf } from '@wherry/formats';
import { readySinceMs, timeMs } from '../../pods/readiness.ts';
import { canonicalJson } from '../../pods/template-hash.ts';
import { addressTypes, endpointHostname, findPort, isHeadless, podAddresses } from '../endpoint-slice/desired.ts';
import { TRIGGER_TIME, triggerTime } from '../endpoint-slice/packing.ts';
import { HEADLESS_LABEL } from '../endpoint-slice/plan.ts';

/** Addresses one Endpoints object holds at most; what is beyond is left out and said so. */
const ADDRESSES_MAX = 1000;
const OVER_CAPACITY = 'endpoints.kubernetes.io/over-capacity';
const MANAGED_BY_LABEL = 'endpoints.kubernetes.io/managed-by';
const MANAGED_BY = 'endpoint-controller';

export interface EndpointsInput {
  readonly service: Service;
  /** Those its selector matches. */
  readonly pods: readonly Pod[];
  readonly existing: Endpoints | undefined;
}

/** The Endpoints object to store, or undefined when the stored one is right. */
export function planEndpoints({ service, pods, existing }: EndpointsInput): Endpoints | undefined {
  const all = subsetsOf(service, pods);
  const subsets = truncate(all);
  const labels = endpointsLabels(service);
  const overCapacity = existing?.metadata?.annotations?.[OVER_CAPACITY];
  const wantedCapacity = subsets === all ? undefined : 'truncated';
  const same =
    existing !== undefined &&
    canonicalJson(existing.subsets ?? []) === canonicalJson(subsets) &&
    canonicalJson(existing.metadata?.labels ?? {}) === canonicalJson(labels) &&
    overCapacity === wantedCapacity;
  if (same) return undefined;
  const { name = '', namespace = '' } = service.metadata ?? {};
  const { [TRIGGER_TIME]: _, [OVER_CAPACITY]: __, ...annotations } = existing?.metadata?.annotations ?? {};
  const created = existing === undefined ? [timeMs(service.metadata?.creationTimestamp)] : [];
  const trigger = triggerTime([...created, ...changedPods(pods, existing).map(readySinceMs)]);
  return {
    apiVersion: 'v1',
    kind: 'Endpoints',
    metadata: {
      ...(existing?.metadata ?? { name, namespace }),
      labels,
      annotations: {
        ...annotations,
        ...(trigger !== undefined && { [TRIGGER_TIME]: trigger }),
        ...(wantedCapacity !== undefined && { [OVER_CAPACITY]: wantedCapacity }),
      },
    },
    subsets,
  };
}

function endpointsLabels(service: Service): Readonly<Record<string, string>> {
  const { [HEADLESS_LABEL]: _, ...own } = service.metadata?.labels ?? {};
  return { ...own, ...(isHeadless(service) && { [HEADLESS_LABEL]: '' }), [MANAGED_BY_LABEL]: MANAGED_BY };
}

interface Offer {
  readonly address: EndpointAddress;
  readonly ready: boolean;
  readonly pod: Pod;
}

/** As upstream packs them: each port with all addresses that have it, and ports with the same addresses together. */
function subsetsOf(service: Service, pods: readonly Pod[]): readonly EndpointSubset[] {
  const publishAll = service.spec?.publishNotReadyAddresses === true;
  const [family] = addressTypes(service);
  const offers = pods.flatMap((pod): Offer[] => {
    const ip = podAddresses(pod).find((address) => familyOf(address) === family);
    const ending = pod.metadata?.deletionTimestamp !== undefined && !publishAll;
    if (ip === undefined || isPodTerminal(pod) || ending) return [];
    return [{ address: addressOf(service, pod, ip), ready: publishAll || isPodReady(pod), pod }];
  });
  const servicePorts = service.spec?.ports ?? [];
  if (servicePorts.length === 0) return isHeadless(service) && offers.length > 0 ? [subsetOf(offers, [])] : [];
  const groups = new Map<string, { readonly offers: readonly Offer[]; readonly ports: EndpointPort[] }>();
  for (const servicePort of servicePorts) {
    for (const [port, serving] of Map.groupBy(offers, ({ pod }) => findPort(pod, servicePort))) {
      if (port === undefined) continue;
      const key = serving.map(({ address }) => address.targetRef?.name).join();
      const group = groups.get(key) ?? { offers: serving, ports: [] };
      group.ports.push(portOf(servicePort, port));
      groups.set(key, group);
    }
  }
  return [...groups.values()]
    .map((group) => subsetOf(group.offers, group.ports.sort(byJson)))
    .sort((left, right) => byJson(left.ports, right.ports));
}

const byJson = (left: unknown, right: unknown): number => (canonicalJson(left) < canonicalJson(right) ? -1 : 1);

function subsetOf(offers: readonly Offer[], ports: readonly EndpointPort[]): EndpointSubset {
  const sorted = [...offers].sort((left, right) => compareAddresses(left.address, right.address));
  const ready = sorted.filter((offer) => offer.ready).map((offer) => offer.address);
  const notReady = sorted.filter((offer) => !offer.ready).map((offer) => offer.address);
  return {
    ...(ready.length > 0 && { addresses: ready }),
    ...(notReady.length > 0 && { notReadyAddresses: notReady }),
    ...(ports.length > 0 && { ports }),
  };
}

function compareAddresses(left: EndpointAddress, right: EndpointAddress): number {
  if (left.ip !== right.ip) return left.ip < right.ip ? -1 : 1;
  return (left.targetRef?.uid ?? '') < (right.targetRef?.uid ?? '') ? -1 : 1;
}

function addressOf(service: Service, pod: Pod, ip: string): EndpointAddress {
  const { name = '', namespace = '', uid = '' } = pod.metadata ?? {};
  const nodeName = pod.spec?.nodeName;
  const hostname = endpointHostname(service, pod);
  return {
    ip,
    ...(nodeName !== undefined && { nodeName }),
    ...(hostname !== undefined && { hostname }),
    targetRef: { kind: 'Pod', namespace, name, uid },
  };
}

function portOf({ name, protocol = 'TCP', appProtocol }: ServicePort, port: number): EndpointPort {
  return {
    ...(name !== undefined && name !== '' && { name }),
    port,
    protocol,
    ...(appProtocol !== undefined && { appProtocol }),
  };
}

/** Ready addresses stay before those that are not. */
function truncate(subsets: readonly EndpointSubset[]): readonly EndpointSubset[] {
  const total = subsets.reduce(
    (sum, { addresses, notReadyAddresses }) => sum + (addresses?.length ?? 0) + (notReadyAddresses?.length ?? 0),
    0,
  );
  if (total <= ADDRESSES_MAX) return subsets;
  let room = ADDRESSES_MAX;
  const take = (addresses: readonly EndpointAddress[] = []): readonly EndpointAddress[] => {
    const taken = addresses.slice(0, room);
    room -= taken.length;
    return taken;
  };
  const ready = subsets.map(({ addresses }) => take(addresses));
  const notReady = subsets.map(({ notReadyAddresses }) => take(notReadyAddresses));
  return subsets.flatMap((subset, index) => {
    const [addresses = [], notReadyAddresses = []] = [ready[index], notReady[index]];
    if (addresses.length + notReadyAddresses.length === 0) return [];
    return [
      {
        ...(addresses.length > 0 && { addresses }),
        ...(notReadyAddresses.length > 0 && { notReadyAddresses }),
        ...(subset.ports !== undefined && { ports: subset.ports }),
      },
    ];
  });
}

/** Pods whose readiness is not what the stored object says. */
function changedPods(pods: readonly Pod[], existing: Endpoints | undefined): readonly Pod[] {
  const ready = new Set<string>();
  for (const subset of existing?.subsets ?? []) {
    for (const address of subset.addresses ?? []) ready.add(address.targetRef?.uid ?? '');
  }
  return pods.filter((pod) => isPodReady(pod) !== ready.has(pod.metadata?.uid ?? ''));
}
