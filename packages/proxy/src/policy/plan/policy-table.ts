import { type NetworkPolicy, objectKey } from '@wherry/api';
import { fnv1a64, IP_FAMILIES, type IpFamily } from '@wherry/formats';
import { cidrsOf } from '../../plan/addresses.ts';
import { NFT_SYNTAX } from '../../plan/nft-syntax.ts';
import { AFTER_IPVS } from '../../plan/skeleton.ts';
import { type Direction, governs, policyRules, selectsPod } from './policy-rules.ts';
import type { PolicyPod, PolicyView } from './policy-view.ts';
import type { ChainContent, SetContent, TableContent } from './table-content.ts';

/** The kubelet waits for the IPv4 table before it starts pods, also on a node without IPv4. */
export const POLICY_TABLES = { IPv4: 'ip wherry-policy', IPv6: 'ip6 wherry-policy' } as const;

/** The table without policies. Its existence shows the kubelet that the proxy has synced. */
const EMPTY_TABLE: TableContent = { sets: new Map(), chains: new Map([['no-policies', { rules: [] }]]) };

/** Lets the kubelet start pods on a node where policies are not enforced. */
export const NO_POLICIES: ReadonlyMap<string, TableContent> = new Map([[POLICY_TABLES.IPv4, EMPTY_TABLE]]);

/** Uses every feature that policies need of nft and the kernel; for `nft --check`. */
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

/** The priorities of the base chains. A packet passes its sender's egress policies before its receiver's ingress policies. */
const EGRESS_PRIORITY = -20;
const INGRESS_PRIORITY = -10;

/** The header field that holds the address of the selected pod. */
const POD_ADDRESS_FIELD = { ingress: 'daddr', egress: 'saddr' } as const;

/** The nftables tables that enforce the policies of this node's pods, one for each family that they use. */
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
 * The table of one family. A selected pod has an entry in the verdict map of that direction. It leads to a chain,
 * shared by all pods with the same policies, which jumps to each policy's rules and then drops. A pod without policies
 * costs one lookup.
 */
function planFamily(view: PolicyView, family: IpFamily, local: readonly PolicyPod[]): TableContent {
  const { address } = NFT_SYNTAX[family];
  const sets = new Map<string, SetContent>();
  const chains = new Map<string, ChainContent>();
  const isolated = new Set<PolicyPod>();
  for (const direction of ['ingress', 'egress'] as const) {
    const policies = view.policies.filter((policy) => governs(policy, direction));
    const entries = new Map<string, string>();
    for (const pod of local) {
      const own = policies.filter((policy) => selectsPod(policy, pod));
      if (own.length === 0) {
        continue;
      }
      isolated.add(pod);
      const ip = pod.ips[family];
      if (ip === undefined) {
        continue;
      }
      for (const policy of own) {
        if (chains.has(chainOf(policy, direction))) {
          continue;
        }
        const { rules, sets: needed } = policyRules(policy, direction, view, family);
        chains.set(chainOf(policy, direction), { rules });
        for (const [set, content] of needed) {
          sets.set(set, content);
        }
      }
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
  const closedCidrs = allowsUnknownAddresses(local, isolated) ? [] : cidrsOf(family, view.podCidrs);
  return { sets, chains: new Map([...chains, ...baseChains(family, closedCidrs, view.hasIpvs)]) };
}

/**
 * Whether traffic of unknown pod addresses is allowed. It is only while some local pods have no IP in their status yet
 * and no policy selects any of them. Otherwise an unknown address may belong to an isolated pod that the cache does not
 * show yet.
 */
function allowsUnknownAddresses(local: readonly PolicyPod[], isolated: ReadonlySet<PolicyPod>): boolean {
  const awaited = local.filter(({ ips }) => Object.keys(ips).length === 0);
  return awaited.length > 0 && !awaited.some((pod) => isolated.has(pod));
}

function chainOf(policy: NetworkPolicy, direction: Direction): string {
  return `${direction}-${fnv1a64(objectKey(policy))}`;
}

function asElements(keys: readonly string[]): ReadonlyMap<string, string> {
  return new Map(keys.map((key) => [key, '']));
}

/**
 * The base chains. Each direction has its own, because `accept` ends only the current base chain, and a packet between
 * two local pods must pass both. Packets that the node itself sends pass none of them, so probes always work. Only
 * replies skip the rules, so a new policy also cuts established connections that it forbids.
 * @param closedCidrs CIDRs in which new connections of unknown addresses are dropped, except on the loopback interface
 */
function baseChains(
  family: IpFamily,
  closedCidrs: readonly string[],
  hasIpvs = false,
): readonly (readonly [string, ChainContent])[] {
  const { ip } = NFT_SYNTAX[family];
  const rules = (direction: Direction): readonly string[] => {
    const own = `${ip} ${POD_ADDRESS_FIELD[direction]}`;
    return [
      'ct direction reply accept',
      'ct state related accept',
      `${ip} saddr . ${ip} daddr @selves accept`,
      `${own} vmap @${direction}`,
      ...closedCidrs.map((cidr) => `iifname != "lo" ct state new ${own} ${cidr} ${own} != @own-pods drop`),
    ];
  };
  // IPVS takes a packet in the input hook, still addressed to the Service, and sends it on through the output hook.
  const sentByIpvs = (direction: Direction, priority: number): readonly [string, ChainContent] => [
    `output-${direction}`,
    {
      hook: `type filter hook output priority ${priority}`,
      rules: ['fib saddr type local accept', ...rules(direction)],
    },
  ];
  return [
    ...(hasIpvs ? [sentByIpvs('egress', EGRESS_PRIORITY), sentByIpvs('ingress', INGRESS_PRIORITY)] : []),
    ['forward-egress', { hook: `type filter hook forward priority ${EGRESS_PRIORITY}`, rules: rules('egress') }],
    ['forward-ingress', { hook: `type filter hook forward priority ${INGRESS_PRIORITY}`, rules: rules('ingress') }],
    [
      'input-egress',
      {
        hook: `type filter hook input priority ${hasIpvs ? AFTER_IPVS : EGRESS_PRIORITY}`,
        rules: [...(family === 'IPv6' ? LINK_LOCAL_RULES : []), ...rules('egress')],
      },
    ],
  ];
}

/**
 * Allows neighbor discovery between a pod and its node. Drops all else that a pod sends from a link-local address,
 * which would bypass its policies. The kubelet names the pods' interfaces `wh*`.
 */
const LINK_LOCAL_RULES = [
  'icmpv6 type { nd-router-solicit, nd-router-advert, nd-neighbor-solicit, nd-neighbor-advert } accept',
  'iifname "wh*" ct state new ip6 saddr fe80::/10 drop',
];
