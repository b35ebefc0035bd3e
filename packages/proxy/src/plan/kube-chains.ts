// The iptables rules of a proxy that stands in for kube-proxy. They have its chains and comments, since people search
// the output of iptables-save for those, and network add-ons refer to them.
// Upstream: pkg/proxy/iptables/proxier.go, syncProxyRules.

import { type IptablesRules, KUBE_FIREWALL, kubeFirewall } from '@wherry/daemon';
import { base32, sha256 } from '@wherry/formats';
import { endpointsOf } from './difference.ts';
import { endpointKey } from './endpoints.ts';
import { chanceAmong, type IptablesLayout, IS_NEW, isRemembered } from './iptables-rules.ts';
import { externalAddresses, type ServiceRule, type Target } from './service-rules.ts';
import { MASQUERADE_MARK, type TableOptions } from './skeleton.ts';

const SERVICES = 'KUBE-SERVICES';
const EXTERNAL_SERVICES = 'KUBE-EXTERNAL-SERVICES';
const NODE_PORTS = 'KUBE-NODEPORTS';
const POSTROUTING = 'KUBE-POSTROUTING';
const MARK_MASQ = 'KUBE-MARK-MASQ';
const FORWARD = 'KUBE-FORWARD';
const PROXY_FIREWALL = 'KUBE-PROXY-FIREWALL';

const portChainKinds = ['SVC', 'SVL', 'EXT', 'FW', 'SEP'] as const;

/** The kubelet and some add-ons have chains whose names begin with KUBE- too. */
const kubeChainPrefixes: readonly string[] = [
  ...[SERVICES, EXTERNAL_SERVICES, NODE_PORTS, POSTROUTING, MARK_MASQ, FORWARD, PROXY_FIREWALL],
  ...portChainKinds.map((kind) => `KUBE-${kind}-`),
];

/** What one Service port adds to the tables. */
interface PortRules {
  /** The port's own chains in the nat table. */
  readonly chains: Map<string, readonly string[]>;
  /** The port's rules in the shared chains. */
  readonly nat: Record<typeof SERVICES | typeof NODE_PORTS, string[]>;
  readonly filter: Record<typeof SERVICES | typeof EXTERNAL_SERVICES | typeof PROXY_FIREWALL, string[]>;
}

/** @param servesLocalhost whether NodePorts are served on 127.0.0.1 too */
export function kubeLayout(servesLocalhost: boolean): IptablesLayout<PortRules> {
  return {
    prefixes: kubeChainPrefixes,
    sharedChains: [KUBE_FIREWALL],
    servesLocalhost,
    ofPort: portRules,
    tables: (ports, options) => tables(ports, options, servesLocalhost),
  };
}

const comment = (text: string): string => `-m comment --comment "${text}"`;

/** `namespace/service:port`, or `namespace/service` for a port without a name. */
function portName({ key, isUnnamed }: ServiceRule): string {
  return key.slice(0, key.lastIndexOf(isUnnamed ? ':' : '/'));
}

/** The name ends in the first 80 bits of a hash, as 16 digits of base 32. */
function chainName(kind: (typeof portChainKinds)[number], rule: ServiceRule, endpoint = ''): string {
  const hash = sha256(portName(rule) + rule.protocol + endpoint);
  return `KUBE-${kind}-${base32(hash.subarray(0, 10))}`;
}

