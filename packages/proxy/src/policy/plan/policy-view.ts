import type { EndpointSlice, Labels, NetworkPolicy, Pod, Service } from '@wherry/api';
import { IP_FAMILIES, type IpFamily } from '@wherry/formats';
import { addressesOf } from '../../plan/addresses.ts';

/** What is known when rules are made. */
export interface PolicyView {
  readonly policies: readonly NetworkPolicy[];
  /** Of the whole cluster; those on the node's own network and those that ended are left out. */
  readonly pods: readonly PolicyPod[];
  readonly namespaceLabels: (namespace: string) => Labels | undefined;
  /** Pod addresses of this node, of one family or both. */
  readonly podCidrs: readonly string[];
  /** Those this node speaks. */
  readonly families: ReadonlySet<IpFamily>;
}

/** One address of each family at most. */
export type PodAddresses = Readonly<Partial<Record<IpFamily, string>>>;

export interface PolicyPod {
  readonly namespace: string;
  readonly labels: Labels | undefined;
  /** None as long as its kubelet has not told them. */
  readonly ips: PodAddresses;
  readonly isLocal: boolean;
  readonly ports: readonly PodPort[];
  /** Stands for a server outside the pod network: only its ports can be allowed, not its whole machine. */
  readonly isServer: boolean;
}

export interface PodPort {
  readonly name: string;
  /** Lower case, as nftables has it. */
  readonly protocol: string;
  /** The one policies speak of. */
  readonly port: number;
  /** The one packets go to. */
  readonly reachedAt: number;
}

/** A pod as policies see it; undefined for those they do not concern. */
export function policyPod(pod: Pod, nodeName: string): PolicyPod | undefined {
  const { metadata, spec, status } = pod;
  const ended = status?.phase === 'Succeeded' || status?.phase === 'Failed';
  if (spec?.hostNetwork === true || spec?.nodeName === undefined || ended) return undefined;
  const ips = [status?.podIP ?? '', ...(status?.podIPs ?? []).map(({ ip }) => ip)];
  const sidecars = (spec.initContainers ?? []).filter(({ restartPolicy }) => restartPolicy === 'Always');
  const ports = [...(spec.containers ?? []), ...sidecars].flatMap((container) => container.ports ?? []);
  return {
    namespace: metadata?.namespace ?? '',
    labels: metadata?.labels,
    ips: podAddresses(ips),
    isLocal: spec.nodeName === nodeName,
    ports: ports.flatMap(({ name, protocol = 'TCP', containerPort }) =>
      name === undefined
        ? []
        : [{ name, protocol: protocol.toLowerCase(), port: containerPort, reachedAt: containerPort }],
    ),
    isServer: false,
  };
}

function podAddresses(texts: readonly string[]): PodAddresses {
  return Object.fromEntries(
    IP_FAMILIES.flatMap((family) =>
      addressesOf(family, texts)
        .slice(0, 1)
        .map((ip) => [family, ip]),
    ),
  );
}

/**
 * Cluster DNS runs outside the pods, on a port of its own. Policies that let pods ask it name port 53, or pods with the
 * labels its Service has: to them it is such a pod.
 */
export function dnsServers(service: Service | undefined, slices: readonly EndpointSlice[]): readonly PolicyPod[] {
  return slices.flatMap((slice) => {
    const ports = (slice.ports ?? []).flatMap(({ name = '', protocol = 'TCP', port: reachedAt }) => {
      const asked = service?.spec?.ports?.find((one) => (one.name ?? '') === name);
      if (asked === undefined || reachedAt === undefined) return [];
      return [{ name, protocol: protocol.toLowerCase(), port: asked.port, reachedAt }];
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
            isServer: true,
          })),
    );
  });
}
