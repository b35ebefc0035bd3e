import {
  type Labels,
  labelSelectorMatches,
  type NetworkPolicy,
  type NetworkPolicyPeer,
  type NetworkPolicyPort,
} from '@wherry/api';
import { familyOf, fnv1a64, type IpFamily } from '@wherry/formats';
import { blockContains, blockElements } from '../../plan/address-ranges.ts';
import { NFT_SYNTAX, type NftSyntax } from '../../plan/nft-syntax.ts';
import type { PodPort, PolicyPod, PolicyView } from './policy-view.ts';
import type { SetContent } from './table-content.ts';

export type Direction = 'ingress' | 'egress';

/** Rules that accept the traffic that one policy allows, and the sets that they use. */
export interface PolicyRules {
  readonly rules: readonly string[];
  readonly sets: ReadonlyMap<string, SetContent>;
}

interface Rule {
  readonly peers: readonly NetworkPolicyPeer[];
  readonly ports: readonly NetworkPolicyPort[];
}

export function policyRules(
  policy: NetworkPolicy,
  direction: Direction,
  view: PolicyView,
  family: IpFamily,
): PolicyRules {
  const builder = new Builder(policy, direction, view, family);
  const { ingress = [], egress = [] } = policy.spec ?? {};
  const rules: readonly Rule[] =
    direction === 'ingress'
      ? ingress.map(({ from = [], ports = [] }) => ({ peers: from, ports }))
      : egress.map(({ to = [], ports = [] }) => ({ peers: to, ports }));
  for (const rule of rules) {
    builder.add(rule);
  }
  return builder;
}

/** Whether the policy applies to this direction. Without policyTypes, the API's default is used. */
export function governs(policy: NetworkPolicy, direction: Direction): boolean {
  const { policyTypes, egress = [] } = policy.spec ?? {};
  if (policyTypes !== undefined) {
    return policyTypes.includes(direction === 'ingress' ? 'Ingress' : 'Egress');
  }
  return direction === 'ingress' || egress.length > 0;
}

export function selectsPod(policy: NetworkPolicy, pod: PolicyPod): boolean {
  return (
    !pod.isOutsidePodNetwork &&
    pod.namespace === policy.metadata?.namespace &&
    labelSelectorMatches(policy.spec?.podSelector ?? {}, pod.labels)
  );
}

class Builder implements PolicyRules {
  readonly rules: string[] = [];
  readonly sets = new Map<string, SetContent>();
  readonly #policy: NetworkPolicy;
  readonly #direction: Direction;
  readonly #view: PolicyView;
  readonly #family: IpFamily;
  readonly #syntax: NftSyntax;

  constructor(policy: NetworkPolicy, direction: Direction, view: PolicyView, family: IpFamily) {
    this.#policy = policy;
    this.#direction = direction;
    this.#view = view;
    this.#family = family;
    this.#syntax = NFT_SYNTAX[family];
  }

  add(rule: Rule): void {
    const numbers = portMatches(rule.ports);
    const destinations = this.#destinations(rule);
    for (const peer of this.#peerMatches(rule.peers)) {
      for (const port of numbers) {
        this.rules.push(joinMatches(peer, port, 'accept'));
      }
      // In an egress rule the set of destinations already restricts the peers.
      if (destinations !== '' && this.#direction === 'ingress') {
        this.rules.push(joinMatches(peer, destinations, 'accept'));
      }
    }
    if (destinations !== '' && this.#direction === 'egress') {
      this.rules.push(joinMatches(destinations, 'accept'));
    }
  }

