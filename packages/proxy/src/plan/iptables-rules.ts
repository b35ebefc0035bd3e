// Upstream: pkg/proxy/iptables/proxier.go, syncProxyRules. As there, each frontend of a Service port and each endpoint
// has a chain.

import type { IptablesRules } from '@wherry/daemon';
import { fnv1a64 } from '@wherry/formats';
import { endpointsOf } from './difference.ts';
import { endpointKey } from './endpoints.ts';
import { externalAddresses, type ServiceRule, type Target } from './service-rules.ts';
import { MASQUERADE_MARK, type TableOptions } from './skeleton.ts';

/** With one letter and a 16-digit hash, a name has the 28 characters that iptables allows. */
export const CHAIN_PREFIX = 'WHERRY-SVC-';

const SERVICES = `${CHAIN_PREFIX}SERVICES`;
const NODE_PORTS = `${CHAIN_PREFIX}NODEPORTS`;
const POSTROUTING = `${CHAIN_PREFIX}POSTROUTING`;
const REFUSED = `${CHAIN_PREFIX}REFUSED`;
const UNKNOWN = `${CHAIN_PREFIX}UNKNOWN`;
const REJECT = `${CHAIN_PREFIX}REJECT`;
const INPUT = `${CHAIN_PREFIX}INPUT`;
const FORWARD = `${CHAIN_PREFIX}FORWARD`;
const OUTPUT = `${CHAIN_PREFIX}OUTPUT`;

const MARK = `-j MARK --or-mark ${MASQUERADE_MARK}`;
export const IS_NEW = '-m conntrack --ctstate NEW';

/** How Services are arranged in chains. `Port` holds the rules of one Service port, which are kept until it changes. */
export interface IptablesLayout<Port = unknown> {
  readonly prefixes: readonly string[];
  /** Chains that are written, but never removed. */
  readonly sharedChains: readonly string[];
  /** Whether NodePorts are served on 127.0.0.1, which needs the sysctl route_localnet. */
  readonly servesLocalhost: boolean;
  ofPort(rule: ServiceRule, options: TableOptions): Port;
  tables(ports: readonly Port[], options: TableOptions): IptablesRules;
}

/** These chains can share a machine with another cluster's kube-proxy, and accept no packet for another firewall. */
export const ownLayout: IptablesLayout<ServiceChains> = {
  prefixes: [CHAIN_PREFIX],
  sharedChains: [],
  servesLocalhost: false,
  ofPort: serviceChains,
  tables: iptablesRules,
};

/** Uses every match and target that the rules need, to probe the machine's iptables. */
export const sampleRules = ({ hasAffinity }: { readonly hasAffinity: boolean }) => ({
  nat: [
    `-m addrtype --dst-type LOCAL -m statistic --mode random --probability 0.5 ${MARK}`,
    ...(hasAffinity ? [`-m recent --name ${CHAIN_PREFIX}PROBE --set`] : []),
    '-p tcp --dport 80 -j DNAT --to-destination :8080',
    `-m mark --mark ${MASQUERADE_MARK} -j MASQUERADE --random-fully`,
  ],
  filter: [`${IS_NEW} -j REJECT`],
});

/** What one Service port adds to the tables. */
interface ServiceChains {
  readonly clusterIp: string;
  /** The port's own chains in the nat table. */
  readonly chains: ReadonlyMap<string, readonly string[]>;
  /** The Service's rules in the shared chains of the nat table. */
  readonly services: readonly string[];
  readonly nodePorts: readonly string[];
  /** The Service's rules in the shared chains of the filter table, which sees only untranslated packets. */
  readonly refusedServices: readonly string[];
  readonly refusedNodePorts: readonly string[];
}

function serviceChains(rule: ServiceRule, { clusterCidrs }: TableOptions): ServiceChains {
  const { key, protocol, port, clusterIp, nodePort, internal, external, shortcut, sourceRanges } = rule;
  const chains = new Map<string, readonly string[]>();
  const jumpTo = (letter: string, rules: readonly string[]): string => {
    const name = `${CHAIN_PREFIX}${letter}${fnv1a64(key)}`;
    chains.set(name, rules);
    return `-j ${name}`;
  };
  const balance = (target: Target) => balancingRules(rule, target, chains);
  const at = (ip: string): string => `-d ${ip} -p ${protocol} --dport ${port}`;
  const services: string[] = [];
  const nodePorts: string[] = [];
  const refusedServices: string[] = [];
  const refusedNodePorts: string[] = [];

  if (internal.kind === 'forward') {
    const fromElsewhere = clusterCidrs.map((cidr) => `! -s ${cidr} ${MARK}`);
    services.push(`${at(clusterIp)} ${jumpTo('C', [...fromElsewhere, ...balance(internal)])}`);
  } else {
    refusedServices.push(`${at(clusterIp)} ${refusal(internal)}`);
  }

  const externalIps = externalAddresses(rule);
  let enter: string | undefined;
  if (shortcut.kind === 'forward' && (externalIps.length > 0 || nodePort !== 0)) {
    // Under externalTrafficPolicy Local, pods and processes of this node may still use every endpoint.
    const fromInside = (all: string) => [
      ...clusterCidrs.map((cidr) => `-s ${cidr} ${all}`),
      `-m addrtype --src-type LOCAL ${MARK}`,
      `-m addrtype --src-type LOCAL ${all}`,
    ];
    const before = rule.keepsClientAddress ? fromInside(jumpTo('A', balance(shortcut))) : [MARK];
    enter = jumpTo('X', [...before, ...balance(external)]);
  }
  const admit = (match: string, translated: string[], refused: string[]): void => {
    if (enter !== undefined) {
      translated.push(`${match} ${enter}`);
    }
    if (external.kind !== 'forward') {
      refused.push(`${match} ${refusal(external)}`);
    }
  };
  for (const ip of externalIps) {
    if (sourceRanges.length > 0 && rule.loadBalancerIps.includes(ip)) {
      for (const range of sourceRanges) {
        admit(`-s ${range} ${at(ip)}`, services, refusedServices);
      }
      refusedServices.push(`${at(ip)} -j DROP`);
    } else {
      admit(at(ip), services, refusedServices);
    }
  }
  if (nodePort !== 0) {
    admit(`-p ${protocol} --dport ${nodePort}`, nodePorts, refusedNodePorts);
  }
  return { clusterIp, chains, services, nodePorts, refusedServices, refusedNodePorts };
}

