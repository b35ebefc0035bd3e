import type { NetworkPolicy } from '@wherry/api';
import { fnv1a64, IP_FAMILIES, type IpFamily } from '@wherry/formats';
import { cidrsOf } from '../../plan/addresses.ts';
import { NFT_WORDS } from '../../plan/nft-syntax.ts';
import { type Direction, governs, policyRules, selectsPod } from './policy-rules.ts';
import type { PolicyPod, PolicyView } from './policy-view.ts';
import type { ChainContent, SetContent, TableContent } from './table-content.ts';

/** A kubelet waits for the first one before it starts pods, also on nodes without IPv4. */
export const POLICY_TABLES = { IPv4: 'ip wherry-policy', IPv6: 'ip6 wherry-policy' } as const;

/** No policies. The table is there all the same: a kubelet that starts sees by it that this is known. */
const NOTHING: TableContent = { sets: new Map(), chains: new Map([['no-policies', { rules: [] }]]) };

/** Lets a kubelet start pods on a node whose policies are not enforced. */
export const NO_POLICIES: ReadonlyMap<string, TableContent> = new Map([[POLICY_TABLES.IPv4, NOTHING]]);

/** Uses what policies need of nft and of the kernel; for `nft --check`. */
export const SAMPLE_TABLE: TableContent = {
  sets: new Map([
    ['ingress', { kind: 'map', declaration: '{ type ipv4_addr : verdict; }', elements: new Map() }],
    ['places', { kind: 'set', declaration: '{ type ipv4_addr . inet_proto . inet_service; }', elements: new Map() }],
  ]),
  chains: new Map([
    [
      'forward-ingress',
      {
        hook: 'type filter hook forward priority -10',
        rules: [
          'ct direction reply accept',
          'ip daddr vmap @ingress',
          'ip daddr . meta l4proto . th dport @places drop',
        ],
      },
    ],
  ]),
};

/** The packet's end that is the pod a policy of this direction is about. */
const OWN_END = { ingress: 'daddr', egress: 'saddr' } as const;

/** What this node's kernel must know so that its pods' policies hold: tables by name, one for each family of its pods. */
export function planPolicies(view: PolicyView): ReadonlyMap<string, TableContent> {
  const local = view.pods.filter((pod) => pod.isLocal);
  const used = IP_FAMILIES.filter(
    (family) =>
      view.policies.length > 0 &&
      view.families.has(family) &&
      (cidrsOf(family, view.podCidrs).length > 0 || local.some((pod) => pod.ips[family] !== undefined)),
  );
  return new Map([
    ...NO_POLICIES,
    ...used.map((family) => [POLICY_TABLES[family], planFamily(view, family, local)] as const),
  ]);
}

/**
 * The table of one family. A pod that a policy selects has an entry in the map
 * of that direction, which leads to a chain shared by all pods with the same policies: jump to each policy's rules, then
 * drop. Pods without policies cost one look-up.
 */
function planFamily(view: PolicyView, family: IpFamily, local: readonly PolicyPod[]): TableContent {
  const { address } = NFT_WORDS[family];
  const sets = new Map<string, SetContent>();
  const chains = new Map<string, ChainContent>();
  const isolated = new Set<PolicyPod>();
  for (const direction of ['ingress', 'egress'] as const) {
    const policies = view.policies.filter((policy) => governs(policy, direction));
    const entries = new Map<string, string>();
    for (const pod of local) {
      const own = policies.filter((policy) => selectsPod(policy, pod));
      if (own.length === 0) continue;
      isolated.add(pod);
      const ip = pod.ips[family];
      if (ip === undefined) continue;
      for (const policy of own) addPolicy(policy, direction, view, family, sets, chains);
      const names = own.map((policy) => chainOf(policy, direction)).sort();
      const chain = `pods-${fnv1a64(names.join())}`;
      chains.set(chain, { rules: [...names.map((name) => `jump ${name}`), 'drop'] });
      entries.set(ip, `goto ${chain}`);
    }
    sets.set(direction, { kind: 'map', declaration: `{ type ${address} : verdict; }`, elements: entries });
  }
  const known = local.flatMap(({ ips }) => ips[family] ?? []);
  sets.set('own-pods', { kind: 'set', declaration: `{ type ${address}; }`, elements: asElements(known) });
  const selves = [...isolated].flatMap(({ ips }) => ips[family] ?? []).map((ip) => `${ip} . ${ip}`);
  sets.set('selves', { kind: 'set', declaration: `{ type ${address} . ${address}; }`, elements: asElements(selves) });
  const closedCidrs = opensUnknown(local, isolated) ? [] : cidrsOf(family, view.podCidrs);
  return { sets, chains: new Map([...chains, ...doors(family, closedCidrs)]) };
}

