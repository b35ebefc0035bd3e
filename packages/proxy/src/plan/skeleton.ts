import type { IpFamily } from '@wherry/formats';
import { cidrsOf } from './addresses.ts';
import { NFT_WORDS } from './nft-syntax.ts';
import type { Protocol } from './service-rules.ts';

/** Our own table of that family; no rule of anybody else is ever read, changed or removed. */
export function tableName(family: IpFamily): string {
  return `${NFT_WORDS[family].ip} wherry-proxy`;
}

/** The packet mark that asks for masquerading, the bit upstream uses too. */
export const MASQUERADE_MARK = '0x4000';

/** The endpoint maps' second range of slots: all endpoints of a service whose first range holds only local ones. */
export const SHORTCUT_SLOT_FIRST = 65_536;

/** Doors are told apart by address and port, or by the port alone. */
export type DoorKind = 'service' | 'node-port';

const NODE_PORT_KEY = 'meta l4proto . th dport';

/** CIDRs of both families, in any order. */
export interface Ranges {
  /** Addresses of pods. Traffic to a service from elsewhere is masqueraded; none of a family: only what must be. */
  readonly clusterCidrs: readonly string[];
  /** Node addresses NodePorts answer on; none of a family: all but loopback. */
  readonly nodePortCidrs: readonly string[];
  /** Where Services have their addresses. What nobody has there is dropped, or it would leave by the default route. */
  readonly serviceCidrs: readonly string[];
}

/** What the table of one family rests on. */
export interface TableOptions extends Ranges {
  readonly family: IpFamily;
  /** @default 'numgen' */
  readonly slotSource?: SlotSource;
}

/**
 * How the random slot becomes part of a map's key. nft 1.0.2 refuses `numgen` in a concatenation; there the number passes
 * through the priority of a connection's first packet, which neither routing nor filtering reads, unlike its marks.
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
 * The part of the table that does not depend on services. Services only add elements to its maps and, by number of
 * endpoints, small shared chains: the cost of a change does not grow with the number of services (nft reads all
 * chains of a table again after each change, but not the elements of plain sets).
 */