/** Rules that jump to one of the endpoints. The endpoints' chains are added to `chains`. */
function balancingRules(
  { key, protocol, affinitySeconds }: ServiceRule,
  target: Target,
  chains: Map<string, readonly string[]>,
): readonly string[] {
  const names = endpointsOf(target).map((endpoint) => {
    const name = `${CHAIN_PREFIX}E${fnv1a64(`${key} ${endpointKey(endpoint)}`)}`;
    const remember = affinitySeconds > 0 ? ` -m recent --name ${name} --set` : '';
    chains.set(name, [
      // Hairpin: without masquerading, a pod that reaches itself through its Service would see its own address as the
      // source.
      `-s ${endpoint.ip} ${MARK}`,
      `-p ${protocol}${remember} -j DNAT --to-destination ${endpointKey(endpoint)}`,
    ]);
    return name;
  });
  return [
    ...(affinitySeconds > 0 ? names.map((name) => `${isRemembered(name, affinitySeconds)} -j ${name}`) : []),
    ...names.map((name, index) => `${chanceAmong(names.length - index)}-j ${name}`),
  ];
}

/** Matches a client that the endpoint's chain has seen within the affinity's timeout. */
export function isRemembered(chain: string, seconds: number): string {
  return `-m recent --name ${chain} --rcheck --seconds ${seconds} --reap`;
}

/** Matches one of `count` connections at random. */
export function chanceAmong(count: number): string {
  return count === 1 ? '' : `-m statistic --mode random --probability ${(1 / count).toFixed(10)} `;
}

function refusal({ kind }: Target): string {
  return kind === 'drop' ? '-j DROP' : `-j ${REJECT}`;
}

/** All chains of one family. */
function iptablesRules(services: readonly ServiceChains[], options: TableOptions): IptablesRules {
  const { family, serviceCidrs } = options;
  const mask = `${MASQUERADE_MARK}/${MASQUERADE_MARK}`;
  const nat = new Map<string, readonly string[]>([
    [SERVICES, [...services.flatMap((service) => service.services), ...toNodePorts(options)]],
    [NODE_PORTS, services.flatMap((service) => service.nodePorts)],
    [
      POSTROUTING,
      [`-m mark ! --mark ${mask} -j RETURN`, `-j MARK --xor-mark ${MASQUERADE_MARK}`, '-j MASQUERADE --random-fully'],
    ],
    ...services.flatMap((service) => [...service.chains]),
  ]);
  const clusterIps = [...new Set(services.map((service) => service.clusterIp))];
  const filter = new Map<string, readonly string[]>([
    [INPUT, [`-j ${REFUSED}`, ...toNodePorts(options)]],
    // An INVALID packet would reach the client untranslated, and the client would reset the connection.
    [FORWARD, ['-m conntrack --ctstate INVALID -j DROP', `${IS_NEW} -j ${OUTPUT}`]],
    [OUTPUT, [`-j ${REFUSED}`, `-j ${UNKNOWN}`]],
    [REFUSED, ['-m conntrack --ctstate DNAT -j RETURN', ...services.flatMap((service) => service.refusedServices)]],
    [NODE_PORTS, services.flatMap((service) => service.refusedNodePorts)],
    [
      UNKNOWN,
      [...clusterIps.map((ip) => `-d ${ip} -j ${REJECT}`), ...serviceCidrs.map((cidr) => `-d ${cidr} -j DROP`)],
    ],
    // An ICMPv6 error often arrives too early to abort the client's first attempt, so TCP gets a reset.
    [REJECT, [...(family === 'IPv6' ? ['-p tcp -j REJECT --reject-with tcp-reset'] : []), '-j REJECT']],
  ]);
  return new Map([
    [
      'nat',
      { chains: nat, jumps: [`PREROUTING -j ${SERVICES}`, `OUTPUT -j ${SERVICES}`, `POSTROUTING -j ${POSTROUTING}`] },
    ],
    [
      'filter',
      {
        chains: filter,
        jumps: [`INPUT ${IS_NEW} -j ${INPUT}`, `FORWARD -j ${FORWARD}`, `OUTPUT ${IS_NEW} -j ${OUTPUT}`],
      },
    ],
  ]);
}

/** Sends packets for local addresses to the NodePort chain. These rules must come last in their chain. */
function toNodePorts({ family, nodePortCidrs }: TableOptions): readonly string[] {
  const places = nodePortCidrs.length === 0 ? [''] : nodePortCidrs.map((cidr) => `-d ${cidr} `);
  return [
    `-d ${family === 'IPv4' ? '127.0.0.0/8' : '::1'} -j RETURN`,
    ...places.map((place) => `${place}-m addrtype --dst-type LOCAL -j ${NODE_PORTS}`),
  ];
}