/**
 * Whether a pod whose address the API does not show yet may talk. Only while such pods are known and no policy selects
 * any of them: an address of which nothing at all is known may be that of a pod to be isolated, as when this process was
 * away or is late.
 */
function opensUnknown(local: readonly PolicyPod[], isolated: ReadonlySet<PolicyPod>): boolean {
  const awaited = local.filter(({ ips }) => Object.keys(ips).length === 0);
  return awaited.length > 0 && !awaited.some((pod) => isolated.has(pod));
}

function addPolicy(
  policy: NetworkPolicy,
  direction: Direction,
  view: PolicyView,
  family: IpFamily,
  sets: Map<string, SetContent>,
  chains: Map<string, ChainContent>,
): void {
  const name = chainOf(policy, direction);
  if (chains.has(name)) return;
  const { rules, sets: needed } = policyRules(policy, direction, view, family);
  chains.set(name, { rules });
  for (const [set, content] of needed) sets.set(set, content);
}

function chainOf({ metadata }: NetworkPolicy, direction: Direction): string {
  return `${direction}-${fnv1a64(`${metadata?.namespace ?? ''}/${metadata?.name ?? ''}`)}`;
}

function asElements(keys: readonly string[]): ReadonlyMap<string, string> {
  return new Map(keys.map((key) => [key, '']));
}

/**
 * Where packets come in. Each direction has hooks of its own: an accept ends only the chain it was met in, so a packet
 * between two pods of this node has to please both. What the node itself sends passes no hook of ours, so probes work
 * whatever policies say. Only answers pass unseen: a policy that comes later also ends connections it forbids.
 * @param closedCidrs where nothing new passes to or from addresses that are not known; what the node says to itself does
 */
function doors(family: IpFamily, closedCidrs: readonly string[]): readonly (readonly [string, ChainContent])[] {
  const { ip } = NFT_WORDS[family];
  const rules = (direction: Direction): readonly string[] => {
    const own = `${ip} ${OWN_END[direction]}`;
    return [
      'ct direction reply accept',
      'ct state related accept',
      `${ip} saddr . ${ip} daddr @selves accept`,
      `${own} vmap @${direction}`,
      ...closedCidrs.map((cidr) => `iifname != "lo" ct state new ${own} ${cidr} ${own} != @own-pods drop`),
    ];
  };
  return [
    ['forward-egress', { hook: 'type filter hook forward priority -20', rules: rules('egress') }],
    ['forward-ingress', { hook: 'type filter hook forward priority -10', rules: rules('ingress') }],
    [
      'input-egress',
      {
        hook: 'type filter hook input priority -20',
        rules: [...(family === 'IPv6' ? ON_THE_LINK : []), ...rules('egress')],
      },
    ],
  ];
}

/**
 * A pod and its node must find each other's link addresses, which IPv6 does with packets of its own. What else a pod
 * sends from an address of its link would pass by its policies; the kubelet names pods' links so.
 */
const ON_THE_LINK = [
  'icmpv6 type { nd-router-solicit, nd-router-advert, nd-neighbor-solicit, nd-neighbor-advert } accept',
  'iifname "wh*" ct state new ip6 saddr fe80::/10 drop',
];
