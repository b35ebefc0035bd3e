import type { IpFamily } from '@wherry/formats';
import { contributionOf } from './contribution.ts';
import { RuleTable } from './rule-table.ts';
import type { ServiceRule, Target } from './service-rules.ts';
import { type SlotSource, tableName } from './skeleton.ts';

/** The addresses come from the ranges for documentation (RFC 5737, RFC 3849). */
const ADDRESSES = {
  IPv4: { prefix: '192.0.2.', cidr: '192.0.2.0/24' },
  IPv6: { prefix: '2001:db8::', cidr: '2001:db8::/64' },
} as const;

/** Commands that use every feature that Services need of nft and the kernel; for `nft --check`. */
export function sampleTable(family: IpFamily, slotSource: SlotSource): readonly string[] {
  const { prefix, cidr } = ADDRESSES[family];
  const options = { family, slotSource, clusterCidrs: [cidr], nodePortCidrs: [cidr], serviceCidrs: [cidr] };
  const table = new RuleTable(options, { monotonicMs: () => 0 });
  const target: Target = { kind: 'forward', endpoints: [1, 2].map((host) => ({ ip: `${prefix}${host}`, port: 80 })) };
  for (const affinitySeconds of [0, 1]) {
    const rule: ServiceRule = {
      key: `sample-${affinitySeconds}`,
      protocol: 'tcp',
      port: 80 + affinitySeconds,
      clusterIp: `${prefix}3`,
      nodePort: 30_000 + affinitySeconds,
      externalIps: [],
      loadBalancerIps: [`${prefix}4`],
      sourceRanges: [cidr],
      affinitySeconds,
      internal: target,
      external: target,
      keepsClientAddress: true,
      shortcut: target,
    };
    table.replace(rule.key, contributionOf(rule, options));
  }
  return table.take().map((command) => command.replace(tableName(family), `${tableName(family)}-probe`));
}
