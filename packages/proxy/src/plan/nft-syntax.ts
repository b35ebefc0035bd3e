import type { IpFamily } from '@wherry/formats';

/** What nftables calls the things of an address family. */
export interface NftWords {
  /** The family of tables, and of a packet's fields. */
  readonly ip: 'ip' | 'ip6';
  readonly address: 'ipv4_addr' | 'ipv6_addr';
}

export const NFT_WORDS: Readonly<Record<IpFamily, NftWords>> = {
  IPv4: { ip: 'ip', address: 'ipv4_addr' },
  IPv6: { ip: 'ip6', address: 'ipv6_addr' },
};
