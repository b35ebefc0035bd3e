import {
  type Labels,
  labelSelectorMatches,
  type NetworkPolicy,
  type NetworkPolicyPeer,
  type NetworkPolicyPort,
} from '@wherry/api';
import { familyOf, fnv1a64, type IpFamily } from '@wherry/formats';
import { blockContains, blockElements } from '../../plan/address-ranges.ts';
import { NFT_WORDS, type NftWords } from '../../plan/nft-syntax.ts';
import type { PodPort, PolicyPod, PolicyView } from './policy-view.ts';
import type { SetContent } from './table-content.ts';

export type Direction = 'ingress' | 'egress';

/** Rules that accept what one policy allows, and the sets they look things up in. */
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
  for (const rule of rules) builder.add(rule);
  return builder;
}

/** Whether the policy has a say over that direction; without policyTypes by what it contains, as the API defaults it. */
export function governs(policy: NetworkPolicy, direction: Direction): boolean {
  const { policyTypes, egress = [] } = policy.spec ?? {};
  if (policyTypes !== undefined) return policyTypes.includes(direction === 'ingress' ? 'Ingress' : 'Egress');
  return direction === 'ingress' || egress.length > 0;
}

export function selectsPod(policy: NetworkPolicy, pod: PolicyPod): boolean {
  return (
    !pod.isServer &&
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
  readonly #words: NftWords;

  constructor(policy: NetworkPolicy, direction: Direction, view: PolicyView, family: IpFamily) {
    this.#policy = policy;
    this.#direction = direction;
    this.#view = view;
    this.#family = family;
    this.#words = NFT_WORDS[family];
  }

  add(rule: Rule): void {
    const numbers = portMatches(rule.ports);
    const places = this.#places(rule);
    for (const peer of this.#peerMatches(rule.peers)) {
      for (const port of numbers) this.rules.push(words(peer, port, 'accept'));
      // At an egress rule's places its peers are already.
      if (places !== '' && this.#direction === 'ingress') this.rules.push(words(peer, places, 'accept'));
    }
    if (places !== '' && this.#direction === 'egress') this.rules.push(words(places, 'accept'));
  }

  /** How the other end is told, one entry for each peer; one that matches all when no peers are named. */
  #peerMatches(peers: readonly NetworkPolicyPeer[]): readonly string[] {
    if (peers.length === 0) return [''];
    const { ip, address } = this.#words;
    const field = `${ip} ${this.#direction === 'ingress' ? 'saddr' : 'daddr'}`;
    return peers.map((peer) => {
      if (peer.ipBlock !== undefined) {
        const { cidr, except = [] } = peer.ipBlock;
        const elements = familyOf(cidr) === this.#family ? blockElements(cidr, except) : [];
        const name = `block-${fnv1a64([cidr, ...except].join())}`;
        return `${field} @${this.#set(name, `{ type ${address}; flags interval; }`, elements)}`;
      }
      const ips = this.#view.pods.flatMap((pod) =>
        pod.isServer || !this.#isPeer(peer, pod) ? [] : (pod.ips[this.#family] ?? []),
      );
      const home = peer.namespaceSelector === undefined ? (this.#policy.metadata?.namespace ?? '') : '';
      const name = `pods-${fnv1a64(JSON.stringify([home, peer.namespaceSelector, peer.podSelector]))}`;
      return `${field} @${this.#set(name, `{ type ${address}; }`, ips)}`;
    });
  }

  /**
   * Where ports lead whose number depends on the pod: named ones, and those of servers outside the pod network. For
   * ingress these are places on the policy's own pods, for egress on its peers.
   */
  #places({ peers, ports }: Rule): string {
    const isIngress = this.#direction === 'ingress';
    const isTarget = (pod: PolicyPod): boolean => {
      if (isIngress) return pod.isLocal && selectsPod(this.#policy, pod);
      return peers.length === 0 || peers.some((peer) => this.#isPeer(peer, pod));
    };
    const named = ports.filter(({ port }) => typeof port === 'string');
    const candidates = this.#view.pods.filter((pod) => (pod.isServer ? !isIngress : named.length > 0));
    const places = candidates.filter(isTarget).flatMap((pod) =>
      pod.ports
        .filter((port) => (pod.isServer && ports.length === 0) || ports.some((wish) => isPort(wish, port, pod)))
        .flatMap((port) => {
          const ip = pod.ips[this.#family];
          return ip === undefined ? [] : [`${ip} . ${port.protocol} . ${port.reachedAt}`];
        }),
    );
    if (named.length === 0 && places.length === 0) return '';
    const { uid = '', name = '', namespace = '' } = this.#policy.metadata ?? {};
    const set = `places-${fnv1a64(JSON.stringify([uid, namespace, name, this.#direction, peers, ports]))}`;
    const { ip, address } = this.#words;
    const declaration = `{ type ${address} . inet_proto . inet_service; }`;
    return `${ip} daddr . meta l4proto . th dport @${this.#set(set, declaration, places)}`;
  }

  #isPeer(peer: NetworkPolicyPeer, pod: PolicyPod): boolean {
    if (peer.ipBlock !== undefined) {
      const ip = pod.ips[this.#family];
      return ip !== undefined && blockContains(ip, peer.ipBlock.cidr, peer.ipBlock.except);
    }
    const { namespaceSelector, podSelector } = peer;
    if (namespaceSelector === undefined) {
      if (pod.namespace !== this.#policy.metadata?.namespace) return false;
    } else if (!matchesNamespace(namespaceSelector, this.#view.namespaceLabels(pod.namespace))) return false;
    return podSelector === undefined || labelSelectorMatches(podSelector, pod.labels);
  }

  #set(name: string, declaration: string, elements: readonly string[]): string {
    this.sets.set(name, { kind: 'set', declaration, elements: new Map(elements.map((element) => [element, ''])) });
    return name;
  }
}

/** A namespace that is not known yet is selected by nobody. */
function matchesNamespace(selector: NonNullable<NetworkPolicyPeer['namespaceSelector']>, labels: Labels | undefined) {
  return labels !== undefined && labelSelectorMatches(selector, labels);
}

/** Numbered ports as matches, one for each protocol; a match of everything when no ports are named. */
function portMatches(ports: readonly NetworkPolicyPort[]): readonly string[] {
  if (ports.length === 0) return [''];
  const byProtocol = Map.groupBy(ports, ({ protocol = 'TCP' }) => protocol.toLowerCase());
  return [...byProtocol].flatMap(([protocol, wishes]) => {
    if (wishes.some(({ port }) => port === undefined)) return [`meta l4proto ${protocol}`];
    const numbers = wishes.flatMap(({ port, endPort }) =>
      typeof port === 'number' ? [endPort === undefined || endPort === port ? `${port}` : `${port}-${endPort}`] : [],
    );
    // One match each: ranges of one set must not overlap, and users' may.
    return numbers.map((number) => `${protocol} dport ${number}`);
  });
}

function isPort(wish: NetworkPolicyPort, port: PodPort, pod: PolicyPod): boolean {
  if ((wish.protocol ?? 'TCP').toLowerCase() !== port.protocol) return false;
  if (typeof wish.port === 'string') return wish.port === port.name;
  // Numbers of ordinary pods need no look-up.
  if (!pod.isServer) return false;
  return wish.port === undefined || (wish.port <= port.port && port.port <= (wish.endPort ?? wish.port));
}

function words(...parts: readonly string[]): string {
  return parts.filter((part) => part !== '').join(' ');
}
