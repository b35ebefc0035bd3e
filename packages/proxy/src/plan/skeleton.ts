// Upstream: pkg/proxy/nftables/proxier.go, setupNFTables.
import type { IpFamily } from '@wherry/formats';
import { cidrsOf } from './addresses.ts';
import { NFT_SYNTAX } from './nft-syntax.ts';
import type { Protocol } from './service-rules.ts';

/** The proxy's own table. It never reads or changes other tables. */
export function tableName(family: IpFamily): string {
  return `${NFT_SYNTAX[family].ip} wherry-proxy`;
}

/** The packet mark that requests masquerading; kube-proxy's default. */
export const MASQUERADE_MARK = '0x4000';

/** A priority in the input hook that sees only the packets which IPVS, at 99, did not take. */
export const AFTER_IPVS = 110;

/**
 * First slot of the short-circuit range in the endpoint maps. It holds all endpoints of a Service whose first range
 * holds only local ones.
 */
export const SHORTCUT_SLOT_FIRST = 65_536;

/** A frontend is where clients reach a Service: an address and port, or a NodePort on any local address. */
export type FrontendKind = 'service' | 'node-port';

const NODE_PORT_KEY = 'meta l4proto . th dport';

/** CIDRs of both families, in any order. */
export interface Ranges {
  /** Pod CIDRs. Service traffic from other sources is masqueraded; without a CIDR for a family, it is not. */
  readonly clusterCidrs: readonly string[];
  /** Node addresses that serve NodePorts. Without a CIDR for a family, all except loopback do. */
  readonly nodePortCidrs: readonly string[];
  /** Packets to unallocated addresses in these CIDRs are dropped; otherwise they would leave by the default route. */
  readonly serviceCidrs: readonly string[];
}

/** The settings of one family's table. */
export interface TableOptions extends Ranges {
  readonly family: IpFamily;
  /** @default 'numgen' */
  readonly slotSource?: SlotSource;
  /**
   * Set in IPVS mode, where the table marks, refuses and masquerades, and translates only short-circuited traffic.
   * Service addresses other than `nodeAddresses` are local then.
   */
  readonly ipvs?: { readonly nodeAddresses: ReadonlySet<string> } | undefined;
}

/**
 * How the random slot number gets into a map key. nft 1.0.2 rejects `numgen` in a concatenation, so there the number is
 * stored in the priority of the connection's first packet. Unlike the mark, routing and filtering do not read it.
 */
export type SlotSource = 'numgen' | 'priority';

export function tableOptions(family: IpFamily, ranges: Ranges): TableOptions {
  return {
    family,
    clusterCidrs: cidrsOf(family, ranges.clusterCidrs).slice(0, 1),
    nodePortCidrs: cidrsOf(family, ranges.nodePortCidrs),
    serviceCidrs: cidrsOf(family, ranges.serviceCidrs),
  };
}

/**
 * The part of the table that does not depend on Services. A Service only adds map elements and uses a shared chain for
 * its number of endpoints. So the cost of a change does not grow with the number of Services: after each change nft
 * rereads all chains of a table, but not the elements of plain sets.
 */
export function skeleton(options: TableOptions): readonly string[] {
  const t = tableName(options.family);
  const { address } = NFT_SYNTAX[options.family];
  const destination = `${address} . inet_proto . inet_service`;
  const sets = [
    ...options.nodePortCidrs.slice(0, 1).map(() => `set node-port-ips { type ${address}; flags interval; }`),
    ...options.serviceCidrs.slice(0, 1).map(() => `set service-cidrs { type ${address}; flags interval; auto-merge; }`),
    `set cluster-ips { type ${address}; }`,
    ...(options.ipvs === undefined ? [] : [`set ipvs-ips { type ${address}; }`]),
    `set hairpins { type ${address} . ${address}; }`,
    `map services { type ${destination} : verdict; }`,
    `map service-shortcuts { type ${destination} : verdict; }`,
    'map node-ports { type inet_proto . inet_service : verdict; }',
    'map node-port-shortcuts { type inet_proto . inet_service : verdict; }',
    `map firewalls { type ${destination} : verdict; }`,
    `map refused-services { type ${destination} : verdict; }`,
    'map refused-node-ports { type inet_proto . inet_service : verdict; }',
    // One map for each protocol, because nft 1.0.6 cannot later add a rule that uses a map keyed on `th dport`.
    ...(['tcp', 'udp', 'sctp'] as const).flatMap((protocol) =>
      (['service', 'node-port'] as const).map((frontend) => {
        return `map ${endpointMap(frontend, protocol)} { ${endpointMapType(options, frontend, protocol)}; }`;
      }),
    ),
  ].map((declaration) => {
    const [kind, name, ...body] = declaration.split(' ');
    return `add ${kind} ${t} ${name} ${body.join(' ')}`;
  });
  const cidrs = [
    ...options.nodePortCidrs.map((cidr) => `add element ${t} node-port-ips { ${cidr} }`),
    ...options.serviceCidrs.map((cidr) => `add element ${t} service-cidrs { ${cidr} }`),
  ];
  return [...sets, ...cidrs, ...translationChains(t, options), ...filterChains(t, options)];
}