function portRules(rule: ServiceRule, { family, clusterCidrs }: TableOptions): PortRules {
  const { protocol, port, clusterIp, nodePort, internal, external, sourceRanges } = rule;
  const name = portName(rule);
  const chains: PortRules['chains'] = new Map();
  const nat: PortRules['nat'] = { [SERVICES]: [], [NODE_PORTS]: [] };
  const filter: PortRules['filter'] = { [SERVICES]: [], [EXTERNAL_SERVICES]: [], [PROXY_FIREWALL]: [] };
  const at = (ip: string): string => `-d ${ip} -p ${protocol} --dport ${port}`;
  // An ICMPv6 error often arrives too early to abort the client's first attempt.
  const reject = family === 'IPv6' && protocol === 'tcp' ? 'REJECT --reject-with tcp-reset' : 'REJECT';
  const refusal = ({ kind }: Target, match: string): string =>
    kind === 'drop'
      ? `${comment(`${name} has no local endpoints`)} ${match} -j DROP`
      : `${comment(`${name} has no endpoints`)} ${match} -j ${reject}`;

  if (internal.kind === 'forward') {
    const match = `${comment(`${name} cluster IP`)} ${at(clusterIp)}`;
    const chain = addBalancing(rule.isInternalLocal ? 'SVL' : 'SVC', rule, internal, chains);
    const fromElsewhere = clusterCidrs.map((cidr) => `${match} ! -s ${cidr} -j ${MARK_MASQ}`);
    chains.set(chain, [...fromElsewhere, ...(chains.get(chain) ?? [])]);
    nat[SERVICES].push(`${match} -j ${chain}`);
  } else {
    filter[SERVICES].push(refusal(internal, at(clusterIp)));
  }

  const atNodePort = `-p ${protocol} --dport ${nodePort}`;
  const frontends = externalAddresses(rule).map(at);
  if (nodePort !== 0) {
    frontends.push(`-m addrtype --dst-type LOCAL ${atNodePort}`);
  }
  if (external.kind !== 'forward') {
    filter[EXTERNAL_SERVICES] = frontends.map((match) => refusal(external, match));
  }
  if (frontends.length === 0 || rule.shortcut.kind !== 'forward') {
    return { chains, nat, filter };
  }

  const entry = addExternal(rule, clusterCidrs, chains);
  for (const ip of rule.externalIps) {
    nat[SERVICES].push(`${comment(`${name} external IP`)} ${at(ip)} -j ${entry}`);
  }
  for (const ip of rule.loadBalancerIps) {
    const about = comment(`${name} loadbalancer IP`);
    const firewall = sourceRanges.length === 0 ? undefined : chainName('FW', rule);
    nat[SERVICES].push(`${about} ${at(ip)} -j ${firewall ?? entry}`);
    if (firewall === undefined) {
      continue;
    }
    const allowed = sourceRanges.map((range) => `${about} -s ${range} -j ${entry}`);
    chains.set(firewall, allowed);
    filter[PROXY_FIREWALL].push(`${comment(`${name} traffic not accepted by ${firewall}`)} ${at(ip)} -j DROP`);
  }
  if (nodePort !== 0) {
    nat[NODE_PORTS].push(`${comment(name)} ${atNodePort} -j ${entry}`);
  }
  return { chains, nat, filter };
}

/** Adds the chain for traffic to the port's external frontends, and returns its name. */
function addExternal(rule: ServiceRule, clusterCidrs: readonly string[], chains: PortRules['chains']): string {
  const chain = chainName('EXT', rule);
  const all = addBalancing('SVC', rule, rule.shortcut, chains);
  const about = (what: string): string => comment(`${what} traffic for ${portName(rule)} external destinations`);
  if (!rule.keepsClientAddress) {
    chains.set(chain, [`${about('masquerade')} -j ${MARK_MASQ}`, `-j ${all}`]);
    return chain;
  }
  // Under externalTrafficPolicy Local, pods and processes of this node may still use every endpoint.
  chains.set(chain, [
    ...clusterCidrs.map((cidr) => `${about('pod')} -s ${cidr} -j ${all}`),
    `${about('masquerade LOCAL')} -m addrtype --src-type LOCAL -j ${MARK_MASQ}`,
    `${about('route LOCAL')} -m addrtype --src-type LOCAL -j ${all}`,
    ...(rule.external.kind === 'forward' ? [`-j ${addBalancing('SVL', rule, rule.external, chains)}`] : []),
  ]);
  return chain;
}

/** Adds a chain that jumps to one of the endpoints, and their chains. Returns its name. */
function addBalancing(kind: 'SVC' | 'SVL', rule: ServiceRule, target: Target, chains: PortRules['chains']): string {
  const { protocol, affinitySeconds } = rule;
  const name = portName(rule);
  const chain = chainName(kind, rule);
  if (chains.has(chain)) {
    return chain;
  }
  const endpoints = endpointsOf(target);
  const remembered: string[] = [];
  const chosen: string[] = [];
  for (const [index, endpoint] of endpoints.entries()) {
    const address = endpointKey(endpoint);
    const own = chainName('SEP', rule, address);
    const remember = affinitySeconds > 0 ? ` -m recent --name ${own} --set` : '';
    chains.set(own, [
      `${comment(name)} -s ${endpoint.ip} -j ${MARK_MASQ}`,
      `${comment(name)}${remember} -p ${protocol} -m ${protocol} -j DNAT --to-destination ${address}`,
    ]);
    const about = comment(`${name} -> ${address}`);
    if (affinitySeconds > 0) {
      remembered.push(`${about} ${isRemembered(own, affinitySeconds)} -j ${own}`);
    }
    chosen.push(`${about} ${chanceAmong(endpoints.length - index)}-j ${own}`);
  }
  chains.set(chain, [...remembered, ...chosen]);
  return chain;
}

