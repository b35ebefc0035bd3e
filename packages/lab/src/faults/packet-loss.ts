/** Packets that one machine loses, by a table of nftables that is this fault's alone. */
export interface PacketLoss {
  /** The fault's id, which names the table. */
  readonly fault: string;
  /** IP addresses of those whom it does not hear. */
  readonly from?: readonly string[];
  /** IP addresses of those whom it does not reach. */
  readonly to?: readonly string[];
  /** A network device on which everything is lost, both ways. */
  readonly device?: string;
  /** @default 100 */
  readonly percent?: number;
}

/** `meta random` is a number below this. Unlike `numgen` it is in every kernel that has nftables. */
const RANDOM_END = 2 ** 32;

/**
 * What `nft` is told for the loss to begin. Rules hold while the set `lasting` has elements, and those time out: the kernel
 * ends the loss even when nobody is left who could. Both chains lie outside of connection tracking and address translation,
 * so they see what is on the wire.
 */
export function beginLoss({ fault, from = [], to = [], device, percent = 100 }: PacketLoss, forMs: number): string {
  const timeout = `timeout ${Math.ceil(forMs / 1000)}s`;
  const limit = Math.round((percent * RANDOM_END) / 100);
  const verdict = limit === RANDOM_END ? 'drop' : `meta random < ${limit} drop`;
  const rules = (end: 'saddr' | 'daddr', addresses: readonly string[], way: 'iifname' | 'oifname') =>
    [
      ...addresses.map((address) => `${address.includes(':') ? 'ip6' : 'ip'} ${end} ${address}`),
      ...(device === undefined ? [] : [`${way} "${device}"`]),
    ].map((match) => `meta nfproto @lasting ${match} ${verdict}`);
  return [
    `table ${tableOf(fault)} {`,
    `set lasting { type nf_proto; flags timeout; elements = { ipv4 ${timeout}, ipv6 ${timeout} }; }`,
    'chain arriving { type filter hook prerouting priority -300;',
    ...rules('saddr', from, 'iifname'),
    '}',
    'chain leaving { type filter hook postrouting priority 300;',
    ...rules('daddr', to, 'oifname'),
    '}',
    '}',
  ].join('\n');
}

/** Adds the table first, for one that is not there cannot be deleted. */
export const endLoss = ({ fault }: PacketLoss): string => `add table ${tableOf(fault)}; delete table ${tableOf(fault)}`;

const tableOf = (fault: string): string => `inet wherry-fault-${fault}`;
