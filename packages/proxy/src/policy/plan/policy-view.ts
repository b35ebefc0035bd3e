import {
  type EndpointSlice,
  isPodTerminal,
  isSidecar,
  type Labels,
  type NetworkPolicy,
  type Pod,
  type Service,
} from '@wherry/api';
import { IP_FAMILIES, type IpFamily, withoutUndefined } from '@wherry/formats';
import { addressesOf } from '../../plan/addresses.ts';

/** The input of `planPolicies`. */
export interface PolicyView {
  readonly policies: readonly NetworkPolicy[];
  /** All pods of the cluster, except hostNetwork and terminated ones. */
  readonly pods: readonly PolicyPod[];
  readonly namespaceLabels: (namespace: string) => Labels | undefined;
  /** This node's pod CIDRs. */
  readonly podCidrs: readonly string[];
  /** This node's address families. */
  readonly families: ReadonlySet<IpFamily>;
  /** Whether IPVS forwards the traffic of Services. */
  readonly hasIpvs?: boolean | undefined;
}

/** One address of each family at most. */
export type PodAddresses = Readonly<Partial<Record<IpFamily, string>>>;

export interface PolicyPod {
  readonly namespace: string;
  readonly labels: Labels | undefined;
  /** Empty until the kubelet has reported them. */
  readonly ips: PodAddresses;
  readonly isLocal: boolean;
  readonly ports: readonly PodPort[];
  /** True for a server outside the pod network. A policy can allow only its ports, not its whole host. */
  readonly isOutsidePodNetwork: boolean;
}

export interface PodPort {
  readonly name: string;
  /** The protocol is in lower case, as nftables writes it. */
  readonly protocol: string;
  /** The port that policies name. */
  readonly port: number;
  /** The port in the packets after DNAT. */
  readonly targetPort: number;
}

/** The fields of a pod that policies depend on; undefined when policies do not apply to it. */
export function policyPod(pod: Pod, nodeName: string): PolicyPod | undefined {
  const { metadata, spec, status } = pod;
  if (spec?.hostNetwork === true || spec?.nodeName === undefined || isPodTerminal(pod)) {
    return undefined;
  }
  const ips = [status?.podIP ?? '', ...(status?.podIPs ?? []).map(({ ip }) => ip)];
  const sidecars = (spec.initContainers ?? []).filter(isSidecar);
  const ports = [...(spec.containers ?? []), ...sidecars].flatMap((container) => container.ports ?? []);
  return {
    namespace: metadata?.namespace ?? '',
    labels: metadata?.labels,
    ips: podAddresses(ips),
    isLocal: spec.nodeName === nodeName,
    ports: ports.flatMap(({ name, protocol = 'TCP', containerPort }) =>
      name === undefined
        ? []
        : [{ name, protocol: protocol.toLowerCase(), port: containerPort, targetPort: containerPort }],
    ),
    isOutsidePodNetwork: false,
  };
}

function podAddresses(texts: readonly string[]): PodAddresses {
  const found = IP_FAMILIES.map((family) => [family, addressesOf(family, texts)[0]]);
  return withoutUndefined(Object.fromEntries(found));
}

/**
 * Cluster DNS runs outside the pod network, on another port than 53. Policies allow DNS by port 53 or by the labels of
 * the kube-dns Service, so each server is presented as a pod with that port and those labels.
 */
export function dnsServers(service: Service | undefined, slices: readonly EndpointSlice[]): readonly PolicyPod[] {
  return slices.flatMap((slice) => {
    const ports = (slice.ports ?? []).flatMap(({ name = '', protocol = 'TCP', port: targetPort }) => {
      const servicePort = service?.spec?.ports?.find((entry) => (entry.name ?? '') === name);
      if (servicePort === undefined || targetPort === undefined) {
        return [];
      }
      return [{ name, protocol: protocol.toLowerCase(), port: servicePort.port, targetPort }];
    });
    return (slice.endpoints ?? []).flatMap(({ addresses, targetRef }) =>
      targetRef?.kind === 'Pod'
        ? []
        : addresses.map((address) => ({
            namespace: service?.metadata?.namespace ?? '',
            labels: service?.metadata?.labels,
            ips: podAddresses([address]),
            isLocal: false,
            ports,
            isOutsidePodNetwork: true,
          })),
    );
  });
}