function nodePortMatch({ family, nodePortCidrs }: TableOptions): string {
  const { ip } = NFT_SYNTAX[family];
  const chosen = nodePortCidrs.length === 0 ? '' : ` ${ip} daddr @node-port-ips`;
  return `${ip} daddr != ${family === 'IPv4' ? '127.0.0.0/8' : '::1'}${chosen} fib daddr type local`;
}

function serviceKey(family: IpFamily): string {
  return `${NFT_SYNTAX[family].ip} daddr . ${NODE_PORT_KEY}`;
}

/**
 * An ICMPv6 error that arrives while the client's kernel still holds the socket lock aborts the connection only at the
 * retransmission, a second later. A reset aborts it at once.
 */
const TCP_REFUSAL = 'meta l4proto tcp reject with tcp reset';

function translationChains(t: string, options: TableOptions): readonly string[] {
  const { ip } = NFT_SYNTAX[options.family];
  const fromElsewhere = options.clusterCidrs.map(
    (cidr) => `${ip} daddr @cluster-ips ${ip} saddr != ${cidr} jump mark-for-masquerade`,
  );
  // IPVS does not set the status of a conntrack entry.
  const isTranslated = options.ipvs === undefined ? 'ct status dnat' : 'oifname != "lo"';
  return [
    ...chain(t, 'mark-for-masquerade', [`meta mark set meta mark or ${MASQUERADE_MARK}`]),
    ...chain(t, 'reject-traffic', [...(options.family === 'IPv6' ? [TCP_REFUSAL] : []), 'reject']),
    ...chain(t, 'translate', [
      ...fromElsewhere,
      `${serviceKey(options.family)} vmap @services`,
      `${nodePortMatch(options)} ${NODE_PORT_KEY} vmap @node-ports`,
    ]),
    ...hook(t, 'nat-prerouting', 'type nat hook prerouting priority -100', ['jump translate']),
    ...hook(t, 'nat-output', 'type nat hook output priority -100', ['jump translate']),
    ...hook(t, 'nat-postrouting', 'type nat hook postrouting priority 100', [
      `meta mark and ${MASQUERADE_MARK} != 0 meta mark set meta mark xor ${MASQUERADE_MARK} masquerade fully-random`,
      // Hairpin: without masquerading, a pod that reaches itself through its Service would see its own address as the
      // source.
      `${isTranslated} ${ip} saddr . ${ip} daddr @hairpins masquerade fully-random`,
      // The node's own packets to a local Service address have it as their source too.
      ...(options.ipvs === undefined ? [] : [`${ip} saddr @ipvs-ips masquerade fully-random`]),
    ]),
  ];
}

