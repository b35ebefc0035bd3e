// The node's own nftables rules: masquerading and host ports.
import type { NftExpectation } from '@wherry/daemon';
import { formatHostPort, NODE_TABLE } from '@wherry/formats';
import { ipv4, kernelFamilyOf } from './ip-family.ts';

export interface HostPort {
  readonly protocol: 'tcp' | 'udp' | 'sctp';
  readonly hostIp: string;
  readonly hostPort: number;
  readonly podIp: string;
  readonly containerPort: number;
}

/** The rules of one IP family. */
export interface NodeRules {
  readonly podCidr: string;
  /** Networks in which pods keep their own source address: the cluster's pods and nodes. */
  readonly cluster: readonly string[];
  readonly hostPorts: readonly HostPort[];
}

/**
 * The whole table of a family in one transaction. Pods are masqueraded only towards the outside. A host port reached from
 * the node itself or from the pod behind it needs its answer to come back through the node.
 */
export function nodeRuleset(rules: NodeRules): string {
  const family = kernelFamilyOf(rules.podCidr);
  const { nft } = family;
  const loopback = family === ipv4 ? '127.0.0.0/8' : '::1';
  const cluster = [...new Set([rules.podCidr, ...rules.cluster])].sort();
  const ports = [...rules.hostPorts]
    .sort((left, right) => left.hostPort - right.hostPort || (left.protocol < right.protocol ? -1 : 1))
    .map(hostPortRule);
  const loop = rules.hostPorts.map(
    ({ podIp }) => `    ${nft} saddr { ${loopback}, ${podIp} } ${nft} daddr ${podIp} ct status dnat masquerade`,
  );
  return [
    `table ${nft} ${NODE_TABLE}`,
    `delete table ${nft} ${NODE_TABLE}`,
    `table ${nft} ${NODE_TABLE} {`,
    '  set cluster {',
    `    type ${family.nftType}; flags interval; auto-merge`,
    `    elements = { ${cluster.join(', ')} }`,
    '  }',
    '  chain hostports {',
    ...ports,
    '  }',
    '  chain prerouting {',
    '    type nat hook prerouting priority dstnat; policy accept;',
    '    jump hostports',
    '  }',
    '  chain output {',
    '    type nat hook output priority -100; policy accept;',
    '    jump hostports',
    '  }',
    '  chain postrouting {',
    '    type nat hook postrouting priority srcnat; policy accept;',
    ...loop,
    `    ${nft} saddr ${rules.podCidr} ${nft} daddr != @cluster masquerade`,
    '  }',
    ...(family === ipv4 ? loopbackGuard : []),
    '}',
    '',
  ].join('\n');
}

/** What the kernel's table must contain unless it was flushed. */
export function nodeExpectation({ podCidr, hostPorts }: NodeRules): NftExpectation {
  // Two jumps and the masquerading; IPv4 also protects its loopback addresses.
  const fixed = kernelFamilyOf(podCidr) === ipv4 ? 4 : 3;
  return { rules: fixed + 2 * hostPorts.length, filledSets: ['cluster'] };
}

/** A ruleset for `nft --check`, with addresses from the range for documentation (RFC 5737). */
export function sampleNodeRuleset({ hasHostPort }: { readonly hasHostPort: boolean }): string {
  const port: HostPort = { protocol: 'tcp', hostIp: '', hostPort: 80, podIp: '192.0.2.1', containerPort: 80 };
  const rules = { podCidr: '192.0.2.0/24', cluster: [], hostPorts: hasHostPort ? [port] : [] };
  return nodeRuleset(rules).replaceAll(NODE_TABLE, `${NODE_TABLE}-probe`);
}

export function isOnAllAddresses({ hostIp }: HostPort): boolean {
  return ['', '0.0.0.0', '::'].includes(hostIp);
}

/** UDP host ports that were added, removed or given to another pod. */
export function changedUdpPorts(before: readonly NodeRules[], after: readonly NodeRules[]): readonly HostPort[] {
  const byRule = (rules: readonly NodeRules[]) =>
    new Map(rules.flatMap(({ hostPorts }) => hostPorts).map((port) => [hostPortRule(port), port]));
  const old = byRule(before);
  const next = byRule(after);
  return [...old, ...next].flatMap(([rule, port]) =>
    port.protocol === 'udp' && old.has(rule) !== next.has(rule) ? [port] : [],
  );
}

/** Host ports on 127.0.0.1 need route_localnet. This chain keeps other machines from reaching loopback addresses. */
const loopbackGuard: readonly string[] = [
  '  chain input {',
  '    type filter hook input priority filter; policy accept;',
  '    iifname != "lo" ip daddr 127.0.0.0/8 ct direction original drop',
  '  }',
];

function hostPortRule(port: HostPort): string {
  const { protocol, hostIp, hostPort, podIp, containerPort } = port;
  const { nft } = kernelFamilyOf(podIp);
  const address = isOnAllAddresses(port) ? 'fib daddr type local' : `${nft} daddr ${hostIp}`;
  return `    ${address} ${protocol} dport ${hostPort} dnat to ${formatHostPort(podIp, containerPort)}`;
}
