// The node's rules for iptables, equivalent to the nftables rules in node-ruleset.ts.
import type { IptablesRules } from '@wherry/daemon';
import { formatHostPort, NODE_CHAIN_PREFIX } from '@wherry/formats';
import { ipv4, kernelFamilyOf } from './ip-family.ts';
import { type HostPort, isOnAllAddresses, type NodeRules } from './node-ruleset.ts';

const hostPortsChain = `${NODE_CHAIN_PREFIX}HOSTPORTS`;
const postroutingChain = `${NODE_CHAIN_PREFIX}POSTROUTING`;
const inputChain = `${NODE_CHAIN_PREFIX}INPUT`;

/** Every match and target that the rules use, for either family. */
export const sampleNodeChains = {
  nat: [
    '-m addrtype --dst-type LOCAL -p tcp --dport 80 -j DNAT --to-destination :8080',
    '-m conntrack --ctstate DNAT -j MASQUERADE',
  ],
  filter: ['-m conntrack --ctdir ORIGINAL -j DROP'],
} as const;

export function nodeChains({ podCidr, cluster, hostPorts }: NodeRules): IptablesRules {
  const isIpv4 = kernelFamilyOf(podCidr) === ipv4;
  const loopback = isIpv4 ? '127.0.0.0/8' : '::1';
  const postrouting = [
    ...[...new Set(hostPorts.map(({ podIp }) => podIp))].flatMap((podIp) =>
      [loopback, podIp].map((source) => `-s ${source} -d ${podIp} -m conntrack --ctstate DNAT -j MASQUERADE`),
    ),
    `! -s ${podCidr} -j RETURN`,
    ...[...new Set([podCidr, ...cluster])].sort().map((network) => `-d ${network} -j RETURN`),
    '-j MASQUERADE',
  ];
  const nat = {
    chains: new Map([
      [hostPortsChain, hostPorts.map(hostPortRule)],
      [postroutingChain, postrouting],
    ]),
    jumps: [`PREROUTING -j ${hostPortsChain}`, `OUTPUT -j ${hostPortsChain}`, `POSTROUTING -j ${postroutingChain}`],
  };
  // Host ports on 127.0.0.1 need the kernel to route such addresses; other machines must not reach them.
  const filter = {
    chains: new Map([[inputChain, [`! -i lo -d ${loopback} -m conntrack --ctdir ORIGINAL -j DROP`]]]),
    jumps: [`INPUT -j ${inputChain}`],
  };
  return new Map(isIpv4 ? Object.entries({ nat, filter }) : [['nat', nat]]);
}

function hostPortRule(port: HostPort): string {
  const { protocol, hostIp, hostPort, podIp, containerPort } = port;
  const address = isOnAllAddresses(port) ? '-m addrtype --dst-type LOCAL' : `-d ${hostIp}`;
  return `${address} -p ${protocol} --dport ${hostPort} -j DNAT --to-destination ${formatHostPort(podIp, containerPort)}`;
}