function filterChains(t: string, options: TableOptions): readonly string[] {
  const { ip } = NFT_SYNTAX[options.family];
  const refused = `ct state new ${serviceKey(options.family)} vmap @refused-services`;
  // A cluster IP that exists, on a port that its Service does not have.
  const unknownPort = `ct state new ${ip} daddr @cluster-ips goto reject-traffic`;
  const unallocated = options.serviceCidrs.length === 0 ? [] : [`ct state new ${ip} daddr @service-cidrs drop`];
  // Runs before DNAT, while the packet still has its original destination.
  const firewall = `ct state new ${serviceKey(options.family)} vmap @firewalls`;
  return [
    ...hook(t, 'firewall-prerouting', 'type filter hook prerouting priority -110', [firewall]),
    ...hook(t, 'firewall-output', 'type filter hook output priority -110', [firewall]),
    // An invalid packet would reach the client untranslated, and the client would reset the connection.
    ...hook(t, 'filter-forward', 'type filter hook forward priority -110', [
      'ct state invalid drop',
      refused,
      unknownPort,
      ...unallocated,
    ]),
    ...hook(t, 'filter-input', 'type filter hook input priority -110', [
      `ct state new ${nodePortMatch(options)} ${NODE_PORT_KEY} vmap @refused-node-ports`,
      refused,
    ]),
    ...hook(t, 'filter-output', 'type filter hook output priority -110', [refused]),
    ...hook(t, 'filter-output-translated', 'type filter hook output priority -90', [unknownPort, ...unallocated]),
    // What IPVS did not take would otherwise reach the node's own ports.
    ...(options.ipvs === undefined
      ? []
      : hook(t, 'filter-input-untranslated', `type filter hook input priority ${AFTER_IPVS}`, [
          `ct state new ${ip} daddr @ipvs-ips goto reject-traffic`,
        ])),
  ];
}

function hook(t: string, name: string, declaration: string, rules: readonly string[]): readonly string[] {
  return [`add chain ${t} ${name} { ${declaration}; }`, ...rules.map((rule) => `add rule ${t} ${name} ${rule}`)];
}

function chain(t: string, name: string, rules: readonly string[]): readonly string[] {
  return [`add chain ${t} ${name}`, ...rules.map((rule) => `add rule ${t} ${name} ${rule}`)];
}

/** The map from frontend and slot to endpoint. */
export function endpointMap(frontend: FrontendKind, protocol: Protocol): string {
  return `${frontend}-endpoints-${protocol}`;
}

function endpointMapType({ family, slotSource }: TableOptions, frontend: FrontendKind, protocol: Protocol): string {
  if (slotSource === 'priority') {
    const endpoint = `${NFT_SYNTAX[family].address} . inet_service`;
    return `type ${frontend === 'service' ? endpoint : 'inet_service'} . classid : ${endpoint}`;
  }
  return `typeof ${slotKey(family, frontend, protocol)} . numgen random mod 2 : ${slotKey(family, 'service', protocol)}`;
}

/** Rules that DNAT to the endpoint in a random one of the `count` slots that start at `first`. */
export function slotLookup(
  { family, slotSource }: TableOptions,
  frontend: FrontendKind,
  protocol: Protocol,
  count: number,
  first: number,
): readonly string[] {
  const dnat = `meta l4proto ${protocol} dnat ${NFT_SYNTAX[family].ip}`;
  const random = `numgen random mod ${count}${first === 0 ? '' : ` offset ${first}`}`;
  const lookUp = (slot: string) =>
    `${slotKey(family, frontend, protocol)} . ${slot} map @${endpointMap(frontend, protocol)}`;
  return slotSource === 'priority'
    ? [`meta priority set ${random}`, `${dnat} addr . port to ${lookUp('meta priority')}`]
    : [`${dnat} to ${lookUp(random)}`];
}

function slotKey(family: IpFamily, frontend: FrontendKind, protocol: Protocol): string {
  return frontend === 'service' ? `${NFT_SYNTAX[family].ip} daddr . ${protocol} dport` : `${protocol} dport`;
}

/** Under externalTrafficPolicy Local, lets pods and processes of this node use all endpoints of the cluster. */
export function shortcutRules(frontend: FrontendKind, { family, clusterCidrs }: TableOptions): readonly string[] {
  const key = frontend === 'service' ? serviceKey(family) : NODE_PORT_KEY;
  return [
    ...clusterCidrs.map((cidr) => `${NFT_SYNTAX[family].ip} saddr ${cidr} ${key} vmap @${frontend}-shortcuts`),
    'fib saddr type local jump mark-for-masquerade',
    `fib saddr type local ${key} vmap @${frontend}-shortcuts`,
  ];
}
