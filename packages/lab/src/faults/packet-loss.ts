/** Packet loss on one machine, implemented by an nftables table per fault. */
export interface PacketLoss {
  /** The fault's ID, which names the table. */
  readonly fault: string;
  /** Drop packets from these IP addresses. */
  readonly from?: readonly string[];
  /** Drop packets to these IP addresses. */
  readonly to?: readonly string[];
  /** Drop all packets on this network device, in both directions. */
  readonly device?: string;
  /** Drop the packets that go to this TCP port, or come from it, on the machine's loopback. */
  readonly local?: { readonly port: number; readonly directions: readonly ('to' | 'from')[] };
  /** Drop packets of the connections that processes of one group open to these peers (`address:port`) on this host. */
  readonly connections?: {
    /** The group's ID is also the mark of those connections. */
    readonly group: number;
    /** If given, the processes are those of these cgroups of v2, whatever their group. The paths are below /sys/fs/cgroup. */
    readonly cgroups?: readonly string[];
    readonly peers: readonly string[];
    readonly directions: readonly ('in' | 'out')[];
  };
  /** TCP from and to these ports always passes. */
  readonly spared?: readonly number[] | undefined;
  /** @default 100 */
  readonly percent?: number;
}

/** Exclusive upper bound of `meta random`. Unlike `numgen`, it exists in every kernel that has nftables. */
const RANDOM_END = 2 ** 32;

/**
 * The nft script that starts the loss. The rules match only while the set `lasting` has elements, and those time out,
 * so the kernel ends the fault even if the process that made it is dead or cut off. The first two chains run outside connection
 * tracking and NAT, so they see the addresses on the wire.
 */
export function beginLoss(loss: PacketLoss, forMs: number): string {
  const { fault, from = [], to = [], device, percent = 100 } = loss;
  const { group, cgroups, peers = [], directions = [] } = loss.connections ?? {};
  const timeout = `timeout ${Math.ceil(forMs / 1000)}s`;
  const limit = Math.round((percent * RANDOM_END) / 100);
  const drop = limit === RANDOM_END ? 'counter drop' : `meta random < ${limit} counter drop`;
  // nft 1.1 refuses a match on an address after this lookup.
  const verdict = `meta nfproto @lasting ${drop}`;
  const { port, directions: ways = [] } = loss.local ?? {};
  const local = ways.map((way) => `iifname "lo" tcp ${way === 'to' ? 'dport' : 'sport'} ${port} ${verdict}`);
  const spared = (loss.spared ?? []).flatMap((each) => [`tcp sport ${each} accept`, `tcp dport ${each} accept`]);
  const rules = (end: 'saddr' | 'daddr', addresses: readonly string[], way: 'iifname' | 'oifname') =>
    [
      ...addresses.map((address) => `${address.includes(':') ? 'ip6' : 'ip'} ${end} ${address}`),
      ...(device === undefined ? [] : [`${way} "${device}"`]),
    ].map((match) => `${match} ${verdict}`);
  // An arriving packet has no owner, so the connection is marked as a packet leaves.
  const owners = cgroups?.map(inCgroup) ?? [`meta skgid ${group}`];
  const marks = owners.flatMap((owner) => peers.map((peer) => `${owner} ${endpoint('d', peer)} ct mark set ${group}`));
  const marked = directions.flatMap((direction) =>
    peers.map((peer) => `ct mark ${group} ${endpoint(direction === 'in' ? 's' : 'd', peer)} ${verdict}`),
  );
  const chain = (hook: string, lines: readonly string[]) =>
    lines.length === 0 ? [] : [`chain tracked-${hook} { type filter hook ${hook} priority 0;`, ...lines, '}'];
  return [
    `table ${tableName(fault)} {`,
    `set lasting { type nf_proto; flags timeout; elements = { ipv4 ${timeout}, ipv6 ${timeout} }; }`,
    'chain arriving { type filter hook prerouting priority -300;',
    ...spared,
    ...rules('saddr', from, 'iifname'),
    ...local,
    '}',
    'chain leaving { type filter hook postrouting priority 300;',
    ...spared,
    ...rules('daddr', to, 'oifname'),
    '}',
    ...chain('output', marks),
    ...chain('input', marked),
    '}',
  ].join('\n');
}

/** The kernel counts the level from the root of the hierarchy, which under cgroup v1 is the folder `unified`. */
const inCgroup = (path: string): string =>
  `socket cgroupv2 level ${path.replace(/^unified\//, '').split('/').length} "${path}"`;

/** Matches a packet's source or destination. */
function endpoint(end: 's' | 'd', peer: string): string {
  const [, address = '', port] = /^\[?(.*?)\]?:(\d+)$/.exec(peer) ?? [];
  return `${address.includes(':') ? 'ip6' : 'ip'} ${end}addr ${address} tcp ${end}port ${port}`;
}

/** The nft script that ends the loss. It adds the table first, because deleting a missing table is an error. */
export const endLoss = ({ fault }: PacketLoss): string =>
  `add table ${tableName(fault)}; delete table ${tableName(fault)}`;

/** The nft script whose output `lostPackets` reads. */
export const listLoss = ({ fault }: PacketLoss): string => `list table ${tableName(fault)}`;

/** @returns undefined if no rule counts the packets of this loss */
export function lostPackets(listing: string, { connections }: PacketLoss): number | undefined {
  const rules = [...listing.matchAll(/^\s*(?:ct mark (0x[\da-f]+) )?.* counter packets (\d+)/gm)];
  const own = rules.filter(([, mark]) => connections === undefined || Number(mark) === connections.group);
  return own.length === 0 ? undefined : own.reduce((sum, [, , packets]) => sum + Number(packets), 0);
}

const tableName = (fault: string): string => `inet wherry-fault-${fault}`;