  /** One match on the remote address for each peer. Without peers, one empty match, which matches everything. */
  #peerMatches(peers: readonly NetworkPolicyPeer[]): readonly string[] {
    if (peers.length === 0) {
      return [''];
    }
    const { ip, address } = this.#syntax;
    const field = `${ip} ${this.#direction === 'ingress' ? 'saddr' : 'daddr'}`;
    return peers.map((peer) => {
      if (peer.ipBlock !== undefined) {
        const { cidr, except = [] } = peer.ipBlock;
        const elements = familyOf(cidr) === this.#family ? blockElements(cidr, except) : [];
        const name = `block-${fnv1a64([cidr, ...except].join())}`;
        return `${field} @${this.#set(name, `{ type ${address}; flags interval; }`, elements)}`;
      }
      const ips = this.#view.pods.flatMap((pod) =>
        pod.isOutsidePodNetwork || !this.#isPeer(peer, pod) ? [] : (pod.ips[this.#family] ?? []),
      );
      const home = peer.namespaceSelector === undefined ? (this.#policy.metadata?.namespace ?? '') : '';
      const name = `pods-${fnv1a64(JSON.stringify([home, peer.namespaceSelector, peer.podSelector]))}`;
      return `${field} @${this.#set(name, `{ type ${address}; }`, ips)}`;
    });
  }

  /**
   * A match on address, protocol and port, for ports whose number depends on the pod: named ports, and those of servers
   * outside the pod network. The destinations are the policy's own pods for ingress, and its peers for egress.
   */
  #destinations({ peers, ports }: Rule): string {
    const isIngress = this.#direction === 'ingress';
    const isTarget = (pod: PolicyPod): boolean => {
      if (isIngress) {
        return pod.isLocal && selectsPod(this.#policy, pod);
      }
      return peers.length === 0 || peers.some((peer) => this.#isPeer(peer, pod));
    };
    const named = ports.filter(({ port }) => typeof port === 'string');
    const candidates = this.#view.pods.filter((pod) => (pod.isOutsidePodNetwork ? !isIngress : named.length > 0));
    const destinations = candidates.filter(isTarget).flatMap((pod) =>
      pod.ports
        .filter(
          (port) =>
            (pod.isOutsidePodNetwork && ports.length === 0) ||
            ports.some((policyPort) => isPort(policyPort, port, pod)),
        )
        .flatMap((port) => {
          const ip = pod.ips[this.#family];
          return ip === undefined ? [] : [`${ip} . ${port.protocol} . ${port.targetPort}`];
        }),
    );
    if (named.length === 0 && destinations.length === 0) {
      return '';
    }
    const { uid = '', name = '', namespace = '' } = this.#policy.metadata ?? {};
    const set = `places-${fnv1a64(JSON.stringify([uid, namespace, name, this.#direction, peers, ports]))}`;
    const { ip, address } = this.#syntax;
    const declaration = `{ type ${address} . inet_proto . inet_service; }`;
    return `${ip} daddr . meta l4proto . th dport @${this.#set(set, declaration, destinations)}`;
  }

  #isPeer(peer: NetworkPolicyPeer, pod: PolicyPod): boolean {
    if (peer.ipBlock !== undefined) {
      const ip = pod.ips[this.#family];
      return ip !== undefined && blockContains(ip, peer.ipBlock.cidr, peer.ipBlock.except);
    }
    const { namespaceSelector, podSelector } = peer;
    if (namespaceSelector === undefined) {
      if (pod.namespace !== this.#policy.metadata?.namespace) {
        return false;
      }
    } else if (!matchesNamespace(namespaceSelector, this.#view.namespaceLabels(pod.namespace))) {
      return false;
    }
    return podSelector === undefined || labelSelectorMatches(podSelector, pod.labels);
  }

  #set(name: string, declaration: string, elements: readonly string[]): string {
    this.sets.set(name, { kind: 'set', declaration, elements: new Map(elements.map((element) => [element, ''])) });
    return name;
  }
}

/** A namespace that is not in the cache yet matches no selector. */
function matchesNamespace(selector: NonNullable<NetworkPolicyPeer['namespaceSelector']>, labels: Labels | undefined) {
  return labels !== undefined && labelSelectorMatches(selector, labels);
}

/** Matches for the numeric ports. Without ports, one empty match, which matches everything. */
function portMatches(ports: readonly NetworkPolicyPort[]): readonly string[] {
  if (ports.length === 0) {
    return [''];
  }
  const byProtocol = Map.groupBy(ports, ({ protocol = 'TCP' }) => protocol.toLowerCase());
  return [...byProtocol].flatMap(([protocol, policyPorts]) => {
    if (policyPorts.some(({ port }) => port === undefined)) {
      return [`meta l4proto ${protocol}`];
    }
    const numbers = policyPorts.flatMap(({ port, endPort }) =>
      typeof port === 'number' ? [endPort === undefined || endPort === port ? `${port}` : `${port}-${endPort}`] : [],
    );
    // One match for each range, because the ranges of a set must not overlap and those of a policy may.
    return numbers.map((number) => `${protocol} dport ${number}`);
  });
}

function isPort(policyPort: NetworkPolicyPort, port: PodPort, pod: PolicyPod): boolean {
  if ((policyPort.protocol ?? 'TCP').toLowerCase() !== port.protocol) {
    return false;
  }
  if (typeof policyPort.port === 'string') {
    return policyPort.port === port.name;
  }
  // Numeric ports of ordinary pods are matched by `portMatches`.
  if (!pod.isOutsidePodNetwork) {
    return false;
  }
  return (
    policyPort.port === undefined ||
    (policyPort.port <= port.port && port.port <= (policyPort.endPort ?? policyPort.port))
  );
}

function joinMatches(...parts: readonly string[]): string {
  return parts.filter((part) => part !== '').join(' ');
}
