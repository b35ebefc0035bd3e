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

const ELEMENTS_PER_COMMAND = 500;

/** Commands for elements in batches, since nft parses one long command faster than many short ones. */
export function elementCommands(verb: string, elements: readonly string[]): readonly string[] {
  const commands: string[] = [];
  for (let first = 0; first < elements.length; first += ELEMENTS_PER_COMMAND) {
    commands.push(`${verb} { ${elements.slice(first, first + ELEMENTS_PER_COMMAND).join(', ')} }`);
  }
  return commands;
}