const portals = `${comment('kubernetes service portals')} -j ${SERVICES}`;
const externalPortals = `${comment('kubernetes externally-visible service portals')} -j ${EXTERNAL_SERVICES}`;

const natJumps = [
  `OUTPUT ${portals}`,
  `PREROUTING ${portals}`,
  `POSTROUTING ${comment('kubernetes postrouting rules')} -j ${POSTROUTING}`,
];

/** Each is inserted at the head of its chain, so the last one is passed first. */
const filterJumps = [
  ...['INPUT', 'FORWARD'].map((chain) => `${chain} ${IS_NEW} ${externalPortals}`),
  ...['FORWARD', 'OUTPUT'].map((chain) => `${chain} ${IS_NEW} ${portals}`),
  `FORWARD ${comment('kubernetes forwarding rules')} -j ${FORWARD}`,
  ...['INPUT', 'OUTPUT', 'FORWARD'].map(
    (chain) => `${chain} ${IS_NEW} ${comment('kubernetes load balancer firewall')} -j ${PROXY_FIREWALL}`,
  ),
];

const MASK = `${MASQUERADE_MARK}/${MASQUERADE_MARK}`;

const postroutingRules = [
  `-m mark ! --mark ${MASK} -j RETURN`,
  `-j MARK --xor-mark ${MASQUERADE_MARK}`,
  `${comment('kubernetes service traffic requiring SNAT')} -j MASQUERADE --random-fully`,
];

const forwardRules = [
  '-m conntrack --ctstate INVALID -j DROP',
  `${comment('kubernetes forwarding rules')} -m mark --mark ${MASK} -j ACCEPT`,
  `${comment('kubernetes forwarding conntrack rule')} -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT`,
];

function tables(ports: readonly PortRules[], options: TableOptions, servesLocalhost: boolean): IptablesRules {
  const nat = new Map<string, readonly string[]>([
    [SERVICES, [...ports.flatMap((port) => port.nat[SERVICES]), ...toNodePorts(options, servesLocalhost)]],
    [NODE_PORTS, ports.flatMap((port) => port.nat[NODE_PORTS])],
    [POSTROUTING, postroutingRules],
    [MARK_MASQ, [`-j MARK --or-mark ${MASQUERADE_MARK}`]],
    ...ports.flatMap((port) => [...port.chains]),
  ]);
  const firewall = options.family === 'IPv4' ? kubeFirewall : { chains: [], jumps: [] };
  const filter = new Map<string, readonly string[]>([
    [SERVICES, ports.flatMap((port) => port.filter[SERVICES])],
    [EXTERNAL_SERVICES, ports.flatMap((port) => port.filter[EXTERNAL_SERVICES])],
    [PROXY_FIREWALL, ports.flatMap((port) => port.filter[PROXY_FIREWALL])],
    [FORWARD, forwardRules],
    ...firewall.chains,
  ]);
  return new Map([
    ['filter', { chains: filter, jumps: [...firewall.jumps, ...filterJumps] }],
    ['nat', { chains: nat, jumps: natJumps }],
  ]);
}

function toNodePorts({ family, nodePortCidrs }: TableOptions, servesLocalhost: boolean): readonly string[] {
  const about = comment('kubernetes service nodeports; NOTE: this must be the last rule in this chain');
  const places = nodePortCidrs.length === 0 ? [''] : nodePortCidrs.map((cidr) => `-d ${cidr} `);
  const jumps = places.map((place) => `${place}${about} -m addrtype --dst-type LOCAL -j ${NODE_PORTS}`);
  if (family === 'IPv6') {
    return ['-d ::1 -j RETURN', ...jumps];
  }
  return servesLocalhost ? jumps : ['-d 127.0.0.0/8 -j RETURN', ...jumps];
}