export function skeleton(options: TableOptions): readonly string[] {
  const t = tableName(options.family);
  const { address } = NFT_WORDS[options.family];
  const place = `${address} . inet_proto . inet_service`;
  const sets = [
    ...options.nodePortCidrs.slice(0, 1).map(() => `set node-port-ips { type ${address}; flags interval; }`),
    ...options.serviceCidrs.slice(0, 1).map(() => `set service-cidrs { type ${address}; flags interval; auto-merge; }`),
    `set cluster-ips { type ${address}; }`,
    `set hairpins { type ${address} . ${address}; }`,
    `map services { type ${place} : verdict; }`,
    `map service-shortcuts { type ${place} : verdict; }`,
    'map node-ports { type inet_proto . inet_service : verdict; }',
    'map node-port-shortcuts { type inet_proto . inet_service : verdict; }',
    `map firewalls { type ${place} : verdict; }`,
    `map refused-services { type ${place} : verdict; }`,
    'map refused-node-ports { type inet_proto . inet_service : verdict; }',
    // A map for each protocol: nft (1.0.6) cannot add a rule later that uses a map of ports of any protocol.
    ...(['tcp', 'udp', 'sctp'] as const).flatMap((protocol) =>
      (['service', 'node-port'] as const).map((door) => {
        return `map ${endpointMap(door, protocol)} { ${endpointMapType(options, door, protocol)}; }`;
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
  const { ip } = NFT_WORDS[family];
  const chosen = nodePortCidrs.length === 0 ? '' : ` ${ip} daddr @node-port-ips`;
  return `${ip} daddr != ${family === 'IPv4' ? '127.0.0.0/8' : '::1'}${chosen} fib daddr type local`;
}

function serviceKey(family: IpFamily): string {
  return `${NFT_WORDS[family].ip} daddr . ${NODE_PORT_KEY}`;
}

/**
 * An ICMPv6 answer that comes while the client's kernel still holds the socket of its first packet ends the attempt only
 * at the second one, a second later.
 */
const TCP_REFUSAL = 'meta l4proto tcp reject with tcp reset';

function translationChains(t: string, options: TableOptions): readonly string[] {
  const { ip } = NFT_WORDS[options.family];
  const fromElsewhere = options.clusterCidrs.map(
    (cidr) => `${ip} daddr @cluster-ips ${ip} saddr != ${cidr} jump mark-for-masquerade`,
  );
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
      // A pod that reaches itself through its own service would see its own address as the client's.
      `ct status dnat ${ip} saddr . ${ip} daddr @hairpins masquerade fully-random`,
    ]),
  ];
}

function filterChains(t: string, options: TableOptions): readonly string[] {
  const { ip } = NFT_WORDS[options.family];
  const refused = `ct state new ${serviceKey(options.family)} vmap @refused-services`;
  // A known cluster IP on a port that no service has.
  const unknownPort = `ct state new ${ip} daddr @cluster-ips goto reject-traffic`;
  const nobody = options.serviceCidrs.length === 0 ? [] : [`ct state new ${ip} daddr @service-cidrs drop`];
  // Before translation, while the packet still shows at which address it knocks.
  const firewall = `ct state new ${serviceKey(options.family)} vmap @firewalls`;
  return [
    ...hook(t, 'firewall-prerouting', 'type filter hook prerouting priority -110', [firewall]),
    ...hook(t, 'firewall-output', 'type filter hook output priority -110', [firewall]),
    // What the connection table cannot place would reach the client untranslated, who would reset its connection.
    ...hook(t, 'filter-forward', 'type filter hook forward priority -110', [
      'ct state invalid drop',
      refused,
      unknownPort,
      ...nobody,
    ]),
    ...hook(t, 'filter-input', 'type filter hook input priority -110', [
      `ct state new ${nodePortMatch(options)} ${NODE_PORT_KEY} vmap @refused-node-ports`,
      refused,
    ]),
    ...hook(t, 'filter-output', 'type filter hook output priority -110', [refused]),
    ...hook(t, 'filter-output-translated', 'type filter hook output priority -90', [unknownPort, ...nobody]),
  ];
}

function hook(t: string, name: string, declaration: string, rules: readonly string[]): readonly string[] {
  return [`add chain ${t} ${name} { ${declaration}; }`, ...rules.map((rule) => `add rule ${t} ${name} ${rule}`)];
}

function chain(t: string, name: string, rules: readonly string[]): readonly string[] {
  return [`add chain ${t} ${name}`, ...rules.map((rule) => `add rule ${t} ${name} ${rule}`)];
}

/** The map from door and slot to endpoint. */
export function endpointMap(door: DoorKind, protocol: Protocol): string {
  return `${door}-endpoints-${protocol}`;
}

function endpointMapType({ family, slotSource }: TableOptions, door: DoorKind, protocol: Protocol): string {
  if (slotSource === 'priority') {
    const endpoint = `${NFT_WORDS[family].address} . inet_service`;
    return `type ${door === 'service' ? endpoint : 'inet_service'} . classid : ${endpoint}`;
  }
  return `typeof ${slotKey(family, door, protocol)} . numgen random mod 2 : ${slotKey(family, 'service', protocol)}`;
}

/** Rules that translate to the endpoint in a random one of `count` slots from `first` on. */
export function slotLookup(
  { family, slotSource }: TableOptions,
  door: DoorKind,
  protocol: Protocol,
  count: number,
  first: number,
): readonly string[] {
  const dnat = `meta l4proto ${protocol} dnat ${NFT_WORDS[family].ip}`;
  const random = `numgen random mod ${count}${first === 0 ? '' : ` offset ${first}`}`;
  const lookUp = (slot: string) => `${slotKey(family, door, protocol)} . ${slot} map @${endpointMap(door, protocol)}`;
  return slotSource === 'priority'
    ? [`meta priority set ${random}`, `${dnat} addr . port to ${lookUp('meta priority')}`]
    : [`${dnat} to ${lookUp(random)}`];
}

function slotKey(family: IpFamily, door: DoorKind, protocol: Protocol): string {
  return door === 'service' ? `${NFT_WORDS[family].ip} daddr . ${protocol} dport` : `${protocol} dport`;
}

/** Rules before a Local-policy door: clients on this node may use every endpoint of the cluster. */
export function shortcutRules(door: DoorKind, { family, clusterCidrs }: TableOptions): readonly string[] {
  const key = door === 'service' ? serviceKey(family) : NODE_PORT_KEY;
  return [
    ...clusterCidrs.map((cidr) => `${NFT_WORDS[family].ip} saddr ${cidr} ${key} vmap @${door}-shortcuts`),
    'fib saddr type local jump mark-for-masquerade',
    `fib saddr type local ${key} vmap @${door}-shortcuts`,
  ];
}
