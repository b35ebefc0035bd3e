import type { IpFamily } from '@wherry/formats';

/** The nftables keywords of an address family. */
export interface NftSyntax {
  /** The table family, which is also the name of the IP header. */
  readonly ip: 'ip' | 'ip6';
  readonly address: 'ipv4_addr' | 'ipv6_addr';
}

export const NFT_SYNTAX: Readonly<Record<IpFamily, NftSyntax>> = {
  IPv4: { ip: 'ip', address: 'ipv4_addr' },
  IPv6: { ip: 'ip6', address: 'ipv6_addr' },
};
