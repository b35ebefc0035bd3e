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
  type Stored,
} from '@wherry/api';
import { familyOf, parseApiTime } from '@wherry/formats';
import { readySinceMs } from '../../pods/readiness.ts';
import { canonicalJson } from '../../pods/template-hash.ts';
import { addressTypes, endpointHostname, findPort, isHeadless, podAddresses } from '../endpoint-slice/desired.ts';
import { TRIGGER_TIME, triggerTime } from '../endpoint-slice/packing.ts';
import { HEADLESS_LABEL } from '../endpoint-slice/plan.ts';

/** Addresses beyond this are dropped, and the object is annotated as over capacity. */
const ADDRESSES_MAX = 1000;
const OVER_CAPACITY = 'endpoints.kubernetes.io/over-capacity';
const MANAGED_BY_LABEL = 'endpoints.kubernetes.io/managed-by';
const MANAGED_BY = 'endpoint-controller';

export interface EndpointsInput {
  readonly service: Stored<Service>;
  /** The pods that the Service selects. */
  readonly pods: readonly Stored<Pod>[];
  readonly existing: Endpoints | undefined;
}

/** The Endpoints object to store; undefined if unchanged. */
export function planEndpoints({ service, pods, existing }: EndpointsInput): Endpoints | undefined {
  const all = buildSubsets(service, pods);
  const subsets = truncate(all);
  const labels = endpointsLabels(service);
  const overCapacity = existing?.metadata?.annotations?.[OVER_CAPACITY];
  const wantedCapacity = subsets === all ? undefined : 'truncated';
  const same =
    existing !== undefined &&
    canonicalJson(existing.subsets ?? []) === canonicalJson(subsets) &&
    canonicalJson(existing.metadata?.labels ?? {}) === canonicalJson(labels) &&
    overCapacity === wantedCapacity;
  if (same) {
    return undefined;
  }
  const { name, namespace = '' } = service.metadata;
  const { [TRIGGER_TIME]: _, [OVER_CAPACITY]: __, ...annotations } = existing?.metadata?.annotations ?? {};
  const created = existing === undefined ? [parseApiTime(service.metadata.creationTimestamp)] : [];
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

function endpointsLabels(service: Stored<Service>): Readonly<Record<string, string>> {
  const { [HEADLESS_LABEL]: _, ...own } = service.metadata.labels ?? {};
  return { ...own, ...(isHeadless(service) && { [HEADLESS_LABEL]: '' }), [MANAGED_BY_LABEL]: MANAGED_BY };
}

interface Backend {
  readonly address: EndpointAddress;
  readonly ready: boolean;
  readonly pod: Stored<Pod>;
}

/** Packs subsets as upstream's RepackSubsets does: ports with the same set of addresses share a subset. */
function buildSubsets(service: Stored<Service>, pods: readonly Stored<Pod>[]): readonly EndpointSubset[] {
  const publishAll = service.spec?.publishNotReadyAddresses === true;
  const [family] = addressTypes(service);
  const backends = pods.flatMap((pod): Backend[] => {
    const ip = podAddresses(pod).find((address) => familyOf(address) === family);
    const terminating = pod.metadata.deletionTimestamp !== undefined && !publishAll;
    if (ip === undefined || isPodTerminal(pod) || terminating) {
      return [];
    }
    return [{ address: addressOf(service, pod, ip), ready: publishAll || isPodReady(pod), pod }];
  });
  const servicePorts = service.spec?.ports ?? [];
  if (servicePorts.length === 0) {
    return isHeadless(service) && backends.length > 0 ? [buildSubset(backends, [])] : [];
  }
  const groups = new Map<string, { readonly backends: readonly Backend[]; readonly ports: EndpointPort[] }>();
  for (const servicePort of servicePorts) {
    for (const [port, serving] of Map.groupBy(backends, ({ pod }) => findPort(pod, servicePort))) {
      if (port === undefined) {
        continue;
      }
      const key = serving.map(({ address }) => address.targetRef?.name).join();
      const group = groups.get(key) ?? { backends: serving, ports: [] };
      group.ports.push(portOf(servicePort, port));
      groups.set(key, group);
    }
  }
  return [...groups.values()]
    .map((group) => buildSubset(group.backends, group.ports.sort(byJson)))
    .sort((left, right) => byJson(left.ports, right.ports));
}

const byJson = (left: unknown, right: unknown): number => (canonicalJson(left) < canonicalJson(right) ? -1 : 1);

function buildSubset(backends: readonly Backend[], ports: readonly EndpointPort[]): EndpointSubset {
  const sorted = [...backends].sort((left, right) => compareAddresses(left.address, right.address));
  const ready = sorted.filter((backend) => backend.ready).map((backend) => backend.address);
  const notReady = sorted.filter((backend) => !backend.ready).map((backend) => backend.address);
  return {
    ...(ready.length > 0 && { addresses: ready }),
    ...(notReady.length > 0 && { notReadyAddresses: notReady }),
    ...(ports.length > 0 && { ports }),
  };
}

function compareAddresses(left: EndpointAddress, right: EndpointAddress): number {
  if (left.ip !== right.ip) {
    return left.ip < right.ip ? -1 : 1;
  }
  return (left.targetRef?.uid ?? '') < (right.targetRef?.uid ?? '') ? -1 : 1;
}

function addressOf(service: Stored<Service>, pod: Stored<Pod>, ip: string): EndpointAddress {
  const { name, namespace = '', uid } = pod.metadata;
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

/** Keeps ready addresses in preference to unready ones, and of each subset the same share. */
function truncate(subsets: readonly EndpointSubset[]): readonly EndpointSubset[] {
  const total = subsets.reduce(
    (sum, { addresses, notReadyAddresses }) => sum + (addresses?.length ?? 0) + (notReadyAddresses?.length ?? 0),
    0,
  );
  if (total <= ADDRESSES_MAX) {
    return subsets;
  }
  let remaining = ADDRESSES_MAX;
  type Addresses = readonly EndpointAddress[];
  /** Takes the same share of each list, and subtracts what it took from `remaining`. */
  const takeShares = (lists: readonly Addresses[]): readonly Addresses[] => {
    const share = remaining / lists.reduce((sum, { length }) => sum + length, 0);
    const shortened: Addresses[] = [];
    for (const addresses of lists) {
      const taken = addresses.slice(0, Math.min(remaining, Math.ceil(addresses.length * share)));
      remaining -= taken.length;
      shortened.push(taken);
    }
    return shortened;
  };
  const ready = takeShares(subsets.map(({ addresses = [] }) => addresses));
  const notReady = takeShares(subsets.map(({ notReadyAddresses = [] }) => notReadyAddresses));
  return subsets.flatMap((subset, index) => {
    const addresses = ready[index] ?? [];
    const notReadyAddresses = notReady[index] ?? [];
    if (addresses.length + notReadyAddresses.length === 0) {
      return [];
    }
    return [
      {
        ...(addresses.length > 0 && { addresses }),
        ...(notReadyAddresses.length > 0 && { notReadyAddresses }),
        ...(subset.ports !== undefined && { ports: subset.ports }),
      },
    ];
  });
}

/** Pods whose readiness differs from the stored Endpoints. */
function changedPods(pods: readonly Stored<Pod>[], existing: Endpoints | undefined): readonly Stored<Pod>[] {
  const ready = new Set<string>();
  for (const subset of existing?.subsets ?? []) {
    for (const address of subset.addresses ?? []) {
      ready.add(address.targetRef?.uid ?? '');
    }
  }
  return pods.filter((pod) => isPodReady(pod) !== ready.has(pod.metadata.uid));
}
