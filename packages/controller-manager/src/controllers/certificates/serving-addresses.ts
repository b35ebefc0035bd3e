import type { ConfigMap, EndpointSlice, Node } from '@wherry/api';
import { canonicalIp, isInCidr, parseStrictIp } from '@wherry/formats';
import type { KnownAddresses } from './plan.ts';

export interface AddressFacts {
  readonly nodes: readonly Node[];
  /** EndpointSlices of the Service default/kubernetes. */
  readonly serverSlices: readonly EndpointSlice[];
  /** kube-public/cluster-info, which holds the API server URL for joining hosts. */
  readonly clusterInfo: ConfigMap | undefined;
  /** Service and pod CIDRs, which never contain a node address. */
  readonly ranges: readonly string[];
}

const hostTypes: readonly string[] = ['InternalIP', 'ExternalIP'];
/** Unspecified, loopback, multicast and broadcast addresses. */
const rangesOfNoHost = [
  '0.0.0.0/8',
  '127.0.0.0/8',
  '224.0.0.0/4',
  '255.255.255.255/32',
  '::/128',
  '::1/128',
  'ff00::/8',
];

/** The addresses that a node's serving certificate may contain, and those that belong to other hosts. */
export function knownAddresses(nodeName: string, facts: AddressFacts): KnownAddresses {
  const addressesOf = (node: Node): readonly string[] =>
    (node.status?.addresses ?? []).filter(({ type }) => hostTypes.includes(type)).map(({ address }) => address);
  const own = facts.nodes.filter(({ metadata }) => metadata?.name === nodeName).flatMap(addressesOf);
  const others = new Set([
    ...facts.nodes.filter(({ metadata }) => metadata?.name !== nodeName).flatMap(addressesOf),
    ...facts.serverSlices.flatMap(({ endpoints }) => (endpoints ?? []).flatMap(({ addresses }) => addresses)),
    ...serversOf(facts.clusterInfo),
  ]);
  return { own: own.filter((address) => isHostAddress(address, facts.ranges)), others };
}

function isHostAddress(address: string, ranges: readonly string[]): boolean {
  if (parseStrictIp(address) === undefined) {
    return false;
  }
  return ![...rangesOfNoHost, ...ranges].some((cidr) => isInCidr(canonicalIp(address), cidr.trim()));
}

function serversOf(clusterInfo: ConfigMap | undefined): readonly string[] {
  const text = clusterInfo?.data?.['kubeconfig'] ?? '';
  return [...text.matchAll(/^\s*server:\s*["']?https:\/\/\[?([^\s"'\]/]+?)\]?(?::\d+)?["']?\s*$/gm)].map(
    ([, host = '']) => host,
  );
}
